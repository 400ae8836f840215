// Tests the rules' stories.

import { violationsInAnyLight } from "./support/axe.js";
import {
  bar,
  frameText,
  goOn,
  inspect,
  lead,
  line,
  open,
  openFree,
  share,
  step,
  stepToOffer,
  violatedInvariants,
} from "./support/cluster.js";
import { playToStop, settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const RULE = "one-vote-per-term";
const STORY = `#rules/raft/${RULE}`;
const PHONE = { width: 390, height: 800 };

const app = (page) => page.locator("consensus-app");
const sheet = (page) => page.locator("playground-sheet");
const button = (page, name) => page.getByRole("button", { name, exact: true });

async function press(page, ...keys) {
  for (const name of keys) await page.keyboard.press(name);
  await settled(page);
}

/** Returns the rectangle of every line and heading on the sheet. */
function layoutOf(page) {
  return sheet(page)
    .locator(".line, .words, h2, summary")
    .evaluateAll((parts) => parts.map((part) => JSON.stringify(part.getBoundingClientRect())));
}

test("striking out a line plays its failure and then its restored ending, and nothing on the sheet moves", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await open(page, "?play=rules");
  const layout = await layoutOf(page);
  expect(layout).not.toEqual([]);

  await line(page, RULE).click();
  await expect(line(page, RULE)).not.toBeChecked();
  await expect(line(page, RULE), "the line hasn't mattered yet").not.toHaveAttribute("data-verdict");
  expect(await layoutOf(page)).toEqual(layout);

  await stepToOffer(page, "Switch the rule on");
  await expect(line(page, RULE)).toHaveAttribute("data-verdict", "overridden");
  expect(await violatedInvariants(page)).toContain("Election Safety");
  expect(await layoutOf(page)).toEqual(layout);

  await stepToOffer(page, "Try another line");
  await expect(line(page, RULE)).toBeChecked();
  expect(await violatedInvariants(page)).toEqual([]);
  expect(await layoutOf(page)).toEqual(layout);
});

test("on a phone, the focus moves to a line's story and returns to the line", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await open(page, "?play=rules");
  await line(page, RULE).focus();
  await press(page, "Space");
  await expect(sheet(page)).toBeHidden();
  await expect(goOn(page)).toBeFocused();
  await expect(bar(page).getByRole("deletion")).toHaveText("Vote for only one candidate per term");

  await button(page, "All rules").press("Enter");
  await expect(line(page, RULE)).toBeFocused();
  await expect(line(page, RULE)).toBeInViewport({ ratio: 0.99 });
});

test("axe reports no violations on the Rules page or in the tab, in light or dark mode", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" }); // or axe would measure a line while it fades
  await open(page, "?play=rules");
  expect(await violationsInAnyLight(page), "the opening run").toEqual([]);

  await line(page, RULE).click();
  await stepToOffer(page, "Switch the rule on");
  expect(await violationsInAnyLight(page), "a story's failure").toEqual([]);

  await inspect(page, "Rules");
  await page.locator("summary", { hasText: /^\s*Options/ }).click();
  expect(await violationsInAnyLight(page, page.locator("playground-panel")), "the tab").toEqual([]);

  await page.setViewportSize(PHONE);
  await open(page, "?play=rules");
  expect(await violationsInAnyLight(page), "a phone").toEqual([]);
});

for (const [address, rule] of [
  ["?play=breaks", "up-to-date-log"],
  ["?play=rule/paxos/adopt-reported-value", "adopt-reported-value"],
])
  test(`${address} opens the story of ${rule}`, async ({ page }) => {
    await open(page, address);
    await expect(line(page, rule)).not.toBeChecked();
    await expect(step(page)).toHaveText(/^Step 1 /);
  });

test("the browser's Back button returns from a story to the six cards, and a reload stays where it is", async ({
  page,
}) => {
  await open(page, "?play=drop");
  await button(page, "Vote twice").click();
  await button(page, "Open in Sandbox").click();
  await settled(page);
  await page.reload();
  await button(page, "Leave the sandbox").click();
  await expect(line(page, RULE)).not.toBeChecked();

  await settled(page);
  await page.goBack();
  await expect(bar(page)).toContainText("Which rule would you drop?");
  await page.reload();
  await expect(bar(page)).toContainText("Which rule would you drop?");
});

test("a shared link to the restored ending opens there, and its story still starts with the rule struck", async ({
  page,
}) => {
  await open(page, STORY);
  await stepToOffer(page, "Try another line");
  const ending = await frameText(page);
  const short = await (await share(page)).getByRole("textbox", { name: "Opens at this moment" }).inputValue();
  const whole = await app(page).evaluate(({ engine }) => engine.do("link", true));

  for (const hash of [new URL(short).hash, `#${whole}`]) {
    await page.goto("about:blank");
    await open(page, hash);
    await expect(line(page, RULE)).toBeChecked();
    await expect(bar(page)).toContainText("with the rule");
    expect(await frameText(page)).toBe(ending);

    await line(page, RULE).click();
    await expect(line(page, RULE)).not.toBeChecked();
    await expect(step(page)).toHaveText(/^Step 1 /);
  }
});

test("the headline says that a switched rule has made no difference, and links to its story", async ({
  page,
}) => {
  await openFree(page);
  await lead(page);
  await inspect(page, "Rules");
  await line(page, "commit-own-term-only").click();
  await lead(page);
  const headline = page.locator("playground-headline .text");
  await expect(headline).toContainText("hasn't made a difference yet");
  const own = await frameText(page);

  await button(page, "See a run that needs it").click();
  await expect(page).toHaveURL(/#rules\/raft\/commit-own-term-only$/);
  await button(page, "Back to your run").click();
  await expect(headline).toContainText("hasn't made a difference yet");
  expect(await frameText(page)).toBe(own);
});
