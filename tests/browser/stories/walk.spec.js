// Opens lessons by URL and walks them to the end, pressing only the highlighted button. By default, one
// lesson is walked at each screen size. `CAMPAIGN=full` walks every lesson, dealing them out to the sizes in an
// order that depends on CAMPAIGN_SEED.

import { course } from "../../../scripts/build/course.mjs";
import { expect, test } from "../support/playground.js";
import { walk } from "./walk.js";

const isFull = process.env.CAMPAIGN === "full";
const LESSONS = course().flatMap(({ lessons }) => lessons.map(({ key }) => key));
/** The lessons that are walked by default, one for each size. The last one compares protocols. */
const SAMPLE = [
  "three-servers-agree-on-one-command",
  "a-majority-is-not-enough-for-an-entry-of-an-older-term",
  "a-leader-makes-six-messy-logs-its-own",
  "unknown-is-not-failed",
  "same-failure-three-protocols-the-entry-dies",
];
const SEED = Number(process.env.CAMPAIGN_SEED ?? 0);

const SIZES = [
  { name: "1440 × 900", width: 1440, height: 900, path: "" },
  { name: "1366 × 650", width: 1366, height: 650, path: "" },
  { name: "1024 × 768", width: 1024, height: 768, path: "", key: "ArrowRight" },
  { name: "640 × 420, embedded", width: 640, height: 420, path: "embed.html" },
  { name: "390 × 664", width: 390, height: 664, path: "" },
];

const lessonsForSize = (size) => LESSONS.filter((_, n) => (n + SEED) % SIZES.length === size);
const WALKS = SIZES.map((size, n) => ({ ...size, lessons: isFull ? lessonsForSize(n) : [SAMPLE[n]] }));

for (const { lessons, ...size } of WALKS) {
  test(`at ${size.name}, the highlighted button leads through each lesson and nothing is clipped`, async ({
    page,
  }) => {
    test.setTimeout(lessons.length * test.info().timeout);
    await page.setViewportSize(size);
    const sum = { stops: 0, captions: 0, slowest: 0 };
    const faults = { blind: [], cut: [], moved: [], failed: [], hasty: [], long: [] };
    for (const key of lessons) {
      await page.goto("about:blank");
      await page.goto(`./${size.path}#${key}`);
      const found = await walk(page, { choice: sum.stops % 3, key: size.key });
      if (
        !/^(Next lesson|Go to the question|See all the rules|Back to the course|Watch again|Try it yourself)$/.test(
          found.end,
        )
      )
        found.failed.push(`it ends with “${found.end}”`);
      sum.stops += found.stops;
      sum.captions += found.captions;
      sum.slowest = Math.max(sum.slowest, found.slowest.ms);
      for (const what of Object.keys(faults))
        faults[what].push(...found[what].map((words) => `${key}: ${words}`));
    }
    const { stops, captions, slowest } = sum;
    const { blind, cut, moved, hasty, long } = faults;
    console.log(
      `${size.name}: ${lessons.length} lessons, ${stops} stops; ${blind.length} without a visible button, ${cut.length} clipped, ` +
        `${moved.length} with a moved button; ${captions} captions, ${hasty.length} gone before they could be read, ${long.length} too long; ` +
        `longest wait for text ${(slowest / 1000).toFixed(1)} s`,
    );
    expect(faults).toEqual({ blind: [], cut: [], moved: [], failed: [], hasty: [], long: [] });
  });
}
