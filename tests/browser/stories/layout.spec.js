// A story has one picture and one set of controls, on a phone as on a laptop.

import { readFileSync } from "node:fs";
import { clippedTexts } from "../support/clipped-text.js";
import { bar, open } from "../support/cluster.js";
import { playFor, runElement, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const PHONE = { width: 390, height: 664 };
const PARTITION = "#a-leader-in-the-minority-talks-to-itself";
const SHARED = `#text=${encodeURIComponent(
  'consensus 1\ntitle "Our outage"\nprotocol raft\ncaption "It starts."\nstop\nrun 1s\ncaption "It ends."\n',
)}`;

for (const [name, path, size, minHeight] of [
  ["lesson", "", PHONE, 400],
  ["figure", "embed.html", { width: 375, height: 420 }, 250],
])
  test(`on a phone, a ${name}'s question borrows room from the ring and the logs, and gives it back`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await page.goto(`./${path}${PARTITION}/5`);

    const stops = [];
    for (let n = 0; n < 3; n += 1) {
      await settled(page);
      await expect(page.locator("playground-stage")).toBeVisible();
      await expect(page.getByRole("table", { name: "Logs" })).toBeInViewport({ ratio: 0.99 });

      const { x, y, width, height } = await page.locator(".go").boundingBox();
      const picture = await page.locator(".picture").boundingBox();
      stops.push({ height: picture.height, corner: [x + width, y + height].map(Math.round) });
      await page.getByRole("slider", { name: "Steps" }).press("ArrowRight");
    }

    const [before, question, after] = stops;
    expect(before.height).toBeGreaterThanOrEqual(minHeight);
    expect(question.height).toBeLessThan(before.height);
    expect(question.corner).toEqual(before.corner);
    expect(after).toEqual(before);
  });

const EXPERIMENT = new URL(
  "../../../www/playground/sandbox/experiments/raft/5-figure-8.scenario",
  import.meta.url,
);

/** Every kind of story, mostly at a step with a long text. */
const STORIES = {
  lesson: `${PARTITION}/9`,
  question: `${PARTITION}/6`,
  "shared story": SHARED,
  "rule story": "#rules/raft/one-vote-per-term/answer",
  "six rules": "?play=drop",
  game: "#build-raft",
  quiz: "?play=quiz",
  comparison: "#same-failure-three-protocols-the-entry-dies/12",
  experiment: `#text=${encodeURIComponent(readFileSync(EXPERIMENT, "utf8"))}`,
  "question in the sandbox": `?sandbox${PARTITION}/6`,
  "puzzle in the sandbox": "?sandbox#leave-a-hole-in-a-log",
};

/** Each window, with the box of the playback buttons, and its width if the main button is alone. */
const WINDOWS = [
  { size: { width: 1366, height: 650 }, box: { x: 34, y: 594, width: 296, height: 44 }, alone: 196 },
  { size: { width: 1280, height: 800 }, box: { x: 34, y: 744, width: 296, height: 44 }, alone: 196 },
  { size: PHONE, box: { x: 12, y: 613, width: 250, height: 44 }, alone: 179 },
];
const WITHOUT_PLAYBACK = ["six rules", "game", "quiz"];

for (const [name, address] of Object.entries(STORIES))
  test(`${name}: the playback buttons are at the bottom left, and nothing is hidden`, async ({ page }) => {
    await open(page, address);
    const buttons = page.locator(".playback");

    for (const { size, box, alone } of WINDOWS) {
      await page.setViewportSize(size);
      await settled(page);
      const width = WITHOUT_PLAYBACK.includes(name) ? alone : box.width;
      expect(await buttons.boundingBox(), `at ${size.width}`).toEqual({ ...box, width });
      await buttons.locator(".go").click({ trial: true });
      // The breadcrumb ends in an ellipsis on purpose.
      expect(await clippedTexts(page, "header.site"), `at ${size.width}`).toEqual([]);
    }
  });

test("a resting pointer keeps pressing Play, and then Back, from one end of a run to the other", async ({
  page,
}) => {
  const comparison = "#same-failure-three-protocols-the-entry-dies/9";
  const runs = [
    ["?play=free", 3],
    [`${PARTITION}/5`, 4],
    [SHARED, 1],
    [comparison, 3],
  ];
  const boxes = () =>
    page
      .locator(".playback > button")
      .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
  const moment = () =>
    runElement(page).evaluate(({ player: { frame, state } }) =>
      [frame.at, frame.position, frame.line, state].join(),
    );

  for (const size of [WINDOWS[0].size, PHONE])
    for (const [address, presses] of runs) {
      await page.setViewportSize(size);
      await page.goto("about:blank");
      await open(page, address);
      const start = await boxes();
      const [back, , play] = start;

      for (const { x, y } of [play, back])
        for (let n = 0; n < presses; n += 1) {
          const before = await moment();
          await page.mouse.click(x + 20, y + 20);
          await settled(page);
          expect(await boxes(), address).toEqual(start);

          await playFor(page, 20_000);
          expect(await boxes(), address).toEqual(start);
          expect(await moment(), address).not.toBe(before);
        }
    }
});

test("a shared story or moment shows its whole title at every width", async ({ page }) => {
  const title = "Our outage: a partition, two leaders and a lost write, as told in the third lecture";
  const moment = `consensus 1\ntitle "${title}"\nprotocol raft\nopen at 1s\n`;

  for (const text of [moment, `${moment}caption "One."\nstop\n`]) {
    await open(page, `#text=${encodeURIComponent(text)}`);
    for (const size of [PHONE, { width: 1366, height: 650 }, { width: 1440, height: 900 }]) {
      await page.setViewportSize(size);
      const shown = page.getByRole("region", { name: "Title" });
      await expect(shown).toHaveText(title);
      await expect(shown).toBeInViewport({ ratio: 1 });
      expect(await shown.evaluate((row) => row.scrollWidth - row.clientWidth)).toBe(0);
    }
  }
});

test("a shared story's caption goes above a wide picture, unless it's too long for that", async ({
  page,
}) => {
  await page.setViewportSize(WINDOWS[0].size);
  const isAbove = [];
  for (const caption of ["The leader has both writes.", "The leader has both writes. ".repeat(9).trim()]) {
    const text = `consensus 1\nprotocol raft\nrun 1s\nsubmit x=1\nsubmit x=2\nrun 1s\ncaption "${caption}"\nstop\n`;
    await page.goto("about:blank");
    await open(page, `#text=${encodeURIComponent(text)}`);

    const [words, picture] = [
      await bar(page).boundingBox(),
      await page.locator("main .picture").boundingBox(),
    ];
    isAbove.push(picture.x < words.x + words.width);
    expect(await clippedTexts(page, "header.site")).toEqual([]);
  }
  expect(isAbove).toEqual([true, false]);
});
