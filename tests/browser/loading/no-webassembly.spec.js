// Tests a browser whose security mode has turned WebAssembly off, in pages and workers alike.

import { expect, test } from "@playwright/test";
import { CHROMIUM, findBrowser } from "../../../scripts/test/browsers.mjs";
import { callFigure } from "../figures/article.js";

test.use({ launchOptions: { executablePath: findBrowser(CHROMIUM), args: ["--js-flags=--jitless"] } });

const MESSAGE = /this browser has WebAssembly turned off/i;

test("every engine's screen says that WebAssembly is off", async ({ page }) => {
  for (const address of ["", "write.html", "#plan", "smallest.html"]) {
    await page.goto(`./${address}`);
    await expect(page.getByText(MESSAGE), address).toBeVisible();
  }

  for (const tool of ["logs", "history"]) {
    await page.goto(`./?play=${tool}`);
    await page.getByRole("button", { name: "Show an example" }).click();
    await expect(page.getByRole("alert"), tool).toContainText(MESSAGE);
  }
});

test("a figure rejects `ready()` and tells its host", async ({ page }) => {
  await page.addInitScript(() => {
    addEventListener("failure", ({ detail }) => Object.assign(globalThis, { heard: detail.message }), true);
  });
  await page.goto("./embed.html");
  await expect(callFigure(page, "ready")).rejects.toThrow(MESSAGE);
  await expect(page.getByRole("note")).toContainText(MESSAGE);
  expect(await page.evaluate(() => globalThis.heard)).toMatch(MESSAGE);
});
