// Checks what a screen reader is told: one result for each press, and nothing twice.

import {
  bar,
  choose,
  follow,
  halt,
  open,
  openSandboxTab,
  playbackButton,
  playhead,
  proceed,
  server,
  step,
  stepUntilLeader,
  storyButton,
} from "./support/cluster.js";
import { committed, currentHeadline } from "./support/headline.js";
import { playFor, playToStop, playUntil, settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";
import { listenTo } from "./support/speech.js";

const FIVE_SERVERS = `#text=${encodeURIComponent("consensus 1\nprotocol raft\nservers 5\nseed 2\n")}`;

const firstAnswer = (page) => bar(page).locator(".answer:enabled").first();

/** Chooses the first answer, or else presses the main button, and plays to the next stop. */
async function advance(page) {
  await settled(page);
  await ((await firstAnswer(page).isVisible()) ? firstAnswer(page).click() : proceed(page));
  await playToStop(page);
}

/** Plays for long enough that an election or a write can finish, and lets every headline on the way be drawn. */
async function playOn(page) {
  for (let n = 0; n < 20; n += 1) await playFor(page, 500);
}

test("a lesson is introduced by its name, and each press then announces one new step", async ({ page }) => {
  const heard = await listenTo(page);
  await open(page);
  await heard();
  await follow(page, "three-servers-agree-on-one-command");
  await playToStop(page);
  expect(await heard()).toEqual([expect.stringMatching(/^Raft in normal operation\. Every Raft server/)]);
  await expect(page.getByRole("heading", { name: "Raft in normal operation" })).toBeVisible();
  await expect(page).toHaveTitle("Raft in normal operation · Consensus Playground");

  for (const words of [
    /^n1's election timeout expires/,
    /^n2 votes for n1/,
    /Will that make it the leader\? Answer 1: Not yet.+ Answer 2: Yes/,
    /^Not quite\. n1 becomes the leader[^?]+$/,
  ]) {
    await advance(page);
    expect(await heard()).toEqual([expect.stringMatching(words)]);
  }
});

test("a story's list of steps is never created or reselected, and the keyboard can use it", async ({
  page,
}) => {
  await open(page);
  const selected = await step(page).elementHandle();
  await advance(page);
  await advance(page);
  expect(await step(page).evaluate((option, before) => option === before, selected)).toBe(true);

  await follow(page, "two-majorities-always-meet/2");
  await page.getByLabel("Story step").focus();
  for (const [key, number] of [
    ["ArrowDown", 3],
    ["Home", 1],
    ["End", 12],
  ]) {
    await page.keyboard.press(key);
    await expect(step(page)).toHaveText(`Step ${number} of 12`);
    await settled(page);
  }
});

test("the focus follows a press to a screen without a story bar", async ({ page }) => {
  await open(page, "#same-failure-three-protocols-the-entry-lives-on/99");
  await page.getByRole("button", { name: "See all the rules" }).press("Enter");
  await expect(page.getByRole("main", { name: "Rules" })).toBeFocused();
});

test("a press that can't do anything says so", async ({ page }) => {
  const heard = await listenTo(page);
  await open(page, "#three-servers-agree-on-one-command");
  await expect(bar(page).getByRole("button", { name: "Back" })).toBeDisabled();
  await advance(page);
  await expect(bar(page).getByRole("button", { name: "Back" })).toBeEnabled();

  await follow(page, `text=${encodeURIComponent("consensus 1\nprotocol paxos\nservers 1\n")}`);
  for (let n = 0; n < 3; n += 1) {
    await heard();
    await playbackButton(page, "Step").click();
    await settled(page);
  }
  expect(await heard()).toEqual([expect.stringMatching(/^Nothing more will happen/)]);
});

test("the servers' names say who has x=1", async ({ page }) => {
  await open(page);
  await halt(page);
  await expect(server(page, "n2")).toHaveAccessibleName(/has x=1 \(committed\)/);
  await expect(server(page, "n3")).not.toHaveAccessibleName(/x=1/);
});

test("an article's figures are silent until one is used", async ({ page }) => {
  const heard = await listenTo(page);
  await page.goto("article.html");
  const figures = await page.locator("consensus-playground").all();
  for (const figure of figures) {
    await figure.scrollIntoViewIfNeeded();
    await settled(figure);
  }
  expect(await heard()).toEqual([]);

  const live = page
    .locator("consensus-playground", { has: page.getByRole("button", { name: /^Submit/ }) })
    .first();
  await live.getByRole("button", { name: /^Submit/ }).click();
  await playToStop(live);
  const headline = await currentHeadline(live);
  expect(headline).toMatchObject(committed("x=1"));
  expect((await heard()).map((text) => text.slice(0, headline.title.length))).toEqual([headline.title]);
});

test("each step in the sandbox announces its outcome once, whichever tab is open", async ({ page }) => {
  const heard = await listenTo(page);
  await open(page, FIVE_SERVERS);
  await openSandboxTab(page, "Diagram");
  await halt(page);
  await heard();

  const steps = [];
  for (let n = 0; n < 20; n += 1) {
    await playbackButton(page, "Step").click();
    await settled(page);
    const sentences = await heard();
    expect(sentences, `step ${n + 1}`).toHaveLength(1);
    steps.push(...sentences);
  }

  expect(steps).toContainEqual(
    expect.stringMatching(/receive RequestVote from n\d\. .*votes for .* The result is the same for each/),
  );
  // Orca would jump to the diagram.
  await expect(page.getByRole("listbox").locator("[aria-selected]")).toHaveCount(0);
});

test("a paused sandbox announces an action that leaves its title as it was", async ({ page }) => {
  const heard = await listenTo(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "?play=free");
  await heard();

  await page.getByRole("button", { name: "Partition", exact: true }).click();
  await settled(page);
  expect(await heard()).toEqual([expect.stringContaining("partitioned from the rest")]);

  await page.getByRole("button", { name: /^Undo/ }).first().click();
  await settled(page);
  expect(await heard()).toEqual(["No action has happened yet."]);
});

test("a playing sandbox only announces results, even with the focus on the playhead", async ({ page }) => {
  const heard = await listenTo(page);
  await open(page, FIVE_SERVERS);
  const leader = await stepUntilLeader(page);
  await playbackButton(page, "Play").click();
  await playOn(page);

  await playhead(page).focus();
  const position = await playhead(page).getAttribute("aria-valuetext");
  await page.keyboard.press("s");
  await playOn(page);
  const headline = await currentHeadline(page);
  expect(headline).toMatchObject(committed("x=1"));
  expect((await heard()).at(-1)).toBe(headline.title);
  await expect(playhead(page)).toHaveAttribute("aria-valuetext", position);

  const follower = leader === "n1" ? "n2" : "n1";
  await choose(page, server(page, follower), /^Crash/);
  await playOn(page);
  expect(await heard()).toEqual([expect.stringContaining(follower)]);

  await playbackButton(page, "Pause").click();
  await settled(page);
  const { sentences } = await currentHeadline(page);
  const announced = await heard();
  expect(announced).toEqual([expect.stringMatching(/^Paused\. /)]);
  expect(announced[0]).toContain(sentences[0]);
  await expect(playhead(page)).not.toHaveAttribute("aria-valuetext", position);
});

for (const [name, address, presses] of [
  ["game", "?play=build-paxos", 14],
  ["quiz", "?play=quiz", 1],
])
  test(`the ${name} announces every paragraph that it shows`, async ({ page }) => {
    const heard = await listenTo(page);
    await open(page, address);
    await playUntil(page, storyButton(page));
    const words = (text) => text.replace(/\s+/g, " ").trim();

    let spoken = "";
    for (let n = 0; n < presses; n += 1) {
      await advance(page);
      const sentences = await heard();
      expect(sentences, `press ${n + 1}`).not.toEqual([]);
      spoken += sentences.join(" ");

      const shown = await bar(page).locator(".text > :is(b, small), .text ~ p").allTextContents();
      for (const paragraph of shown) expect(spoken).toContain(words(paragraph));
    }
  });

test("a program's event is announced once, by the button that was pressed", async ({ page }) => {
  const heard = await listenTo(page);
  await page.goto("write.html");
  await settled(page);
  await playbackButton(page, "Step").click();
  await settled(page);
  await heard();

  await playbackButton(page, "Step").click();
  await settled(page);
  expect(await heard()).toEqual([expect.stringContaining("RequestVote")]);

  // A phone shows the code by itself, with buttons of its own.
  await page.setViewportSize({ width: 390, height: 664 });
  await page.getByRole("button", { name: "Code", exact: true }).click();
  await settled(page);
  await heard();
  await page.getByRole("button", { name: "Next event" }).click();
  await settled(page);
  expect(await heard()).toEqual([expect.stringContaining("RequestVote")]);
});

test("a guess on the course's page moves the focus to its verdict", async ({ page }) => {
  await page.goto("course.html#often-said");
  const claim = page.locator("#often-said [data-verdict=wrong]").first();
  await claim.getByRole("button", { name: "False" }).click();
  await expect(page.locator(":focus")).toHaveAccessibleDescription(/^You're right\. False\. \w/);
});
