import { readFileSync } from "node:fs";
import { loadEngine } from "../../scripts/build/engine.mjs";
import { listFiles } from "../../scripts/files.mjs";
import { violationsInBothThemes } from "./support/axe.js";
import {
  caption,
  compareProtocols,
  open,
  optionsButton,
  playbackButton,
  storyButton,
} from "./support/cluster.js";
import { playFor, playUntil, settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const lesson = (name) =>
  readFileSync(new URL(`../../www/lessons/three-protocols/${name}.scenario`, import.meta.url), "utf8");
/** The number of side-by-side lessons. */
const LESSONS = listFiles(new URL("../../www/lessons/three-protocols", import.meta.url), ".scenario").length;
const LESSON = lesson("same-failure-three-protocols-the-entry-lives-on");
/** A comparison without a story. */
const TEXT = `consensus 1
title "The leader dies, and its entry with it"
protocol raft
compare multi-paxos zab
servers 5
clients 2

until leader within 5s
submit c1 -> leader set x=1
until c1.last == ok within 3s
run 150ms
hold messages leader->follower.2
hold messages leader->follower.3
hold messages leader->follower.4
submit c1 -> leader set x=2
run 100ms
crash leader
crash follower.1
submit c2 set y=1
until leader within 5s
until c2.last == ok within 5s
restart last-crashed
run 600ms
`;

const answers = (page) => page.getByRole("group", { name: "Answers" });
const tables = (page) => page.getByRole("complementary", { name: "Comparison" });
/** When there is no story, the comparison's result replaces the caption. */
const sentence = caption;
const playhead = (page) => page.locator("playground-lane-track").getByRole("slider");
const at = async (page) => Number(await playhead(page).getAttribute("aria-valuenow"));

/** Runs the comparison directly in the engine, to get the expected values. */
async function compared(text) {
  const { Beside } = await loadEngine();
  const session = Beside.fromText(text);
  return { comparison: session.comparison(), link: session.toLink() };
}

test("a new user can compare three protocols under the same failure and then return", async ({ page }) => {
  await open(page);
  await compareProtocols(page);
  const { comparison } = await compared(LESSON);
  await playUntil(page, caption(page), comparison.story.steps[0].text);
  await expect(storyButton(page)).toHaveText("Next");
  for (const { name } of comparison.sides) {
    await expect(page.getByRole("heading", { name, exact: true })).toBeVisible();
    await expect(
      page.getByRole("region", { name, exact: true }).getByRole("row", { name: /^n1/ }),
    ).toBeVisible();
  }
  await page.getByRole("button", { name: "Show the numbers" }).click();
  await expect(tables(page)).toContainText(comparison.sentence);
  const row = (name) => page.getByRole("row", { name, exact: true });
  for (const { name, values } of comparison.counters)
    await expect(row([name, ...values].join(" "))).toBeVisible();
  await expect(row("period of leadership term ballot epoch")).toBeVisible();
  await expect(page.locator("playground-stage")).toBeHidden();
  await optionsButton(page).click();
  await expect(page.getByLabel("Scenario").locator("option")).toHaveCount(LESSONS);
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Stop comparing" }).click();
  await expect(page.locator("playground-overview")).toBeVisible();
  await expect(page.locator("playground-story .go")).toBeFocused();
});

test("a comparison link opens at the first difference, plays and returns to it", {
  tag: "@everyday",
}, async ({ page }) => {
  const { comparison, link } = await compared(TEXT);
  await page.goto(`./#${link}`);
  await playUntil(page, sentence(page), comparison.sentence);
  await expect.poll(() => at(page)).toBe(comparison.difference.at);
  await playbackButton(page, "Play").click();
  await playUntil(page, async () => (await at(page)) > comparison.difference.at + 50_000);
  await page.keyboard.press("Space");
  await settled(page);
  const pausedAt = await at(page);
  await playFor(page, 1_000);
  expect(await at(page)).toBe(pausedAt);

  await page.getByRole("button", { name: /^Go to the difference/ }).click();
  await expect.poll(() => at(page)).toBe(comparison.difference.at);
  await expect(sentence(page)).toContainText(comparison.difference.text);
  const { Run } = await loadEngine();
  const opensAt = () => Run.fromLink(page.url().split("#")[1]).info().openAt?.at;
  await expect.poll(opensAt).toBe(comparison.difference.at);
  const here = page.url();
  await page.goto("about:blank");
  await page.goto(here);
  await playUntil(page, sentence(page), comparison.sentence);
  await expect.poll(() => at(page)).toBe(comparison.difference.at);
});

test("a user's run is compared by role, also after a reload and with other protocols", async ({ page }) => {
  const text = "consensus 1\nprotocol raft\nservers 5\nat 2s\ncrash n2\nat 4s\n";
  await open(page, `#text=${encodeURIComponent(text)}`);
  await page.evaluate(() =>
    document.querySelector("consensus-app").player.move((cursor) => cursor.runTo(4e6)),
  );
  await compareProtocols(page);
  const headline = /ZAB waits for a closed connection\. That holds in \d+ of 20 seeds/;
  await expect(sentence(page)).toContainText(headline);

  await page.reload();
  await settled(page);
  await expect(sentence(page)).toContainText(headline);

  await optionsButton(page).click();
  await page.getByRole("checkbox", { name: "Multi-Paxos", exact: true }).uncheck();
  await settled(page);
  await expect(sentence(page)).not.toContainText("Multi-Paxos");
  await expect(sentence(page)).toContainText(headline);

  await page.goBack();
  await settled(page);
  await expect(sentence(page)).toContainText("Multi-Paxos");
  await expect(sentence(page)).toContainText(headline);
});

test("the protocols to compare are chosen in the cluster menu", async ({ page }) => {
  const { comparison, link } = await compared(TEXT);
  await page.goto(`./#${link}`);
  await playUntil(page, sentence(page), comparison.sentence);
  await optionsButton(page).click();
  const box = (name) =>
    page.getByRole("group", { name: "Options" }).getByRole("checkbox", { name, exact: true });
  await expect(box("Paxos")).toBeDisabled(); // at most two other protocols
  await box("ZAB").uncheck();
  await settled(page);
  await expect(sentence(page)).not.toContainText("ZAB");
  await expect(box("Multi-Paxos")).toBeDisabled(); // at least one must stay selected
  const { Run } = await loadEngine();
  const named = () => Run.fromLink(page.url().split("#")[1]).toText();
  await expect.poll(named).toContain("\ncompare multi-paxos\n");
});

test("dragging moves the playhead that all protocols share", async ({ page }) => {
  const { comparison, link } = await compared(TEXT);
  await page.goto(`./#${link}`);
  await playUntil(page, sentence(page), comparison.sentence);
  const { x, y, width, height } = await playhead(page).boundingBox();
  await page.mouse.move(x + width * 0.25, y + height * 0.3);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.5, y + height * 0.8);
  await page.mouse.up();
  const away = async () => Math.abs((await at(page)) - comparison.until / 2);
  await expect.poll(away).toBeLessThan(comparison.until * 0.01);
});

