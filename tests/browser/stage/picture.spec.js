// Checks the picture and the log grid in a real browser: input, focus, real fonts and accessibility.

import { STALE_LEADER, TWO_LEADERS } from "../../../www/engine/testing/stale-leader.js";
import { violations } from "../support/axe.js";
import { halt, menuItem, open, server } from "../support/cluster.js";
import { playUntil, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const FIGURE_8 = "#a-majority-is-not-enough-for-an-entry-of-an-older-term";

/** Opens a scenario at a time. */
async function show(page, text, at) {
  await page.evaluate((text) => document.querySelector("consensus-app").openText(text, false), text);
  await halt(page);
  await page.evaluate(
    (at) => document.querySelector("consensus-app").player.move((cursor) => cursor.seekTime(at)),
    at,
  );
  await settled(page);
}

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

test("the picture names a stale leader, and its menus work from the keyboard", async ({ page }) => {
  await open(page);
  await show(page, STALE_LEADER, TWO_LEADERS);
  await expect(server(page, "n5")).toHaveAccessibleName(/^n5 stale leader, term 1/);
  expect(await violations(page)).toEqual([]);
  await server(page, "n5").focus();
  await page.keyboard.press("Enter");
  await menuItem(page, /^Crash/).press("Enter");
  await expect(server(page, "n5")).toHaveAccessibleName(/^n5 down/);
  await expect(server(page, "n5")).toBeFocused();
});

test("dragging across the picture draws a partition", async ({ page }) => {
  await open(page);
  await show(page, STALE_LEADER, 900_000);
  const [top, left] = [await server(page, "n1").boundingBox(), await server(page, "n5").boundingBox()];
  const y = (top.y + top.height + left.y) / 2;
  await page.mouse.move(left.x + left.width, y);
  await page.mouse.down();
  await page.mouse.move(2 * top.x + top.width - left.x - left.width, y, { steps: 6 });
  await page.mouse.up();
  await expect(page.locator("playground-stage .label.side")).toHaveText([/1 of 5no quorum/, /4 of 5quorum/]);
});

test("Figure 8 compares its logs in the grid", async ({ page }) => {
  await open(page, `${FIGURE_8}/6`);
  const grid = page.getByRole("table", { name: "Logs" });
  await expect(grid.getByRole("row", { name: /^S5/ })).toHaveAccessibleName(/c=3, term 3, uncommitted/);
  await expect(page.locator("playground-stage .log")).toHaveCount(0);

  await page.getByRole("button", { name: "Open in Sandbox" }).click();
  await page.getByRole("switch", { name: /nextIndex and matchIndex/ }).click();
  await expect(grid.locator("u.next").first()).toBeVisible();
  expect(await violations(page)).toEqual([]);
});

test("a thousand entries can be scrolled with the keyboard", async ({ page }) => {
  await open(page, `${FIGURE_8}/6`);
  await expect(page.getByRole("table", { name: "Logs" })).toBeVisible(); // its module has loaded
  const writes = Array.from({ length: 1000 }, (_, n) => `submit c1 set k=${n}\nrun 150ms\n`).join("");
  await show(page, `consensus 1\nprotocol raft\nat 1s\n${writes}`, 155_000_000);
  // A grid of the test's own doesn't depend on which screen the page chooses for this run.
  await page.evaluate(() => {
    const { player } = document.querySelector("consensus-app");
    const style = "position: fixed; top: 0; width: 544px";
    document.body.append(
      Object.assign(document.createElement("playground-log-grid"), { id: "own", player, style }),
    );
  });
  const grid = page.locator("#own");
  const row = grid.getByRole("row", { name: /^n1/ });
  await grid.getByRole("button", { name: /^1–\d+, show/ }).press("Enter");
  await grid.getByRole("slider", { name: "First index shown" }).press("Home");
  await expect(row).toHaveAccessibleName(/k=0, term 1, committed/);
  await grid.getByRole("button", { name: "Show latest" }).press("Enter");
  await expect(row).toContainText("k=999");
  await expect(grid.getByRole("button", { name: /^1–\d+, show/ })).toBeFocused();
});

test("a question is answered in the grid, by dragging the commit line or clicking an entry", async ({
  page,
}) => {
  const answers = page.locator("playground-log-grid .cell.answer");
  const chosen = () =>
    page.evaluate(() => [...document.querySelector("consensus-app").story.answers.values()]);
  await open(page, "#how-much-is-safe");
  await playUntil(page, answers);
  await expect(page.locator("playground-log-grid td .unlearned")).toHaveCount(0); // it would reveal the answer
  const line = await page.locator("playground-log-grid .commit-line").boundingBox();
  const entry = await answers.filter({ hasText: "x=2" }).first().boundingBox();
  await page.mouse.move(line.x + line.width / 2, line.y + 10);
  await page.mouse.down();
  await page.mouse.move(entry.x + entry.width, entry.y, { steps: 4 });
  await page.mouse.up();
  await expect.poll(chosen).toEqual([1]);

  await page.goto("about:blank");
  await open(page, "#which-transaction-will-be-deleted");
  await playUntil(page, answers);
  await answers.filter({ hasText: "x=3" }).click();
  await playUntil(page, page.locator("playground-story .verdict"), "You were right");
});
