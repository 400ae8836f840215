// Tests what a first-time visitor sees: at first, little more than three servers and one button.

import {
  caption,
  choose,
  currentTime,
  playAndPress,
  playToOffer,
  server,
  storyButton,
} from "../support/cluster.js";
import { playFor, playUntil } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

test.use({ isFirstVisit: true });

async function begin(page) {
  await page.goto("./");
  await expect(storyButton(page)).toBeVisible();
  await expect(storyButton(page)).toHaveText("Crash n1");
}

const history = (page) => page.getByRole("region", { name: "History", exact: true });
const tools = (page) => page.getByRole("button", { name: /^(Break it|Play|Why)/ });

test("a first-time visitor sees the servers, one button and Share, and other controls appear later", async ({
  page,
}) => {
  await begin(page);
  for (const there of [server(page, "n3"), history(page), page.getByRole("button", { name: "Share" })])
    await expect(there).toBeVisible();
  await expect(caption(page)).toContainText("Paxos and ZAB");
  await expect(tools(page)).toHaveCount(0);
  await playAndPress(page, "Crash n1");
  await expect(tools(page)).toHaveCount(0);
  await page.getByRole("button", { name: "Pause" }).click();
  await playAndPress(page, "Next");
  await playToOffer(page, "Next");
  await expect(caption(page), "the story waits at its key step").toContainText("n2 refuses.");
  await playAndPress(page, "Next");
  await playAndPress(page, "Switch the rule off");
  const switchOn = page.getByRole("button", { name: "Switch it on again" });
  await playUntil(page, switchOn);
  await switchOn.click();
  await playUntil(page, caption(page), "Your turn");
  await expect(tools(page).first()).toBeVisible();
  await page.reload();
  await expect(tools(page).first()).toBeVisible();
});

test("the main button leads from the first story through the essentials to the Rules page", async ({
  page,
}) => {
  await begin(page);
  for (const name of ["Crash n1", "Next", "Switch the rule off", "Start the course"])
    await playAndPress(page, name);
  await expect(page.getByRole("navigation", { name: "Breadcrumb" })).toContainText("The consensus problem");

  await page.goto("./course.html");
  await page.goto(`${await page.locator(".cards a").last().getAttribute("href")}/99`);
  await playUntil(page, caption(page), "the last of the essentials");
  await playAndPress(page, "See all the rules");
  await expect(page).toHaveURL(/#rules\/raft$/);
});

test("the hint leads to the sandbox, and Back returns to the challenge", async ({ page }) => {
  await begin(page);
  await page.getByRole("link", { name: "open the sandbox" }).click();
  await expect(page.getByLabel("Command to submit")).toBeVisible();
  await page.goBack();
  await expect(storyButton(page)).toHaveText("Crash n1");
});

test("acting outside the story reveals all controls", async ({ page }) => {
  await begin(page);
  await choose(page, server(page, "n2"), /^Pause n\d$/);
  await expect(tools(page).first()).toBeVisible();
});

test("a lesson link shows all controls", async ({ page }) => {
  await page.goto("./#a-split-vote-elects-nobody");
  await playUntil(page, tools(page).first());
});

for (const isFirstVisit of [true, false])
  test.describe(isFirstVisit ? "on a first visit" : "on a later visit", () => {
    test.use({ isFirstVisit });

    test("the opening plays once and holds, without a Pause link", async ({ page }) => {
      await begin(page);
      await expect(page.getByRole("button", { name: "Pause" })).toHaveCount(0);
      await playFor(page, 8_000);
      const savedAt = await currentTime(page);

      for (let second = 0; second < 5; second += 1) {
        await playFor(page, 1_000);
        expect(await currentTime(page)).toBe(savedAt);
      }
      await expect(storyButton(page)).toHaveText("Crash n1");
    });
  });
