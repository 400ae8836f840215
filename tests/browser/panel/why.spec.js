import {
  caption,
  choose,
  clock,
  halt,
  open,
  openSandboxTab,
  proceed,
  server,
  stepUntilLeader,
  stepUntilVisible,
  storyButton,
  toSandbox,
} from "../support/cluster.js";
import { playUntil } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const box = (page) => page.getByRole("region", { name: "Why" });

test("a server's field explains when and why it changed, one cause at a time", async ({ page }) => {
  await open(page);
  const leader = await stepUntilLeader(page);
  await halt(page);
  await openSandboxTab(page, "Inspect");
  const other = ["n1", "n2", "n3"].find((name) => name !== leader);
  await page.getByRole("tabpanel").getByRole("button", { name: other, exact: true }).click();
  await page.getByTitle(/^Explain n\d's voted/i).click();
  await expect(box(page).getByRole("heading")).toContainText(`${other}.voted_for is ${leader}, since`);
  await expect(box(page).getByRole("listitem").first()).toContainText(`${other} votes for ${leader}`);

  await box(page).getByRole("button", { name: "Show the cause" }).click();
  await expect(box(page).locator("li.hand")).toContainText(`Because ${leader} sent RequestVote to ${other}`);
  const before = await clock(page).textContent();
  await box(page)
    .locator("li.hand")
    .getByRole("button", { name: /^Go to/ })
    .click();
  await expect(clock(page)).not.toHaveText(before);
  await expect(box(page)).toBeVisible();

  await page.keyboard.press("Escape");
  await expect(box(page)).toBeHidden();
});

test("the page explains why there is no leader and why an entry isn't committed", async ({ page }) => {
  await open(page);
  const leader = await stepUntilLeader(page);
  await halt(page);
  const others = ["n1", "n2", "n3"].filter((name) => name !== leader);
  const act = (...calls) =>
    page.evaluate((calls) => document.querySelector("consensus-app").act(...calls), calls);
  await act(...others.map((name) => ["crash", [name]]), ["submit", ["c1", leader, "set y=2"]]);
  const entry = page.locator("playground-log-grid .cell", { hasText: "y=2" }).first();
  await toSandbox(page);
  await stepUntilVisible(page, entry);
  await entry.click();
  await expect(box(page)).toContainText(`${others[0]} is down.`);
  await box(page).getByRole("button", { name: "Close" }).click();
  await act(["crash", [leader]]);
  await choose(page, server(page, leader), "Why doesn't any server lead?");
  await expect(box(page)).toContainText(`${leader} is down.`);
});

const FIGURE_8 = "#a-majority-is-not-enough-for-an-entry-of-an-older-term/10";

test("at a violation, Why? gives the whole chain, and the picture stays in its failed state", {
  tag: "@everyday",
}, async ({ page }) => {
  await open(page, FIGURE_8);
  await proceed(page);
  await expect(storyButton(page)).toHaveText("Skip to the damage");
  await playUntil(page, caption(page), "b=2 is lost.");
  await page.getByRole("button", { name: "Why?" }).click();
  const sentences = box(page).getByRole("listitem");
  await expect(sentences).toHaveText([
    /^\s*With the rule off, S1 commits entry 2 by counting copies.*The rule: /s,
    /b=2 is committed/,
    /S5 becomes the leader for term 5 without b=2/,
    /S5 makes the other logs match its own/,
  ]);
  const app = page.locator("consensus-app");
  await expect(app).toHaveAttribute("violated");

  await sentences.nth(1).getByRole("button").click();
  await expect(caption(page)).not.toContainText("b=2 is lost.");
  await box(page).getByRole("button", { name: "Back to the failure" }).click();
  await expect(caption(page)).toContainText("b=2 is lost.");
  await box(page).getByRole("button", { name: "Close" }).click();
  await expect(app).toHaveAttribute("violated");
});
