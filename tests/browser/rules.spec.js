// Tests the sheet of rules, on the Rules page and in the sandbox's tab, and the stories that its lines open.

import { violationsInAnyLight } from "./support/axe.js";
import {
  bar,
  frameText,
  goOn,
  inspect,
  key,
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

test("stepping lights the lines of the rules that the engine applied", async ({ page }) => {
  await open(page, "?play=rules");
  await press(page, "Home");
  const verdicts = new Set();

  for (let n = 0; n < 12; n += 1) {
    await key(page, "Step").click();
    await settled(page);
    const applied = await app(page).evaluate(({ engine, player }) =>
      engine.do("appliedRules", player.frame.position),
    );
    const lit = await sheet(page)
      .locator("[data-verdict]")
      .evaluateAll((lines) => lines.map(({ dataset }) => `${dataset.rule} ${dataset.verdict}`));

    expect(new Set(lit), `step ${n + 1}`).toEqual(
      new Set(applied.map(({ key, verdict }) => `${key} ${verdict}`)),
    );
    for (const one of lit) verdicts.add(one);
  }
  expect(verdicts, "a check that passed lights its line too").toContain(`${RULE} held`);
});

test("the sheet is one tab stop, and the keyboard moves between its lines and strikes one out", async ({
  page,
}) => {
  await open(page, "?play=rules");
  const focused = sheet(page).locator(":focus");
  const first = (box) =>
    sheet(page).getByRole("list", { name: box, exact: true }).getByRole("switch").first();
  for (let n = 0; n < 60 && (await focused.count()) === 0; n += 1) await page.keyboard.press("Tab");
  await expect(first("State")).toBeFocused();
  await expect(page.getByRole("tooltip")).toBeVisible();

  await press(page, "PageDown", "PageDown");
  await expect(first("RequestVote")).toBeFocused();
  await press(page, "PageUp");
  await expect(first("AppendEntries")).toBeFocused();
  await press(page, "PageDown", "ArrowDown", "ArrowDown", "ArrowUp", "Space");
  await expect(line(page, RULE)).not.toBeChecked();
  await expect(line(page, RULE)).toBeFocused();

  await press(page, "ArrowRight");
  await playToStop(page);
  await expect(step(page)).toHaveText(/^Step 2 /);
  await press(page, "Escape");
  await expect(line(page, RULE), "Escape doesn't take the sheet away").toBeFocused();

  await press(page, "Shift+Tab");
  await expect(focused).toHaveCount(0);
  await press(page, "Tab");
  await expect(line(page, RULE)).toBeFocused();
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

test("an address with an unknown rule says so, and shows the sheet", async ({ page }) => {
  await open(page, "?play=rule/raft/nonsense");
  await expect(page.getByRole("alert")).toContainText("no rule “nonsense”");
  await expect(line(page, RULE)).toBeChecked();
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

test("a step's card leads to its rule's line", async ({ page }) => {
  await openFree(page);
  const showLine = button(page, "Show its line");
  for (let n = 0; n < 12 && !(await showLine.isVisible()); n += 1) {
    await key(page, "Step").click();
    await settled(page);
  }
  await showLine.click();
  await expect(sheet(page).locator("[aria-current][data-verdict]")).toBeInViewport({ ratio: 0.99 });
});
