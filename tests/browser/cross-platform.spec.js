// Checks that recorded runs play the same in Firefox as natively. Chromium doesn't run these tests, because it has
// the same JavaScript and WebAssembly engine as Node, which replays them all (tests/javascript/cross-platform.test.js).

import { checkedInRecords, generatedRecords } from "../javascript/records.js";
import { open } from "./support/cluster.js";
import { findMismatchedPrograms } from "./support/play-programs.js";
import { findMismatchedRuns } from "./support/play-records.js";
import { settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

/** The runs are dealt into this many samples. Only the first is replayed, unless CAMPAIGN=full is set. */
const SAMPLES = 20;
const REPLAYED = process.env.CAMPAIGN === "full" ? SAMPLES : 1;

/** Returns a function that evaluates another one in the page. */
const evaluatorOf =
  (page) =>
  (work, ...args) =>
    page.evaluate(`(${work})(...${JSON.stringify(args)})`);

for (let sample = 0; sample < REPLAYED; sample += 1)
  test(`sample ${sample + 1} of the recorded runs matches the native engine`, async ({ page }) => {
    await open(page);
    const records = [...generatedRecords(), ...checkedInRecords()].filter((_, n) => n % SAMPLES === sample);
    expect(await findMismatchedRuns(evaluatorOf(page), records)).toEqual([]);
  });

test("frozen links to programs replay as they do in Node", async ({ page }) => {
  await page.goto("./write.html");
  await settled(page);
  expect(await findMismatchedPrograms(evaluatorOf(page))).toEqual([]);
});
