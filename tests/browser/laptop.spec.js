// Checks that all text can be reached on a typical laptop, whose browser leaves a page 1366 × 650 pixels.

import { STALE_LEADER, TRUNCATED } from "../../www/engine/testing/stale-leader.js";
import { clippedTexts } from "./support/clipped-text.js";
import { open, storyButton } from "./support/cluster.js";
import { playFor, playUntilLasting, settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const withText = (text) => `#text=${encodeURIComponent(text)}`;
const why = (page) => page.getByRole("region", { name: "Why" });

/** Pauses the run at a time. */
async function pauseAt(page, at) {
  await page.locator("consensus-app").evaluate(({ player }, at) => player.scrub(at), at);
  await settled(page);
}

test.beforeEach(({ page }) => page.setViewportSize({ width: 1366, height: 650 }));

for (const servers of [5, 9]) {
  test(`the sandbox shows everything, with ${servers} servers`, async ({ page }) => {
    await open(page, withText(STALE_LEADER.replace("servers 5", `servers ${servers}`).replace(/ \| .*/, "")));
    await pauseAt(page, TRUNCATED);
    expect(await clippedTexts(page)).toEqual([]);
    const asks = page.locator("playground-feed").getByRole("button", { name: /^Why/ });
    await expect(asks.nth(1), "the feed shows several events").toBeInViewport({ ratio: 1 });
    await asks.nth(1).click();
    await expect(page.locator("playground-feed .why")).toBeInViewport({ ratio: 0.99 });
    expect(await clippedTexts(page)).toEqual([]);
    await page.locator("consensus-app").evaluate((app) => app.askWhy("n1.term"));
    await expect(why(page).getByRole("listitem").last()).toBeInViewport({ ratio: 1 });
    expect(await clippedTexts(page)).toEqual([]);
  });
}

test.describe("with the default timeline", () => {
  test.use({ isFirstVisit: true });

  test("the longest step cards, which truncate a log, can be read in full", async ({ page }) => {
    await open(page, withText(STALE_LEADER));
    await pauseAt(page, TRUNCATED);
    await page.locator("playground-feed .truncated .moment").first().click();
    for (const name of ["Back", "Step"]) {
      await settled(page);
      await page.getByRole("button", { name, exact: true }).click();
    }
    await settled(page);
    await expect(page.locator("playground-step-card")).toContainText("AppendEntries 3");
    await expect(page.locator("playground-log-grid")).toBeVisible();
    expect(await clippedTexts(page)).toEqual([]);
  });
});

test("a violation's explanation and the first cause in Why? are in view together", async ({ page }) => {
  await open(page);
  for (const words of ["Crash n1", "Next", "Switch the rule off"]) {
    await playUntilLasting(page, storyButton(page), words);
    await storyButton(page).click();
  }
  await playUntilLasting(page, storyButton(page), "Start the course");
  await page.getByRole("button", { name: "Why?" }).click();
  await settled(page);
  await expect(why(page).getByRole("listitem").first()).toBeInViewport({ ratio: 0.99 });
  expect(await clippedTexts(page)).toEqual([]);
});

for (const address of ["write.html", "write.html#workshop/replicate"]) {
  test(`the editor shows everything at ${address}`, async ({ page }) => {
    await page.goto(`./${address}`);
    await expect(page.locator("playground-stage .server")).toHaveCount(3);
    await playFor(page, 10_000);
    expect(await clippedTexts(page)).toEqual([]);
  });
}

test("the editor shows all of a five-server failure, a step's card and the first cause in Why?", async ({
  page,
}) => {
  await page.goto("./write.html");
  await page.locator("select:has(option[value=byzantine])").selectOption("byzantine");
  for (const name of ["Attack", "Back", "Step", "Why?"]) {
    await settled(page);
    await page.getByRole("button", { name, exact: true }).click();
    await settled(page);
    expect(await clippedTexts(page), name).toEqual([]);
  }
  await expect(why(page).getByRole("listitem").first()).toBeInViewport({ ratio: 0.99 });
});

test("an embedded sandbox keeps its cluster and its controls in view together", async ({ page }) => {
  await page.goto("./embed.html");
  await page.evaluate(() => {
    const figure = document.createElement("consensus-playground");
    figure.toggleAttribute("sandbox");
    figure.style.cssText = "display: block; width: 640px";
    document.head.querySelector("link[rel=stylesheet]").remove();
    document.body.replaceChildren(figure);
  });
  for (const name of ["Partition", "Step"])
    await expect(page.getByRole("button", { name, exact: true })).toBeInViewport({ ratio: 1 });
  await expect(page.locator("playground-stage")).toBeInViewport({ ratio: 1 });
});
