// Tests the sheet of rules, on the Rules page and in the sandbox's tab.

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

test("an address with an unknown rule says so, and shows the sheet", async ({ page }) => {
  await open(page, "?play=rule/raft/nonsense");
  await expect(page.getByRole("alert")).toContainText("no rule “nonsense”");
  await expect(line(page, RULE)).toBeChecked();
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
