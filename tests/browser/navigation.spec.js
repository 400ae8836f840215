// Interrupts every way into a screen while its downloads and the engine's replies are held back. The last request must
// win, and the address must agree with the screen. A screen must stay until the next one has been downloaded.

import { follow, open, SMALL_CLUSTER } from "./support/cluster.js";
import { drop } from "./support/drop.js";
import { settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const EARLIER = "#three-servers-agree-on-one-command";
const LESSON = "#a-split-vote-elects-nobody";
const ANSWER = "#rules/raft/count-after-confirmation/answer";
const RULE_OFF = SMALL_CLUSTER + encodeURIComponent("without up-to-date-log\n");
const COMPARE = [/^More tabs/, /^Tools/, "Compare protocols"];

/** Each way has where it starts, the controls to press or the link to follow, and the screen that it leads to. */
const WAYS = [
  [LESSON, ["Rules"], "rules"],
  [LESSON, ["Sandbox"], "sandbox"],
  [LESSON, ["Open in Sandbox"], "sandbox"],
  [LESSON, ["Share"], "lesson"],
  [LESSON, [ANSWER], "rule story"],
  [LESSON, ["#build-raft"], "game"],
  [LESSON, ["#plan"], "report"],
  [LESSON, [dropScenario], "sandbox"],
  [`${LESSON}/7`, ["Next lesson"], "lesson"],
  ["#first-story/6/off", ["Switch off another rule"], "cards"],
  ["#six-rules", ["Elect anyone"], "rule story"],
  [ANSWER, ["Next rule"], "rule story"],
  [ANSWER, ["Break it yourself"], "sandbox"],
  [ANSWER, ["Search for another run"], "rule story"],
  [RULE_OFF, [/^Raft/, "ZAB"], "sandbox"],
  [RULE_OFF, [/^More tabs/, /^Tools/, "Find a counterexample"], "rule story"],
  [SMALL_CLUSTER, COMPARE, "comparison"],
  [SMALL_CLUSTER, [...COMPARE, "Stop comparing"], "sandbox"],
  ["?play=quiz", ["Show the answer", "Try another"], "commentary"],
  ["?play=logs", ["Show an example"], "recording"],
];

function dropScenario(page) {
  return drop(page, [{ name: "mine.scenario", text: "consensus 1\nprotocol zab\n" }]);
}

const nameOf = (step) => (step === dropScenario ? "a dropped file" : step);
const isLink = (step) => typeof step === "string" && /^[#?]/.test(step);
const historyIndex = (page) => page.evaluate(() => navigation.currentEntry.index);

/** Presses a control or follows a link, without waiting for the result. */
function startStep(page, step, clickCount = 1) {
  if (typeof step === "function") return step(page);
  if (isLink(step))
    return page.evaluate((link) => {
      history.pushState(null, "", `./${link}`);
      dispatchEvent(new PopStateEvent("popstate"));
    }, step);

  const roles = ["button", "link", "menuitem", "menuitemradio"];
  const controls = roles.map((role) => page.getByRole(role, { name: step, exact: true }));
  return controls
    .reduce((one, other) => one.or(other))
    .first()
    .click({ clickCount });
}

async function performSteps(page, steps) {
  for (const step of steps) {
    await startStep(page, step);
    await settled(page);
  }
}

/** Holds back the messages to workers, and returns the function that lets them through. */
async function holdReplies(page) {
  const release = await page.evaluateHandle(() => {
    const { postMessage } = Worker.prototype;
    const held = [];
    Worker.prototype.postMessage = function (...args) {
      held.push(() => postMessage.apply(this, args));
    };
    return () => {
      Worker.prototype.postMessage = postMessage;
      for (const send of held) send();
    };
  });
  return () => release.evaluate((run) => run());
}

/** Holds back the downloads that start during `work`, and returns the function that lets them through. */
async function holdDownloads(page, work) {
  const held = [];
  let isHolding = true;
  await page.route(/\.js$/, (route) => (isHolding ? held.push(route) : route.continue()));
  await work();
  await page.evaluate(() => new Promise(requestAnimationFrame));
  isHolding = false;
  return () => Promise.all(held.map((route) => route.continue()));
}

const screenState = (page) =>
  page.locator("consensus-app").evaluate((app) => ({
    screen: app.getAttribute("screen"),
    title: app.run.info?.title,
    address: location.search + location.hash,
    isCovered: Boolean(app.dialog || app.notice),
  }));

for (const [start, steps, screen] of WAYS) {
  const last = steps.at(-1);
  const name = nameOf(last);

  for (const interruption of ["a link", "Back"])
    test(`${name} is overtaken by ${interruption}`, async ({ page }) => {
      await open(page, EARLIER);
      const screens = { [await historyIndex(page)]: await screenState(page) };
      const [earlier] = Object.values(screens);
      for (const step of [start, ...steps.slice(0, -1)]) {
        await performSteps(page, [step]);
        screens[await historyIndex(page)] = await screenState(page);
      }

      const releaseReplies = await holdReplies(page);
      const releaseDownloads = await holdDownloads(page, () => startStep(page, last));
      await (interruption === "Back" ? page.goBack() : startStep(page, EARLIER));
      const entry = await historyIndex(page);
      const expected = interruption === "Back" ? screens[entry] : earlier;

      await releaseReplies();
      await expect.poll(() => screenState(page)).toEqual(expected);
      await releaseDownloads();
      await settled(page);
      expect([await screenState(page), await historyIndex(page)]).toEqual([expected, entry]);
    });

  test(`${name} adds one history entry, even for a double click, and survives a reload`, async ({ page }) => {
    await open(page, start);
    await performSteps(page, steps.slice(0, -1));
    const before = await historyIndex(page);

    const releaseReplies = await holdReplies(page);
    await startStep(page, last, 2);
    await releaseReplies();
    await settled(page);
    const { title } = await screenState(page);
    expect([await screenState(page), await historyIndex(page)]).toMatchObject([{ screen }, before + 1]);

    await page.reload();
    await settled(page);
    expect(await screenState(page)).toMatchObject({ screen, title, isCovered: false });
  });
}

/** The downloads that no screen waits for: the glossaries, and more workers for the engine that is already cached. */
const IN_BACKGROUND = /\/(shared|raft|author-worker|worker|engine|engine_bg)-[\w-]{8}\./;

/** More ways, whose screens need views that the start hasn't loaded. */
const COLD_WAYS = [
  ["#plan", [LESSON], "lesson"],
  ["#plan", [preferDiagram, `${LESSON}/2`], "lesson"],
  [LESSON, [`?sandbox${EARLIER}`], "sandbox"],
  [LESSON, ["?play=hand"], "sandbox"],
  [LESSON, ["?play=quiz"], "commentary"],
];

async function preferDiagram(page) {
  await page.evaluate(() => localStorage.setItem("consensus-playground.details", "yes"));
  await page.reload();
}

for (const [start, steps, screen] of [...WAYS, ...COLD_WAYS]) {
  const last = steps.at(-1);

  test(`${nameOf(last)} keeps the old screen during each download`, async ({ page }) => {
    await open(page, start);
    await performSteps(page, steps.slice(0, -1));
    const hasChanged = await page.locator("consensus-app").evaluateHandle((app) => {
      const { run, screen } = app;
      return () => app.run !== run || app.screen.name !== screen.name;
    });

    const late = [];
    let queue = Promise.resolve();
    const letThrough = async (route) => {
      const url = route.request().url();
      await page.evaluate(() => new Promise(requestAnimationFrame));
      if (!IN_BACKGROUND.test(url) && (await hasChanged.evaluate((check) => check()))) late.push(url);
      await route.continue();
    };
    await page.route(/\.(js|wasm)$/, (route) => {
      queue = queue.then(() => letThrough(route));
    });

    await performSteps(page, [last]);
    await queue;
    expect({ late, ...(await screenState(page)) }).toMatchObject({ late: [], screen });
  });
}

test.describe("on a first visit", () => {
  test.use({ isFirstVisit: true });

  for (const start of ["#build-raft", "#six-rules", "#plan", "?play=logs", "?play=history", LESSON])
    test(`${start} is the same after Rules and Back`, async ({ page }) => {
      const content = () => page.locator("consensus-app").ariaSnapshot();
      await open(page, start);
      const before = await content();

      await performSteps(page, ["Rules", () => page.goBack()]);
      expect(await content()).toBe(before);
    });
});

test("Share pauses the run at the press, and its edits outlast a comparison and a reload", async ({
  page,
}) => {
  await open(page, EARLIER);
  await follow(page, SMALL_CLUSTER);
  const state = () => page.locator("consensus-app").evaluate(({ player }) => player.state);
  const title = page.getByRole("dialog").getByLabel("Title", { exact: true });
  expect(await state()).toBe("started");

  const releaseDownloads = await holdDownloads(page, () => startStep(page, "Share"));
  expect(await state()).toBe("paused");
  await releaseDownloads();
  await title.fill("My moment");
  await performSteps(page, ["Close"]);
  expect(await state()).toBe("paused");

  await performSteps(page, [...COMPARE, "Stop comparing"]);
  await page.reload();
  await performSteps(page, ["Share"]);
  await expect(title).toHaveValue("My moment");
});
