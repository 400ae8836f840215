// A story has one picture and one set of controls, on a phone as on a laptop.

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

test("on a laptop, every kind of story has its main button and Back in the same places", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });

  const places = [];
  for (const hash of [
    "#rules/raft/one-vote-per-term",
    PARTITION,
    `${PARTITION}/2`,
    `${PARTITION}/9`,
    SHARED,
  ]) {
    await page.goto("about:blank");
    await open(page, hash);
    const back = await bar(page).locator(".back").boundingBox();
    places.push({
      main: await bar(page).locator(".go").boundingBox(),
      back: [back.x, back.y + back.height / 2],
    });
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
