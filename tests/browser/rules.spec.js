// Tests the rules' stories.

import { violationsInBothThemes } from "./support/axe.js";
import {
  bar,
  frameDigest,
  open,
  openSandbox,
  openSandboxTab,
  proceed,
  ruleLine,
  ruleSwitch,
  share,
  step,
  stepToOffer,
  stepUntilLeader,
  storyButton,
  violatedInvariants,
} from "./support/cluster.js";
import { expectHeadline } from "./support/headline.js";
import { settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const RULE = "one-vote-per-term";
const STORY = `#rules/raft/${RULE}`;
const PHONE = { width: 390, height: 664 };

const app = (page) => page.locator("consensus-app");
const sheet = (page) => page.locator("playground-sheet");
const button = (page, name) => page.getByRole("button", { name, exact: true });

async function press(page, ...keys) {
  for (const name of keys) await page.keyboard.press(name);
  await settled(page);
}

const region = (page, name) => page.getByRole("region", { name, exact: true });
const pictures = (page) => page.locator("playground-stage:visible");

test("a story plays its failure, the fork and the answer, and its question and buttons never move", async ({
  page,
}) => {
  const fixed = [region(page, "Question"), button(page, "All rules"), storyButton(page)];
  const layoutOf = () => Promise.all(fixed.map((part) => part.boundingBox()));
  await page.setViewportSize({ width: 1366, height: 650 });
  await open(page, STORY);
  const layout = await layoutOf();

  await stepToOffer(page, "Switch the rule on");
  const failure = await bar(page).locator(".text b").innerText();
  expect(await violatedInvariants(page)).toContain("Election Safety");
  expect(await layoutOf()).toEqual(layout);

  await stepToOffer(page, "See the answer");
  await expect(ruleSwitch(page)).toBeChecked();
  await expect(region(page, "Without the rule")).toContainText(failure);
  const [live, earlier] = await pictures(page).all();
  await expect(earlier).toHaveAttribute("violated");
  await expect(live).not.toHaveAttribute("violated");
  expect({ ...(await earlier.boundingBox()), x: 0 }).toEqual({ ...(await live.boundingBox()), x: 0 });
  expect(await layoutOf()).toEqual(layout);

  await proceed(page);
  await settled(page);
  await expect(region(page, "Answer")).toContainText("Election Safety");
  expect(await layoutOf()).toEqual(layout);
});

test("the left arrow returns from the answer to the last step shown, and the answer survives Back and a reload", async ({
  page,
}) => {
  await open(page, `${STORY}/2`);
  await button(page, "Answer").click();
  await expect(page).toHaveURL(/\/answer$/);
  await press(page, "ArrowLeft");
  await expect(page).toHaveURL(/\/2$/);

  await button(page, "Answer").click();
  await button(region(page, "Question"), "Next rule").click();
  await settled(page);
  for (const [move, answers] of [
    ["goBack", 1],
    ["reload", 1],
    ["goForward", 0],
  ]) {
    await page[move]();
    await settled(page);
    await expect(region(page, "Answer"), move).toHaveCount(answers);
  }
});

test("on a phone, the captions with and without the rule each show their picture in the same box", async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await open(page, `${STORY}/99`);
  const place = await pictures(page).boundingBox();

  await region(page, "Without the rule").click();
  await expect(pictures(page)).toHaveAttribute("violated");
  await expect(ruleSwitch(page)).not.toBeChecked();
  expect(await pictures(page).boundingBox()).toEqual(place);

  await page.getByRole("radio", { checked: true }).press("ArrowDown");
  await expect(pictures(page)).not.toHaveAttribute("violated");
});

test("the focus moves to a rule's story and returns to the rule", async ({ page }) => {
  await open(page, "?play=rules");
  await ruleLine(page, RULE).focus();
  await press(page, "Space");
  await expect(sheet(page)).toBeHidden();
  await expect(storyButton(page)).toBeFocused();

  await button(page, "All rules").press("Enter");
  await expect(ruleLine(page, RULE)).toBeFocused();
  await expect(ruleLine(page, RULE)).toBeInViewport({ ratio: 0.99 });
});

