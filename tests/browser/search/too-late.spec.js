import { caption, goOn, open, proceed } from "../support/cluster.js";
import { playUntil, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const ANSWER = "It was too late here: S1 commits entry 2 by counting copies";

/** Returns the horizontal position of an element's centre. */
async function middleOf(mark) {
  const { x, width } = await mark.boundingBox();
  return x + width / 2;
}

test("the curve shares the timeline's axis, the headline has the answer, and two futures open where they differ", async ({
  page,
}) => {
  await open(page, "#a-majority-is-not-enough-for-an-entry-of-an-older-term/10");
  await proceed(page);
  await expect(goOn(page)).toHaveText("Skip to the damage");
  await playUntil(page, caption(page), "b=2 is lost.");
  await page.getByRole("button", { name: "When was it too late?" }).click();
  await playUntil(page, caption(page), ANSWER);

  const futures = page.locator("playground-futures");
  const compare = futures.getByRole("button", { name: "See two futures" });
  await playUntil(page, compare);
  await expect(futures).toContainText(/See two futures.* random runs? /s);
  await expect(futures.getByRole("button", { name: "Go to the dot" })).toHaveCount(0);
  await expect(futures.locator(".tick")).toHaveText(["100%", "50%", "0%"]);
  const playhead = page.locator("playground-overview .playhead circle");
  const gap = async () => (await middleOf(futures.locator("circle"))) - (await middleOf(playhead));
  await expect.poll(gap).toBeCloseTo(0, 0);

  await settled(page);
  await page.reload();
  await settled(page);
  await expect(caption(page), "the address leads to the same answer").toContainText(ANSWER);
  await expect(page.getByRole("slider", { name: /^Playhead/ })).toHaveAttribute("aria-valuetext", /^event /);
  await compare.click();
  await settled(page);
  await expect(caption(page)).toContainText("S5 is elected without b=2 in A");
  await expect(page.locator("playground-lane-track .clock")).not.toHaveText("0 ms");
  await expect(futures).toHaveCount(0);

  await page.getByRole("button", { name: "Stop comparing" }).click();
  await expect(caption(page), "the run with the rule off is back").toContainText(ANSWER);
  await expect(futures).toBeVisible();
});
