// Tests the error message and the recovery when a download fails or the worker dies.

import { expect } from "@playwright/test";
import { follow, menuItem, open, server, step, stepUntilLeader, toSandbox } from "../support/cluster.js";
import { runElement, settled } from "../support/playback.js";
import { test } from "../support/playground.js";
import { freshTest } from "../support/reused-page.js";
import { countingServer } from "../support/static-server.js";

const LESSON = "#a-split-vote-elects-nobody/3";

/** Opens a lesson on a dedicated server and waits until the engine is running and the URL is updated. */
const onSite = freshTest.extend({
  site: async ({ page }, use) => {
    const site = await countingServer();
    await page.goto(`${site.address}${LESSON}`);
    await expect(step(page)).toHaveText(/^Step 3 /);
    await expect(page.getByRole("group", { name: "Playback" })).toBeVisible();
    await settled(page);
    await use(site);
    await page.close();
    await site.close();
  },
});

/** User actions that each load a lazy part of the page. */
const PARTS = {
  "the menu of a server": (page) => server(page, "n1").click(),
  "the sandbox": toSandbox,
  Share: (page) => page.getByRole("button", { name: "Share" }).click(),
  "a dialog whose loading isn't awaited": (page) => page.getByRole("button", { name: "Help" }).click(),
};

onSite(
  "after a redeploy, a missing chunk shows an error and reloading restores the run",
  async ({ page, site }) => {
    site.refused = /\/assets\//;
    for (const [what, press] of Object.entries(PARTS)) {
      await press(page);
      await expect(page.getByRole("alert"), what).toContainText("the download failed");
      await expect(page.getByRole("alert"), what).not.toContainText("assets");
      await page.getByRole("button", { name: "Close this message" }).click();
    }
    await toSandbox(page);
    site.refused = /^$/;
    // The old page shows the same step, so only the load event tells the two apart.
    const reloaded = page.waitForEvent("load");
    await page.getByRole("button", { name: "Reload the page" }).click();
    await reloaded;
    await expect(step(page)).toHaveText(/^Step 3 /);
    await toSandbox(page);
    await expect(page.getByRole("tab", { name: "Events" })).toBeVisible();
  },
);

onSite(
  "after going offline, the user can retry and continue from the same step",
  async ({ page, context, site }) => {
    site.refused = /\/assets\//;
    await toSandbox(page);
    await expect(page.getByRole("alert")).toContainText("the download failed");
    site.refused = /^$/;
    await context.setOffline(true);
    await PARTS.Share(page);
    await expect(page.getByRole("alert")).toContainText("Couldn't share this run: there is no network.");
    const again = page.getByRole("button", { name: "Try again" });
    await again.click();
    await expect(again).toBeVisible();
    await context.setOffline(false);
    await again.click();
    await expect(page.getByRole("alert")).toHaveCount(0);
    await expect(step(page)).toHaveText(/^Step 3 /);
    expect(page.url()).toBe(`${site.address}${LESSON}`);
  },
);

freshTest("a static page says when Share or Help can't be loaded", async ({ page }) => {
  await page.goto("course.html");
  await page.route("**/assets/**", (route) => route.abort());
  for (const name of ["Share", "Help"]) {
    await page.getByRole("button", { name }).click();
    await expect(page.getByRole("alert")).toContainText("reload the page");
    await page.keyboard.press("Escape");
    await expect(page.getByRole("alert")).toHaveCount(0);
  }
});

freshTest("a link can be reopened after the engine fails to download", async ({ page }) => {
  const site = await countingServer();
  site.refused = /\.wasm$/;
  await page.goto(`${site.address}${LESSON}`);
  const again = page.getByRole("button", { name: "Reload the page" });
  await expect(again).toBeVisible();
  site.refused = /^$/;
  await again.click();
  await expect(step(page)).toHaveText(/^Step 3 /);
  await page.close();
  await site.close();
});

test("a worker that dies during a request is replaced, and the request succeeds", async ({ page }) => {
  await open(page);
  const leader = await stepUntilLeader(page);
  await settled(page);
  await page.workers()[0].evaluate(() => {
    globalThis.onmessage = () => globalThis.close();
  });
  await server(page, leader).click();
  await menuItem(page, /^Crash/).click();
  await expect(server(page, leader)).toHaveAccessibleName(/down/);
  await expect(page.getByRole("alert")).toHaveCount(0);
});

test("after an idle worker has died, Back opens a game with its moves", async ({ page }) => {
  await open(page, "?play=build-raft");
  await page
    .getByRole("button", { name: /^Deliver/ })
    .first()
    .click();
  await settled(page);
  await follow(page, LESSON);

  await expect.poll(() => page.workers().length).toBe(1);
  await runElement(page).evaluate(({ connection }) => connection.host.worker.terminate());
  await expect.poll(() => page.workers().length).toBe(0);
  await page.goBack();
  await expect(page.getByText(/1 move, par 3$/)).toBeVisible();
});

freshTest("a damaged last run gives way to a fresh cluster", async ({ page }) => {
  await page.addInitScript(() => sessionStorage.setItem("consensus-playground.last-run", "damaged"));
  await page.goto("./?play=sandbox");
  await expect(server(page, "n1")).toBeVisible();
  await expect(page.getByRole("alert")).toHaveCount(0);
});
