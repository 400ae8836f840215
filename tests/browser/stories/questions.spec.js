// Tests end-of-chapter questions, which are answered in the picture by choosing a server, an entry, the
// commit line or a protocol.

import { bar, caption, open, playToOffer, server } from "../support/cluster.js";
import { playUntil } from "../support/playback.js";
import { expect, test } from "../support/playground.js";
import { walk } from "./walk.js";

const answers = (page) => bar(page).getByRole("group", { name: "Answers" }).getByRole("button");
const verdict = (page) => bar(page).locator(".verdict");

/** Opens a question and waits for its answers to appear. */
async function openQuestion(page, key) {
  await open(page, `#${key}`);
  await playUntil(page, answers(page));
}

test("clicking a server answers the question, and later clicks open its menu again", async ({ page }) => {
  await openQuestion(page, "who-will-lead");
  await server(page, "n5").click();
  await expect(page.getByRole("menu")).toHaveCount(0);
  await playUntil(page, verdict(page), "✓ You were right.");
  await playUntil(page, caption(page), "n5 leads.");
  await server(page, "n5").click();
  await expect(page.getByRole("menu")).toBeVisible();
  await page.keyboard.press("Escape");
  // Offered after a correct answer too.
  await page.getByRole("button", { name: "See it go wrong without the rule" }).click();
  await playToOffer(page, "Back to the story");
});

test("an entry can be chosen in the log grid", async ({ page }) => {
  await openQuestion(page, "which-entry-will-be-lost");
  const entries = page.locator("playground-log-grid .cell.answer");
  await expect(entries).toHaveCount(6);
  await entries.filter({ hasText: "x=3" }).first().click();
  await playUntil(page, verdict(page), "You chose");
  await playUntil(page, page.getByRole("button", { name: "See what would happen" }));
  await openQuestion(page, "which-transaction-will-be-deleted");
  await page.locator("playground-log-grid .cell.answer").filter({ hasText: "x=3" }).click();
  await playUntil(page, verdict(page), "✓ You were right.");
});

test("the commit line can be dragged to answer how much will be committed", async ({ page }) => {
  await openQuestion(page, "how-much-is-safe");
  await expect(page.locator("playground-log-grid td .unlearned")).toHaveCount(0); // it would reveal the answer
  const line = await page.locator("playground-log-grid .commit-line").boundingBox();
  const entry = await page
    .locator("playground-log-grid .cell.answer")
    .filter({ hasText: "x=2" })
    .first()
    .boundingBox();
  await page.mouse.move(line.x + line.width / 2, line.y + 10);
  await page.mouse.down();
  await page.mouse.move(entry.x + entry.width, entry.y, { steps: 4 });
  await page.mouse.up();
  await playUntil(page, verdict(page), "You chose");
  const chosen = await page.evaluate(() => [
    ...document.querySelector("consensus-app").story.answers.values(),
  ]);
  expect(chosen).toEqual([1]);
});

test("a protocol can be chosen as the answer in a side-by-side view", async ({ page }) => {
  await page.goto("./#who-will-keep-the-write/4");
  await playUntil(page, answers(page));
  await page.locator(".side.answer").filter({ hasText: "ZAB" }).click();
  await playUntil(page, verdict(page), "You chose");
});

test("on a phone, the highlighted button doesn't move after a wrong answer or a long caption", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  for (const key of ["a-heartbeat-commits-an-entry-that-it-never-checked", "which-value-will-be-chosen"]) {
    await page.goto("about:blank");
    await page.goto(`./#${key}`);
    const { blind, cut, moved } = await walk(page, { choice: 2 });
    expect({ blind, cut, moved }, key).toEqual({ blind: [], cut: [], moved: [] });
  }
});
