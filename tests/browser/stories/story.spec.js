// Tests the story bar's text and buttons.

import {
  bar,
  caption,
  choose,
  chooseInMenu,
  client,
  currentTime,
  open,
  playAndPress,
  playToOffer,
  present,
  server,
  step,
  storyButton,
} from "../support/cluster.js";
import { playUntilHeadline } from "../support/headline.js";
import { playFor, playUntil, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

/** Opens the first screen or a lesson. */
async function begin(page, lesson = "") {
  await open(page, lesson && `#${lesson}`);
  if (lesson) await expect(step(page)).toHaveText(/^Step \d+ of \d+$/);
  else await expect(storyButton(page)).toHaveText("Crash n1");
}

/** Plays until the story's button shows this label, then presses it with the given input. */
async function acceptWith(page, name, press) {
  await playToOffer(page, name);
  await press();
}

const answer = (page, name) => page.getByRole("group", { name: "Answers" }).getByRole("button", { name });

test("the first screen plays automatically, and opening a menu pauses it", async ({ page }) => {
  await open(page);
  await expect(bar(page)).toContainText("This is Raft");
  await expect(caption(page)).toContainText("Make them lose it.");
  await expect(storyButton(page)).toHaveText("Crash n1");
  const begun = await currentTime(page);
  await playFor(page, 1_000);
  expect(await currentTime(page)).toBeGreaterThan(begun);
  await server(page, "n2").click();
  // Even if the click came just before the write was saved.
  await expect(client(page, "x=1, saved")).toBeVisible();
  await page.keyboard.press("Escape");
  await settled(page);
  const pausedAt = await currentTime(page);
  await playFor(page, 1_000);
  expect(await currentTime(page)).toBe(pausedAt);
});

test("a long caption is refitted when the window is resized", async ({ page }) => {
  const text = `Elections. ${"A candidate needs the votes of a majority. ".repeat(11)}`;
  const fontSizeAt = async (width, height) => {
    await page.setViewportSize({ width, height });
    await settled(page);
    return caption(page).evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
  };
  await page.setViewportSize({ width: 1000, height: 1000 });
  await open(page, `#text=${encodeURIComponent(`consensus 1\nprotocol raft\ncaption "${text}"\nstop\n`)}`);
  await expect(caption(page)).toContainText("Elections.");
  const usual = await fontSizeAt(1000, 1000);
  expect(await fontSizeAt(1000, 530)).toBeLessThan(usual);
  expect(await fontSizeAt(1000, 1000)).toBe(usual);
});

/** The inputs that advance the story. The keys work without a prior click. */
const INPUTS = ["Space", "Enter", "PageDown", "the mouse"];

test("the mouse, Space, Enter and PageDown all advance the first story", { tag: "@everyday" }, async ({
  page,
}) => {
  let presses = 0;
  const press = () => {
    const input = INPUTS[presses++ % INPUTS.length];
    return input === "the mouse" ? storyButton(page).click() : page.keyboard.press(input);
  };
  await begin(page);
  await acceptWith(page, "Crash n1", press);
  await acceptWith(page, "Next", press);
  await acceptWith(page, "Switch the rule off", press);
  await playUntil(page, caption(page), "x=1 is lost. The client was told it was saved.");
  const switchOn = page.getByRole("button", { name: "Switch it on again" });
  await playUntil(page, switchOn);
  await switchOn.click();
  await playUntil(page, caption(page), "Your turn");
  await acceptWith(page, /^Crash n\d$/, press);
  const kept = { kind: "steady", entriesInBody: { "x=1": "committed" } };
  await playUntilHeadline(page, caption(page), kept);
  await expect(caption(page)).toContainText("x=1 is safe");
});

test("a double click counts once, and the button keeps the focus", async ({ page }) => {
  await begin(page);
  await storyButton(page).dblclick();
  await playToOffer(page, "Next");
  await expect(storyButton(page)).toBeFocused();
});

test("Space pauses playback, and the left arrow returns to the previous step", async ({ page }) => {
  await begin(page);
  await playAndPress(page, "Crash n1");
  await playFor(page, 1_000);
  await expect(storyButton(page)).toHaveText("Skip");
  await page.keyboard.press("Space");
  await expect(storyButton(page)).toHaveText("Next");
  await settled(page);
  const pausedAt = await currentTime(page);
  await playFor(page, 1_000);
  expect(await currentTime(page)).toBe(pausedAt);
  for (let presses = 0; presses < 2 && (await storyButton(page).textContent()) !== "Crash n1"; presses += 1) {
    await page.keyboard.press("ArrowLeft"); // the first press may only rewind to the start of this step
    await settled(page);
  }
  await expect(storyButton(page)).toHaveText("Crash n1");
});

test("after an action, the run plays until there is a result, and Undo reverts it", async ({ page }) => {
  await begin(page, "two-majorities-always-meet/2");
  const words = await caption(page).textContent();
  await choose(page, server(page, "n1"), /^Crash/);
  await expect(bar(page)).toContainText("n1 crashed");
  await playUntilHeadline(page, caption(page), { kind: "steady", servers: [expect.any(String)] });
  await expect(storyButton(page)).toHaveText(/^Crash n\d too$/);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(caption(page)).toHaveText(words);
  await expect(server(page, "n1")).not.toHaveAccessibleName(/down/);
});

test("while paused, actions happen at the current moment without advancing time", async ({ page }) => {
  await begin(page, "two-majorities-always-meet/2");
  await choose(page, server(page, "n1"), /^Crash/);
  await playToOffer(page, /^Crash n\d too$/);
  await page.keyboard.press("Space");
  await settled(page);
  const pausedAt = await currentTime(page);
  await storyButton(page).click();
  await playFor(page, 1_000);
  expect(await currentTime(page)).toBe(pausedAt);
  await playAndPress(page, "Let time run");
  await playUntil(page, async () => (await currentTime(page)) > pausedAt);
});

test("a question can be answered with a number key, and the run reveals the result", {
  tag: "@everyday",
}, async ({ page }) => {
  await begin(page, "two-majorities-always-meet");
  await playAndPress(page, "Next");
  await playUntil(page, step(page), /^Step 2 /);
  await playAndPress(page, "Next");
  await playToOffer(page, "Just show me");
  const right = "Yes: it has not voted in term 1";
  const digit = await answer(page, right).locator("kbd").textContent();
  await settled(page);
  await page.keyboard.press(digit);
  await playUntil(page, page.getByText("✓ You were right."));
  await expect(storyButton(page)).toBeFocused();
});

test("a number key counts once the answers have been visible long enough, even if timers are late", async ({
  page,
}) => {
  await open(page, "#how-much-is-safe/2");
  await playToOffer(page, "Just show me");
  await page.evaluate(() => {
    const app = document.querySelector("consensus-app");
    app.page.runMode.bar.ignorePressesBriefly(); // as if the question had just appeared
    for (const until = performance.now() + 301; performance.now() < until;);
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "2", bubbles: true })); // before any timer
  });
  const answers = () =>
    page.evaluate(() => [...document.querySelector("consensus-app").story.answers.values()]);
  await expect.poll(answers).toEqual([1]);
});

test("on a phone, the first story's menu leads to the other protocols", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page);
  await chooseInMenu(page, "Watch ZAB");
  await expect(page.getByRole("group", { name: "Options" })).toBeHidden();
  await expect(page.getByRole("banner").getByRole("button", { name: "ZAB" })).toBeVisible();
  await expect(storyButton(page)).toBeFocused();
});

test("autoplay advances a lesson automatically", async ({ page }) => {
  await begin(page, "a-split-vote-elects-nobody");
  await present(page);
  await chooseInMenu(page, "Autoplay");
  await playUntil(page, step(page), /^Step 2 /);
  await page.mouse.move(200, 300); // the bar hides while the mouse is idle
  await chooseInMenu(page, "Stop autoplay");
});

test("a story that opens at a question doesn't seem to have skipped its first step", async ({ page }) => {
  await open(page, "#which-transaction-will-be-deleted");
  await expect(step(page)).toHaveText("Steps 1–2 of 4");

  await playAndPress(page, "Just show me");
  await playToOffer(page, "Next");
  await expect(step(page)).toHaveText("Step 3 of 4");
});
