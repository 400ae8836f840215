import { STALE_LEADER, TRUNCATED } from "../../../www/engine/testing/stale-leader.js";
import { violations, violationsInBothThemes } from "../support/axe.js";
import { clippedTexts } from "../support/clipped-text.js";
import { halt, open } from "../support/cluster.js";
import { settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

test.use({ isFirstVisit: true });

const card = (page) => page.getByRole("article", { name: "This step" });

/** The sizes of a small laptop and of a phone. */
const SCREENS = [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
];
/** More steps than five servers take to elect a leader, or to commit a command. */
const MAX_STEPS = 20;

/** Steps until the card has some text, and checks that every card on the way can be read in full. */
async function stepUntil(page, text) {
  for (let steps = 0; steps < MAX_STEPS; steps += 1) {
    await page.getByRole("button", { name: "Step", exact: true }).click();
    await settled(page);
    expect(await clippedTexts(page)).toEqual([]);
    if (await card(page).filter({ hasText: text }).isVisible()) return;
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
    await page.evaluate(() => document.querySelector("consensus-app").player.seek(0));
    await stepUntil(page, "Candidate → Leader");
    await page.evaluate(() =>
      document.querySelector("consensus-app").player.move((cursor) => cursor.runTo(1_000_000)),
    );
    await page.keyboard.press("s");
    await stepUntil(page, "commitIndex 1 → 2");
    expect(await violations(page)).toEqual([]);
  });

test("on a phone, the Step tab shows its checks without scrolling, and only hides the ring on request", async ({
  page,
}) => {
  await page.setViewportSize(SCREENS[1]);
  await open(page, "?play=free");
  await halt(page);
  await page.evaluate(() => document.querySelector("consensus-app").player.seek(0));

  await page.getByRole("tab", { name: "Events" }).click();
  await page.getByRole("button", { name: "Step", exact: true }).click();
  await settled(page);
  await expect(page.locator("playground-stage")).toBeVisible();

  await page.getByRole("tab", { name: "Step" }).click();
  for (const text of ["receives RequestVote", "receives AppendEntries"]) {
    await stepUntil(page, text);
    await expect(card(page).locator(".checks")).toBeInViewport({ ratio: 1 });
  }
});

test("a truncation's card has a cell for each change, and draws entries as the log grid does", async ({
  page,
}) => {
  await page.setViewportSize(SCREENS[0]);
  await open(page, `#text=${encodeURIComponent(STALE_LEADER)}`);
  await halt(page);
  await page.evaluate(
    (at) => document.querySelector("consensus-app").player.move((cursor) => cursor.runTo(at)),
    TRUNCATED - 10_000,
  );
  await stepUntil(page, "log[3]");

  await expect(card(page).locator(".change")).toHaveText([
    "log[3] t1 x=2 → t2 no-op",
    "log[4] none → t2 x=3",
    "commitIndex 2 → 4",
    "lastApplied 2 → 4",
    "state[x] 1 → 3",
  ]);
  await expect(card(page).locator(".change .entry")).toContainClass(["discarded", "committed", "committed"]);
  await expect(card(page).locator(".fields .entries")).toHaveText("3 t2 no-op 4 t2 x=3");
  await expect(card(page).locator(".checks header")).toHaveText("Checked Raft Fig. 2, AppendEntries");
  await expect(card(page)).toContainText("† An addition to");
  expect(await violationsInBothThemes(page, card(page))).toEqual([]);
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
