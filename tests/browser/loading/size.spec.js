// The project's one size limit. It is an alarm for accidents, not a budget to optimise against.

import { expect } from "@playwright/test";
import { caption, goOn, hurry } from "../support/cluster.js";
import { freshTest as test } from "../support/kept-page.js";
import { countingServer } from "../support/static-server.js";

const MAX_GZIPPED_BYTES = 1_000_000;

test("the first story and a counterexample search download less than 1 MB", async ({ page }) => {
  test.slow();
  const site = await countingServer();
  await page.goto(site.address);
  await expect(page.locator(".poster")).toHaveCount(0);
  await hurry(page);
  for (const name of ["Crash n1", /^Switch the rule off/]) {
    await expect(goOn(page)).toHaveText(name, { timeout: 60_000 });
    await goOn(page).click();
  }
  await page.getByRole("button", { name: "Switch it on again" }).click({ timeout: 60_000 });
  await expect(caption(page)).toContainText("Your turn", { timeout: 60_000 });
  await page.evaluate(() => document.querySelector("consensus-app").enter("breaks"));
  await expect(goOn(page)).toHaveText("Watch it happen", { timeout: 60_000 });
  await page.waitForLoadState("networkidle");
  await page.close();
  await site.close();

  // Workers that start together may each request their script before it is cached, so count every file once.
  const files = new Map(site.served.map(({ path, zipped }) => [path, zipped]));
  const total = [...files.values()].reduce((sum, zipped) => sum + zipped, 0);
  console.log(`${Math.round(total / 1000)} kB gzipped in ${files.size} files`);
  expect(site.served.filter(({ path }) => path.endsWith(".wasm"))).toHaveLength(1);
  expect(total).toBeLessThan(MAX_GZIPPED_BYTES);
});
