import { caption, open, proceed, storyButton, useTool } from "../support/cluster.js";
import { playUntil, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const LESSON = "#a-majority-is-not-enough-for-an-entry-of-an-older-term";
const ANSWER = "It was too late here: S1 commits entry 2 by counting copies";

test("“When was it too late?” and its URL go to the last step at which the rule would have saved the run", async ({
  page,
}) => {
  await open(page, `${LESSON}/10`);
  await proceed(page);
  await expect(storyButton(page)).toHaveText("Skip to the damage");
  await playUntil(page, caption(page), "b=2 is lost.");
  await page.getByRole("button", { name: "When was it too late?" }).click();
  await settled(page);
  await expect(caption(page)).toContainText(ANSWER);

  await page.reload();
  await settled(page);
  await expect(caption(page)).toContainText(ANSWER);

  await page.getByRole("slider", { name: /^Playhead/ }).press("ArrowLeft");
  await expect(caption(page)).not.toContainText(ANSWER);
  await expect(page).not.toHaveURL(/\?late/);
});

test("the URL alone restores the answer when the violation comes after the last action", async ({
  page,
  context,
}) => {
  const text = `consensus 1
protocol raft
servers 5
seed 16
option election-timeout-max 1200ms
without up-to-date-log
open at 6s
at 1s partition n1
submit c1 -> n5 set x=1
at 3600ms heal
`;
  await open(page, `#text=${encodeURIComponent(text)}`);
  await useTool(page, "When was it too late?");
  await settled(page);
  const answer = await page
    .getByText(/It was too late here: /)
    .first()
    .textContent();

  const other = await context.newPage();
  const { search, hash } = new URL(page.url());
  await open(other, search + hash);
  await expect(other.getByText(answer.trim()).first()).toBeVisible();
});
