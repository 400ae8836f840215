// What the page adds to a puzzle. tests/javascript/player/puzzles.test.js solves and replays every one.

import { readFileSync } from "node:fs";
import {
  bar,
  choose,
  menuItem,
  open,
  playbackButton,
  server,
  storyButton,
  submitCommand,
} from "../support/cluster.js";
import { playToStop, playUntil, runElement, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const SOLUTIONS = new URL("../../data/frozen/links/solutions.txt", import.meta.url);

const storedProgress = (page) => page.evaluate(() => localStorage.getItem("consensus-playground.lessons"));

async function watchUntilSolved(page) {
  await storyButton(page).click();
  await playUntil(page, bar(page), "Solved in 1 move");
}

/** Opens a friend's solution, and returns to its start. */
async function openSolution(page) {
  await open(page, /^,(#make-n3-lead\S+)/m.exec(readFileSync(SOLUTIONS, "utf8"))[1]);
  await page.keyboard.press("Home");
  await expect(storyButton(page)).toContainText("Play the moves");
}

test("watching a friend's solution isn't recorded, but going back and solving the puzzle is", async ({
  page,
}) => {
  await openSolution(page);
  await watchUntilSolved(page);
  await choose(page, server(page, "n1"), "Crash n1"); // too late to be part of the solution
  await expect(bar(page)).not.toContainText("of 12 solved");
  expect(await storedProgress(page)).toBeNull();

  await bar(page).getByRole("button", { name: "Back to the puzzle" }).click();
  await expect(bar(page).getByRole("button", { name: "Show me one way" })).toBeVisible();
  await choose(page, server(page, "n3"), "Fire its election timer");
  await watchUntilSolved(page);
  await expect(bar(page)).toContainText("1 of 12 solved");
  expect(await storedProgress(page)).toContain('"moves":1');
});

test("the user's own moves in a friend's run are recorded, even after a reload", async ({ page }) => {
  await openSolution(page);
  await playbackButton(page, /^Play$/).click();
  await playToStop(page);
  await choose(page, server(page, "n3"), "Fire its election timer");
  await page.reload();
  await settled(page);

  await watchUntilSolved(page);
  await expect(bar(page)).toContainText("1 of 12 solved");
  expect(await storedProgress(page)).toContain('"moves":1');
});

test("in a puzzle, Enter opens a link's menu instead of spending a move on a cut", async ({ page }) => {
  await open(page, "#stop-a-cluster-and-crash-nobody");
  await page.getByRole("button", { name: "Link between n1 and n3. Actions" }).press("Enter");
  await menuItem(page, "Cut the link from n1 to n3 only").press("Enter");
  await expect(bar(page)).toContainText("2 of 3 moves left");
});

test("a typed command “to the leader” goes there, even if its client doesn't know the leader", async ({
  page,
}) => {
  await open(page, "#make-a-command-run-twice");
  await submitCommand(page, "incr n");
  await settled(page);
  expect(await runElement(page).evaluate(({ run }) => run.text)).toContain("submit c1 -> n2 incr n");
});
