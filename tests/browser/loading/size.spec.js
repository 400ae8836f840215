// The project's one size limit. It is an alarm for accidents, not a budget to optimise against.

import { expect } from "@playwright/test";
import { caption, playAndPress } from "../support/cluster.js";
import { playUntil } from "../support/playback.js";
import { freshTest as test } from "../support/reused-page.js";
import { countingServer } from "../support/static-server.js";

const MAX_GZIPPED_BYTES = 1_400_000;

test("the first story and a counterexample search download less than 1.4 MB", async ({ page }) => {
  const site = await countingServer();
  await page.goto(site.address);
  await expect(page.locator(".poster")).toHaveCount(0);
  for (const label of ["Crash n1", "Next", /^Switch the rule off/]) await playAndPress(page, label);
  const switchOn = page.getByRole("button", { name: "Switch it on again" });
  await playUntil(page, switchOn);
  await switchOn.click();
  await playUntil(page, caption(page), "Your turn");
  await page.evaluate(() => document.querySelector("consensus-app").page.enter("breaks"));
  await page.getByRole("button", { name: "Answer", exact: true }).click();
  await page.getByRole("button", { name: "Search for another run" }).click();
  await playUntil(page, page.getByRole("region", { name: "Question" }), "Raft without");
  await page.close();
  await site.close();

  // Workers that start together may each request their script before it is cached, so count every file once.
  const files = new Map(site.served.map(({ path, zipped }) => [path, zipped]));
  const total = [...files.values()].reduce((sum, zipped) => sum + zipped, 0);
  console.log(`${Math.round(total / 1000)} kB gzipped in ${files.size} files`);
  expect(site.served.filter(({ path }) => path.endsWith(".wasm"))).toHaveLength(1);
  expect(total).toBeLessThan(MAX_GZIPPED_BYTES);
});
