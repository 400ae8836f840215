// Tests embedded figures that compare protocols: their starting position, events and methods.

import { playFor, playUntil } from "../support/playback.js";
import { callFigure, caption, expect, figureWith, test } from "./article.js";

/** A story whose first caption comes after some events, like the one in docs/author.md. */
const STORY = `consensus 1
protocol raft
compare zab

until leader within 2s
crash leader
run 3s
caption "Both have a leader again."
stop
ask "Who leads?"
  answer "Somebody" if raft(leader)
  answer "Nobody" if not raft(leader)
run 1s
caption "Still the same."
stop
run 1s
caption "That was all."
`;

/** The numbers of some of the story's lines. They start at 0 after the header, and answers don't count. */
const LINES = { firstCaption: 3, firstStop: 4, lastRun: 9 };

/** Records the figures' events from page load onwards. */
const EVENT_RECORDER = `<script>
  heard = [];
  for (const type of ["open", "moment", "pause", "violation", "failure"])
    addEventListener(type, ({ detail }) => heard.push([type, detail.line]), true);
</script>`;
const takeEvents = (page) => page.evaluate(() => globalThis.heard.splice(0));
const currentTime = async (page) => (await callFigure(page, "frame"))[0].at;

test("it opens at the first caption and emits one set of events for all protocols", async ({
  page,
  show,
}) => {
  await show(figureWith(STORY), EVENT_RECORDER);
  await playUntil(page, caption(page), "Both have a leader again.");
  expect(await currentTime(page)).toBeGreaterThan(3_000_000);
  expect(await takeEvents(page)).toEqual([
    ["open", undefined],
    ["pause", LINES.firstStop],
  ]);
  await expect(callFigure(page, "seekLine", 99)).rejects.toThrow(
    "the script has 11 lines, numbered from 0, got 99",
  );
});

test("it prints every step, or unchanged if the pictures aren't ready", async ({ page, show }) => {
  await show(figureWith(STORY));
  await playUntil(page, caption(page), "Both have a leader again.");
  const figure = page.locator("consensus-playground");
  const height = async () => (await figure.boundingBox()).height;
  await page.emulateMedia({ media: "print" });
  expect(await height()).toBe(420);

  const picture = figure.locator(".print svg").first();
  await expect
    .poll(async () => {
      await page.evaluate(() => dispatchEvent(new Event("afterprint")));
      await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
      return (await picture.count()) && picture.locator("title").first().textContent();
    })
    .toContain("Both have a leader again.");
  await expect(figure.locator(".print > svg")).toHaveCount(4);
  for (const name of ["Raft", "ZAB"]) await expect(picture.getByText(name, { exact: true })).toBeVisible();
  await expect(figure.getByRole("button")).toHaveCount(0);
  expect(await height()).toBeGreaterThan(300);
});

for (const [name, text] of [
  ["one protocol", STORY.replace("compare zab\n", "").replaceAll("raft(leader)", "leader")],
  ["several protocols", STORY],
])
  test(`the host page can step through a story with ${name}, and time is paused until play()`, async ({
    page,
    show,
  }) => {
    await show(figureWith(text));
    await playUntil(page, caption(page), "Both have a leader again.");
    const at = async () => [await callFigure(page, "frame")].flat()[0].at;
    const start = await at();

    await expect(callFigure(page, "proceed", 0)).rejects.toThrow("there is no question here");
    await callFigure(page, "proceed");
    await expect(caption(page)).toHaveText("Who leads?");
    await expect(callFigure(page, "proceed", 2)).rejects.toThrow("expected an answer from 0 to 1, got 2");
    await expect(caption(page)).toHaveText("Who leads?");
    await callFigure(page, "proceed", 0);
    await playFor(page, 1_000);
    expect(await at()).toBe(start);

    await callFigure(page, "play");
    await playUntil(page, page.getByText("✓ You were right."));

    await callFigure(page, "seekLine", LINES.firstCaption);
    expect(await at()).toBe(start);
    await callFigure(page, "seekLine", LINES.lastRun);
    expect(await at()).toBe(start + 2_000_000);
  });

test("it shows a story that names no protocol", async ({ page, show }) => {
  await show(
    figureWith(
      'compare zab\nuntil leader within 3s\ncaption "Led."\nstop\ncrash leader\nrun 2s\ncaption "Again."',
    ),
  );
  await expect(caption(page)).toContainText("Led.");
  const sides = await callFigure(page, "frame");
  expect(sides.flatMap(({ nodes }) => nodes.filter(({ up }) => !up))).toEqual([]);
  await expect(page.locator("playground-lanes")).not.toContainText("no majority");

  await callFigure(page, "goToStep", 2);
  await expect(caption(page)).toContainText("Again.");
});

test("without a story, it shows the headline once the repeats have finished", async ({ page, show }) => {
  await show(figureWith("compare zab\nuntil leader within 3s\ncrash leader\nrun 2s"));
  await expect(caption(page)).toContainText(
    "ZAB waits for a closed connection. That holds in 20 of 20 seeds.",
  );
});

test("its logs come with their clients, and its time bar uses the servers' names", async ({ page, show }) => {
  const story = `compare zab
names east west north
until leader within 3s
cut east -> west
submit c1 set x=1
run 2s
caption "Both have written index 1."
stop
run 1s
caption "That was all."`;
  await show(figureWith(story, 'height="560"'));
  await expect(page.getByRole("list", { name: "Clients" })).toHaveText([/c1 x=1/, /c1 x=1/]);
  await expect(page.locator("playground-lane-track")).toContainText("cut east → west");
});
