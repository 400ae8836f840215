import { course } from "../../../scripts/build/course.mjs";
import { encodeProgramLink } from "../../../www/workshop/program/link.js";
import {
  bar,
  compareProtocols,
  follow,
  frameDigest,
  open,
  openFirstStory,
  choose as pick,
  playbackButton,
  server,
  servers,
  setServers,
  share,
  step,
  stepUntilLeader,
  storyButton,
} from "../support/cluster.js";
import { controlledContext, playUntil, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

/** Summarises the run that the page is showing. */
const runOnScreen = (page) =>
  page.evaluate(() => {
    const { title, protocol, servers, comparison } = document.querySelector("consensus-app").player.info;
    return `${title}, ${protocol.key}, ${servers} servers${comparison ? ", side by side" : ""}`;
  });

const TITLES = new Map(course().flatMap(({ lessons }) => lessons.map(({ key, title }) => [key, title])));

/** Summarises the run that the current URL would open. */
const runInAddress = async (page) => {
  const link = new URL(page.url()).hash.slice(1);
  if (TITLES.has(link)) return `${TITLES.get(link)}, a lesson`;
  return page.evaluate(async (link) => {
    const { run, connection } = document.querySelector("consensus-app");
    const other = await new run.constructor().open(connection, { link });
    const { title, protocol, servers, beside } = await other.do("info");
    other.close();
    return `${title}, ${protocol.key}, ${servers} servers${beside.length ? ", side by side" : ""}`;
  }, link);
};

const PLAIN = `#text=${encodeURIComponent("consensus 1\nprotocol raft\n")}`;

/**
 * Opens a cluster without a story and pauses once there is a leader, so that later actions happen at a known
 * moment. Returns the leader.
 */
async function openPaused(page) {
  await open(page, PLAIN);
  const leader = await stepUntilLeader(page);
  await page.keyboard.press("."); // stepping pauses playback
  await settled(page);
  return leader;
}

test("a link opens the same moment in another browser profile", { tag: "@everyday" }, async ({
  page,
  browser,
  baseURL,
}) => {
  await open(page);
  const leader = await stepUntilLeader(page);
  await pick(page, server(page, leader), /^Crash/);
  await playbackButton(page, /^Next/).click();
  await playbackButton(page, /^Next/).click();
  const mine = await frameDigest(page);
  await share(page, "This moment");
  const link = await page.getByLabel("Opens at this moment", { exact: true }).inputValue();
  expect(link.split("#")[1]).toMatch(/^[A-Za-z0-9_.-]*[A-Za-z0-9]$/);

  const context = await controlledContext(browser, { baseURL });
  const other = await context.newPage();
  await open(other, `#${link.split("#")[1]}`);
  expect(await frameDigest(other)).toBe(mine);
  await expect(server(other, leader)).toHaveAccessibleName(/down|crashed/);
  await context.close();
});

test("after leaving a story, the shared run is named after what happens in it", async ({ page }) => {
  await open(page, "#a-split-vote-elects-nobody/7");
  await pick(page, server(page, "n1"), /^Crash/);
  await expect(server(page, "n1")).toHaveAccessibleName(/down|crashed/);
  const dialog = await share(page, "This moment", "More");
  await expect(page.getByRole("textbox", { name: "Title" })).toHaveValue(/^Raft: a crash/);
  await expect(page.getByRole("textbox", { name: "Opens at this moment" })).not.toHaveValue(/nobody/);
  await expect(dialog.getByLabel("Scenario text")).toHaveValue(/title "Raft: a crash/);
});

/** Actions that open a different run. */
const CHOICES = {
  "a lesson": (page) => follow(page, "three-servers-agree-on-one-command"),
  "a protocol": (page) => openFirstStory(page, "ZAB"),
  "a number of servers": (page) => setServers(page, "5"),
  "side by side": (page) => compareProtocols(page),
};

test("the browser's Back button returns to the previous run, and each run has its own URL", async ({
  page,
}) => {
  const leader = await openPaused(page);
  await pick(page, server(page, leader), /^Crash/);
  const mine = await frameDigest(page);
  const first = await runOnScreen(page);
  const link = await page.evaluate(() => document.querySelector("consensus-app").run.do("toLink", true));
  await expect.poll(() => new URL(page.url()).hash).toBe(`#${link}`); // the URL includes the crash
  const expectOriginalRun = async (what) => expect(await frameDigest(page), what).toBe(mine);
  for (const [what, choose] of Object.entries(CHOICES)) {
    await choose(page);
    await settled(page);
    const now = await runOnScreen(page);
    expect(now, what).not.toBe(first);
    const named = `${now.split(",")[0]}, a lesson`;
    // Even while the run is playing.
    expect([now, named], what).toContain(await runInAddress(page));
    await page.goBack();
    await expectOriginalRun(what);
    await expect(server(page, leader), "a single cluster").toHaveCount(1);
    await expect(server(page, leader)).toHaveAccessibleName(/down|crashed/);
    expect(await runOnScreen(page)).toBe(first);
    await page.goForward();
    await expect.poll(() => runOnScreen(page), what).not.toBe(first);
    await page.goBack();
    await expectOriginalRun(what);
  }
});

test("the browser's Back button closes an open menu", async ({ page }) => {
  await open(page, "#three-servers-agree-on-one-command");
  await follow(page, "two-majorities-always-meet");
  await server(page, "n5").click();
  await expect(page.getByRole("menu")).toBeVisible();
  await page.goBack();
  await expect(servers(page)).toHaveCount(3);
  await expect(page.getByRole("menu")).toHaveCount(0);
});

test("a truncated link shows an error and falls back to a running playground", { tag: "@everyday" }, async ({
  page,
}) => {
  await open(page, "#1");
  await expect(page.getByRole("alert")).toContainText("Couldn't open this link");
  await expect(page.getByRole("button", { name: "Crash n1" })).toBeVisible();
});

test("a new link opens its run, and an invalid one keeps the current run", async ({ page }) => {
  await openPaused(page);
  const mine = await frameDigest(page);
  for (const bad of ["#%3Cimg%20src=x%20onerror=alert(1)%3E", "#text=consensus%201%0Aprotocol%20nonsense"]) {
    await follow(page, bad);
    await expect(page.getByRole("alert"), bad).toContainText("Couldn't open this link");
    await expect(page.locator("img")).toHaveCount(0);
    expect(await frameDigest(page)).toBe(mine);
    await page.getByRole("button", { name: "Close this message" }).click();
  }
  await follow(page, "#text=consensus%201%0Aprotocol%20raft%0Aservers%207%0A");
  await expect(servers(page)).toHaveCount(7);
});

test("a link from an engine that behaved differently shows a notice rather than an error", async ({
  page,
}) => {
  await openPaused(page);
  await page.evaluate(async () => {
    const app = document.querySelector("consensus-app");
    const { prototype } = app.run.constructor;
    const original = prototype.do;
    prototype.do = function (method, ...args) {
      return method === "differs" ? "It differs." : original.call(this, method, ...args);
    };
    location.hash = await app.run.do("toLink", false);
  });
  await expect(page.getByRole("status").filter({ hasText: "It differs." })).toBeVisible();
  await expect(page.getByRole("alert")).toHaveCount(0);
});

test("a lesson's URL contains its name and step", { tag: "@everyday" }, async ({ page }) => {
  await open(page, "#a-split-vote-elects-nobody");
  await expect(step(page)).toHaveText(/^Step 1 /);
  await expect(storyButton(page)).toHaveText("Next");
  await page.getByLabel("Story step").selectOption({ index: 3 });
  await expect(page).toHaveURL(/#a-split-vote-elects-nobody\/4$/);
  await page.reload();
  await expect(step(page)).toHaveText(/^Step 4 /);
  await follow(page, "two-majorities-always-meet");
  await expect(page).toHaveURL(/#two-majorities-always-meet$/);
  await pick(page, server(page, "n1"), /^Crash/);
  await expect(page).toHaveURL(/#[\w.-]{80,}$/); // the run now differs from the lesson
  await page.goBack();
  await expect(step(page)).toHaveText(/^Step 4 /);
});

test("a URL with an invalid step opens the lesson's first or last step", async ({ page }) => {
  await open(page, "#a-split-vote-elects-nobody/abc");
  await expect(step(page)).toHaveText(/^Step 1 /);
  await open(page, "#a-split-vote-elects-nobody/4.");
  await expect(step(page)).toHaveText(/^Step 4 /);
  await open(page, "#a-split-vote-elects-nobody/99999999999999999999");
  await expect(step(page)).toHaveText("Step 7 of 7");
  await expect(page.locator(".notice")).toHaveCount(0);
});

test("links to lessons, games and plans open after being escaped", async ({ page }) => {
  await open(page, "#A-split-vote-elects-nobody%2F4%3E.");
  await expect(step(page)).toHaveText(/^Step 4 /);
  await follow(page, "build-paxos-3%3D2.13.2%3E");
  await expect(page).toHaveURL(/#build-paxos-\d+=2\.13\.2\.$/);
  await follow(page, "plan%2Fetcd%2Fparis%3D3&utm_source=mail");
  await expect(page).toHaveURL(/#plan\/etcd\/paris=3$/);
});

for (const link of ["build-paxos-99=2.3.2.", "text99=consensus%201"])
  test(`${link} is from a newer version, so it gets an error and isn't overwritten`, async ({ page }) => {
    await open(page, `#${link}`);
    await expect(page.getByRole("alert")).toContainText("made by a newer version");
    await page.getByRole("button", { name: "Close this message" }).click();
    const leader = await stepUntilLeader(page);
    expect(new URL(page.url()).hash).toBe(`#${link}`);
    await pick(page, server(page, leader), /^Crash/);
    await expect.poll(() => new URL(page.url()).hash).not.toBe(`#${link}`); // the user's own run
    await page.goBack();
    await expect(page.getByRole("alert")).toContainText("made by a newer version");
    expect(new URL(page.url()).hash).toBe(`#${link}`);
  });

test("a rule's story from the feed starts a new history entry after a link that didn't open", async ({
  page,
}) => {
  await open(page, "?play=free");
  await stepUntilLeader(page);
  await page.evaluate(() => Object.assign(location, { hash: "text99=consensus%201" }));
  await page.getByRole("button", { name: "Close this message" }).click();
  await page
    .getByRole("button", { name: /^Why\? .*leader/ })
    .first()
    .click();
  await page.getByRole("button", { name: "See a run that needs it" }).click();
  await expect(page).toHaveURL(/#rules\/raft\/more-than-half$/);
  await page.goBack();
  await expect(page.getByRole("alert")).toContainText("made by a newer version");
});

test("an assigned puzzle has no solution to show, and its attempt survives a reload", async ({ page }) => {
  const text = `consensus 1\ntitle "Ann: Write"\nprotocol raft\nuntil leader within 2s\ncaption "Your turn."
    goal "Get k=481 committed." until leader.kv[k] == 481 within 1 moves\n`;
  await open(page, `#text5=${encodeURIComponent(text)}`);
  await expect(bar(page)).toContainText("Get k=481 committed.");
  await expect(bar(page).getByRole("button", { name: /^Show/ })).toHaveCount(0);
  await pick(page, bar(page).getByRole("button", { name: /^Write/ }), "Write k=481");
  await playUntil(page, bar(page).locator(".go"), "Copy the link to your solution");
  await settled(page);
  await page.reload();
  await settled(page);
  await bar(page).getByRole("button", { name: "Back to the puzzle" }).click();
  await expect(bar(page)).toContainText("Your turn.");
});

test("a program link on the main page goes to Write your own", async ({ page }) => {
  const link = encodeProgramLink({ source: "let term = 0;", stage: "elect", run: "", passed: null });
  await page.goto(`./#${link}`, { waitUntil: "commit" });
  await expect(page).toHaveURL(new RegExp(`/write\\.html#${link}$`));
  await expect(page.locator(".cm-content")).toHaveText("let term = 0;");
});
