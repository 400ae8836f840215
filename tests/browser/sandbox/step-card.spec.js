import { violations } from "../support/axe.js";
import { clippedTexts } from "../support/clipped-text.js";
import { chooseOption, halt, open } from "../support/cluster.js";
import { settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

test.use({ isFirstVisit: true });

const card = (page) => page.getByRole("article", { name: "This step" });

/** The sizes of a small laptop and of a phone. */
const SCREENS = [
  { width: 1366, height: 650 },
  { width: 390, height: 800 },
];
/** More steps than five servers take to elect a leader, or to commit a command. */
const MAX_STEPS = 20;

/** Steps until the card has some text, and checks that every card on the way can be read in full. */
async function stepUntil(page, text) {
  for (let steps = 0; steps < MAX_STEPS; steps += 1) {
    await page.getByRole("button", { name: "Step", exact: true }).click();
    await settled(page);
    expect(await clippedTexts(page)).toEqual([]);
    if ((await card(page).textContent()).includes(text)) return;
  }
  throw new Error(`No card says “${text}”.`);
}

for (const screen of SCREENS)
  test(`the cards of an election and a commit can be read at ${screen.width}×${screen.height}`, async ({
    page,
  }) => {
    await page.setViewportSize(screen);
    await open(page, "?play=free");
    await halt(page);
    await page.evaluate(() => document.querySelector("consensus-app").player.first());
    await chooseOption(page, "Skip heartbeats");
    await stepUntil(page, "Candidate → Leader");
    await page.evaluate(() => document.querySelector("consensus-app").player.go(["run", [1_000_000]]));
    await page.keyboard.press("s");
    await stepUntil(page, "commitIndex 1 → 2");
    expect(await violations(page)).toEqual([]);
  });

test("manual mode opens on the Messages tab, and explains each event that the user chooses", async ({
  page,
}) => {
  await open(page, "?play=hand");
  await expect(page.getByRole("tabpanel", { name: "Messages" })).toBeVisible();
  await page.getByRole("button", { name: "Fire n1's election timer" }).click();
  await expect(card(page)).toContainText("role Follower → Candidate");
  await page
    .getByRole("button", { name: /^Deliver RequestVote/ })
    .first()
    .click();
  await expect(card(page)).toContainText("votedFor none → n1");
});
