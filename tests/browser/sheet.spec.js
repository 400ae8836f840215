// Tests the sheet of rules, on the Rules page and in the sandbox's tab.

import { open, openSandbox, playbackButton, ruleLine } from "./support/cluster.js";
import { settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const RULE = "one-vote-per-term";

const app = (page) => page.locator("consensus-app");
const sheet = (page) => page.locator("playground-sheet");
const corner = (page) => page.locator(".rules-head");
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
  await expect(ruleLine(page, RULE)).toBeVisible();
  await expect(sheet(page).locator("[data-verdict]"), "nothing is lit until the run moves").toHaveCount(0);
  await press(page, "Home");
  const verdicts = new Set();

  for (let n = 0; n < 12; n += 1) {
    await playbackButton(page, "Step").click();
    await settled(page);
    const applied = await app(page).evaluate(({ run, player }) =>
      run.do("appliedRules", player.frame.position),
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

test("the sheet is one tab stop, and the keyboard moves between its lines and switches one off", async ({
  page,
}) => {
  await open(page, "?play=rules");
  const focused = sheet(page).locator(":focus");
  const first = (box) => sheet(page).getByRole("list", { name: box, exact: true }).locator(".line").first();
  for (let n = 0; n < 60 && (await focused.count()) === 0; n += 1) await page.keyboard.press("Tab");
  await expect(first("State")).toBeFocused();
  await expect(corner(page)).toContainText("currentTerm");

  await press(page, "PageDown", "PageDown");
  await expect(first("RequestVote")).toBeFocused();
  await press(page, "PageUp");
  await expect(first("AppendEntries")).toBeFocused();
  await press(page, "PageDown", "ArrowDown", "ArrowDown", "ArrowUp", "Escape");
  await expect(corner(page)).toContainText("This is Raft");

  await press(page, "Shift+Tab");
  await expect(focused).toHaveCount(0);
  await press(page, "Tab", "Space");
  await expect(page).toHaveURL(new RegExp(`#rules/raft/${RULE}$`));
});

test("hovering over a rule shows its question and condition, and nothing moves", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await open(page, "?play=rules");
  const layout = async () => [await layoutOf(page), await page.locator("playground-stage").boundingBox()];
  const before = await layout();

  await ruleLine(page, "commit-own-term-only").hover();
  await expect(corner(page).getByRole("heading")).toHaveText(/\?$/);
  await expect(corner(page)).toContainText("log[N].term");
  expect(await layout()).toEqual(before);
});

test("a phone can show the conditions under their rules", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, "?play=rules");
  await page.getByLabel("Show the exact conditions").check();
  await expect(sheet(page).getByText("log[N].term")).toBeVisible();
});

test("the address of a rule without a story selects it, and its link opens the sandbox or a lesson", async ({
  page,
}) => {
  await open(page, "?play=rule/raft/never-delete");
  await expect(corner(page)).toContainText("If switched on");
  await expect(ruleLine(page, "never-delete")).toBeInViewport();
  await ruleLine(page, "never-delete").click();
  await expect(page.getByRole("switch", { name: "Never delete an entry" })).toBeChecked();
  await expect(button(page, "Show what breaks"), "there is no story to show").toHaveCount(0);

  await open(page, "#rules/raft/give-up-adding");
  await expect(ruleLine(page, "never-delete")).toHaveCount(0);
  await ruleLine(page, "give-up-adding").click();
  await expect(page).toHaveURL(/#a-new-server-learns-before-it-counts/);
});

test("each sheet prints on one page, and a story's page isn't blank", async ({ page }) => {
  const margin = { top: "12mm", right: "12mm", bottom: "12mm", left: "12mm" };
  const print = async (format) => (await page.pdf({ format, margin })).toString("latin1");

  for (const protocol of ["raft", "paxos", "multi-paxos", "zab"]) {
    await open(page, `?play=rules/${protocol}`);
    for (const format of ["A4", "Letter"]) {
      const pdf = await print(format);
      expect(pdf.match(/\/Type \/Page\b/g), `${protocol} on ${format}`).toHaveLength(1);
      expect(pdf.includes("/Font"), "it has text").toBe(true);
    }
  }

  await open(page, `?play=rule/raft/${RULE}`);
  expect((await print("A4")).includes("/Font"), "the story has text").toBe(true);
});

test("an address with an unknown rule says so, and shows the sheet", async ({ page }) => {
  await open(page, "?play=rule/raft/nonsense");
  await expect(page.getByRole("alert")).toContainText("no rule “nonsense”");
  await expect(ruleLine(page, RULE)).toBeChecked();
});

test("a step's card leads to its rule's line", async ({ page }) => {
  await openSandbox(page);
  const showLine = button(page, "Show the rule");
  for (let n = 0; n < 12 && !(await showLine.isVisible()); n += 1) {
    await playbackButton(page, "Step").click();
    await settled(page);
  }
  await showLine.click();
  await expect(sheet(page).locator("[aria-current][data-verdict]")).toBeInViewport({ ratio: 0.99 });
});