test("axe reports no violations on the Rules page or in the tab, in light or dark mode", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" }); // or axe would measure a line while it fades
  await open(page, "?play=rules");
  expect(await violationsInBothThemes(page), "the opening run").toEqual([]);

  await ruleLine(page, RULE).click();
  await stepToOffer(page, "Switch the rule on");
  expect(await violationsInBothThemes(page), "a story's failure").toEqual([]);
  await stepToOffer(page, "See the answer");
  expect(await violationsInBothThemes(page), "the fork").toEqual([]);
  await proceed(page);
  await settled(page);
  expect(await violationsInBothThemes(page), "the answer").toEqual([]);

  await openSandboxTab(page, "Rules");
  await page.locator("summary", { hasText: /^\s*Options/ }).click();
  expect(await violationsInBothThemes(page, page.locator("playground-panel")), "the tab").toEqual([]);

  await page.setViewportSize(PHONE);
  await open(page, "?play=rules");
  expect(await violationsInBothThemes(page), "a phone").toEqual([]);
  await open(page, `${STORY}/99`);
  expect(await violationsInBothThemes(page), "the fork on a phone").toEqual([]);
});

for (const [address, rule] of [
  ["?play=breaks", "up-to-date-log"],
  ["?play=rule/paxos/adopt-reported-value", "adopt-reported-value"],
])
  test(`${address} opens the story of ${rule}`, async ({ page }) => {
    await open(page, address);
    await expect(ruleLine(page, rule)).not.toBeChecked();
    await expect(step(page)).toHaveText(/^Step 1 /);
  });

test("the browser's Back button returns from a story to the six cards, and a reload stays where it is", async ({
  page,
}) => {
  await open(page, "?play=drop");
  // With a slow worker, the second press comes while the story is still opening.
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      setTimeout(() => postMessage.call(this, message), 200);
    };
  });
  await button(page, "Vote twice").click();
  await button(page, "Open in Sandbox").click();
  await settled(page);
  await page.reload();
  await button(page, "Leave the sandbox").click();
  await expect(ruleSwitch(page)).not.toBeChecked();

  await settled(page);
  await page.evaluate(() => history.go(-3)); // past the sandbox and the story
  await expect(bar(page)).toContainText("Which rule would you switch off?");
  await page.reload();
  await expect(bar(page)).toContainText("Which rule would you switch off?");
});

test("a shared link to the restored ending opens there, and its story still starts with the rule off", async ({
  page,
}) => {
  await open(page, STORY);
  await stepToOffer(page, "See the answer");
  const ending = await frameDigest(page);
  const short = await (await share(page)).getByRole("textbox", { name: "Opens at this moment" }).inputValue();
  const whole = await app(page).evaluate(({ run }) => run.do("toLink", true));

  for (const hash of [new URL(short).hash, `#${whole}`]) {
    await page.goto("about:blank");
    await open(page, hash);
    await expect(ruleSwitch(page)).toBeChecked();
    await expect(bar(page)).toContainText("With the rule");
    expect(await frameDigest(page)).toBe(ending);

    await ruleSwitch(page).click();
    await expect(ruleSwitch(page)).not.toBeChecked();
    await expect(step(page)).toHaveText(/^Step 1 /);
  }
});

test("the headline says that a switched rule has made no difference, and links to its story", async ({
  page,
}) => {
  await openSandbox(page);
  await stepUntilLeader(page);
  await openSandboxTab(page, "Rules");
  await ruleLine(page, "commit-own-term-only").click();
  await stepUntilLeader(page);
  const headline = page.locator("playground-headline .text");
  const { sentences } = await expectHeadline(page, headline, { dormant: ["commit-own-term-only"] });
  const notice = sentences.at(-1);
  await expect(headline).toContainText(notice);
  const own = await frameDigest(page);

  await button(page, "See a run that needs it").click();
  await expect(page).toHaveURL(/#rules\/raft\/commit-own-term-only$/);
  await button(page, "Back to your run").click();
  await expect(headline).toContainText(notice);
  expect(await frameDigest(page)).toBe(own);
});
