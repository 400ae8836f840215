// Measures how long Write your own takes from an edit to the updated picture. This includes the pause that the
// page leaves for the next keystroke.

import { atMost, bestOfMedians } from "./measure.mjs";

/** @import { Page } from "@playwright/test" */

const EDITS = 9;
const TARGET_MS = 500;

/**
 * @param {import("./measure.mjs").Table} table
 * @param {Page} page
 * @param {string} address
 */
export async function measureEditing(table, page, address) {
  await page.goto(`${address}write.html`);
  await page.waitForFunction(
    () => /** @type {*} */ (document.querySelector("write-page"))?.workbench?.isCurrent,
  );
  table.row(
    "From an edit to the picture, in a fresh cluster",
    await timeEdits(page),
    "ms",
    atMost(TARGET_MS),
  );

  await page.getByRole("group", { name: "Lines to delete" }).getByRole("button").first().click();
  await page.getByRole("button", { name: "Attack", exact: true }).click();
  await page.getByRole("heading", { name: /^Broken/ }).waitFor({ timeout: 120_000 });
  table.row("The same in a failing run", await timeEdits(page), "ms", atMost(TARGET_MS));
}

/**
 * Types at the end of the program, and returns the median time until the cluster is drawn with the new text.
 * @param {Page} page
 */
async function timeEdits(page) {
  await page.getByRole("textbox", { name: "Program" }).press("ControlOrMeta+End");
  const times = [];
  for (let edit = 0; edit < EDITS; edit += 1) {
    const start = performance.now();
    await page.keyboard.type(";");
    await page.evaluate(untilDrawn);
    times.push(performance.now() - start);
  }
  return bestOfMedians([times]);
}

/** Runs in the page, just after a keystroke. */
async function untilDrawn() {
  const { workbench } = /** @type {*} */ (document.querySelector("write-page"));
  do await new Promise(requestAnimationFrame);
  while (!workbench.isCurrent);
}
