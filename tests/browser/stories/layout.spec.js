// A story has one picture and one set of controls, on a phone as on a laptop.

import { readFileSync } from "node:fs";
import { clippedTexts } from "../support/clipped-text.js";
import { bar, open } from "../support/cluster.js";
import { settled } from "../support/playback.js";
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

/** Each window, with the main button's box. */
const WINDOWS = [
  { size: { width: 1366, height: 650 }, main: { x: 34, y: 594, width: 195.5, height: 44 } },
  { size: { width: 1280, height: 800 }, main: { x: 34, y: 744, width: 195.5, height: 44 } },
  { size: PHONE, main: { x: 12, y: 613, width: 179, height: 44 } },
];

for (const [name, address] of Object.entries(STORIES))
  test(`${name}: the main button is at the bottom left, and nothing is hidden`, async ({ page }) => {
    await open(page, address);
    const button = page.locator("playground-story .go, .experiment button");

    for (const { size, main } of WINDOWS) {
      await page.setViewportSize(size);
      await settled(page);
      expect(await button.boundingBox(), `at ${size.width}`).toEqual(main);
      await button.click({ trial: true });
      // The breadcrumb ends in an ellipsis on purpose.
      expect(await clippedTexts(page, "header.site"), `at ${size.width}`).toEqual([]);
    }
  });

test("on a laptop, a lesson and a rule's story have Back in the same place", async ({ page }) => {
  await page.setViewportSize(WINDOWS[0].size);

  const places = [];
  for (const hash of ["#rules/raft/one-vote-per-term", PARTITION, `${PARTITION}/9`, SHARED]) {
    await page.goto("about:blank");
    await open(page, hash);
    const { x, y, height } = await bar(page).locator(".back").boundingBox();
    places.push([x, y + height / 2]);
  }
  for (const place of places.slice(1)) expect(place).toEqual(places[0]);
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