test("a run without actions is compared for as long as it was watched", async ({ page }) => {
  await open(page, `#text=${encodeURIComponent("consensus 1\nprotocol raft\nservers 5\n")}`);
  await page.evaluate(() =>
    document.querySelector("consensus-app").player.move((cursor) => cursor.runTo(790_000)),
  );
  await settled(page);
  await compareProtocols(page);
  await playUntil(page, playhead(page));
  expect(Number(await playhead(page).getAttribute("aria-valuemax"))).toBeGreaterThanOrEqual(790_000);
});

test("answers are reachable on a phone, and the layout fits every screen size", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const { comparison, link } = await compared(LESSON);
  await page.goto(`./#${link}`);
  await playUntil(page, caption(page), comparison.story.steps[0].text);
  const question = comparison.story.steps.find(({ kind }) => kind === "ask");
  await page.evaluate(
    (line) => document.querySelector("consensus-app").page.runMode.do("step", line),
    question.line,
  );
  await expect(caption(page)).toContainText(question.text);
  const answer = answers(page).getByRole("button", { name: question.answers[1].text });
  await expect(answer).toBeInViewport();
  expect((await answer.boundingBox()).height).toBeGreaterThanOrEqual(28);
  for (const [width, height] of [
    [390, 664],
    [1024, 700],
    [1440, 900],
  ]) {
    await page.setViewportSize({ width, height });
    await settled(page);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(wide, `${width} × ${height}`).toBeLessThanOrEqual(width);
    if (width !== 1024) expect(await violationsInBothThemes(page), `${width} × ${height}`).toEqual([]);
  }
  await answer.click();
  await expect(storyButton(page)).toHaveText("Skip");
});
