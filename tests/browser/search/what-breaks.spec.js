import {
  bar,
  caption,
  halt,
  open,
  openSandbox,
  openSandboxTab,
  playAndPress,
  ruleLine,
  ruleSwitch,
  stepToOffer,
  violatedInvariants,
} from "../support/cluster.js";
import { playToStop, playUntil } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const press = (page, name) => bar(page).getByRole("button", { name, exact: true }).click();
const pressInTab = (page, name) => page.getByRole("tabpanel").getByRole("button", { name }).click();

async function searchAgain(page) {
  await page.getByRole("button", { name: "Answer", exact: true }).click();
  await page.getByRole("button", { name: "Search for another run" }).click();
}

/** Switches off a rule in the Rules tab. */
async function switchOff(page, rule) {
  await openSandboxTab(page, "Rules");
  await ruleLine(page, rule).click();
  await expect(ruleLine(page, rule)).not.toBeChecked();
  await halt(page);
}

/** Waits for the story that a search has drafted, and plays it through its failure to its restored ending. */
async function expectDraftedStory(page, rules) {
  await playUntil(page, page.getByRole("region", { name: "Question" }), "Raft without");
  await stepToOffer(page, rules.length === 1 ? "Switch the rule on" : "Switch the rules on");
  await expect(ruleSwitch(page, { checked: false })).toHaveCount(rules.length);
  expect(await violatedInvariants(page)).not.toEqual([]);

  await stepToOffer(page, "See the answer");
  await expect(ruleSwitch(page, { checked: true })).toHaveCount(rules.length);
  expect(await violatedInvariants(page)).toEqual([]);
}

test("Search for another run ends in a drafted story", async ({ page }) => {
  await open(page, "#rules/raft/count-after-confirmation");
  await searchAgain(page);
  await expectDraftedStory(page, ["count-after-confirmation"]);
});

test("a search with two rules off ends in a drafted story, which leads back to the user's run", async ({
  page,
}) => {
  const rules = ["one-vote-per-term", "up-to-date-log"];
  await openSandbox(page);
  for (const rule of rules) await switchOff(page, rule);
  await pressInTab(page, "Show what breaks");
  await expectDraftedStory(page, rules);

  await page.getByRole("button", { name: "Back to your run" }).click();
  await expect(page.getByRole("tabpanel")).toContainText("2 rules switched");
});

test("What breaks? in the first story opens the story of the rule that is off", async ({ page }) => {
  await open(page);
  await playAndPress(page, "Crash n1");
  await playToStop(page);
  await openSandboxTab(page, "Rules");
  await ruleLine(page, "votes-are-a-set").click();
  await page.getByRole("button", { name: "Leave the sandbox" }).click();
  await playAndPress(page, /^What breaks\?$/);
  await expect(page).toHaveURL(/#rules\/raft\/votes-are-a-set$/);

  await page.getByRole("button", { name: "Back to your run" }).click();
  await expect(page.getByRole("button", { name: "1 rule off" })).toBeVisible();
});

test("Break it yourself opens the sandbox with the rule off, and Back returns to the answer", async ({
  page,
}) => {
  await open(page, "#rules/raft/up-to-date-log/answer");
  await page.getByRole("button", { name: "Break it yourself" }).click();
  await expect(page.getByRole("tabpanel")).toContainText("1 rule switched");
  await expect(ruleLine(page, "up-to-date-log")).not.toBeChecked();

  await page.goBack();
  await expect(page.getByRole("region", { name: "Answer" })).toBeVisible();
});

test("without workers, the search runs on the main thread and can be cancelled", async ({ page }) => {
  await page.addInitScript(() => {
    globalThis.Worker = class {
      constructor() {
        throw new DOMException("no worker here", "SecurityError");
      }
    };
  });
  // This search runs for a long time without a result.
  await open(page, "#rules/raft/confirmations-of-this-term-only");
  await searchAgain(page);
  await expect(caption(page)).toContainText(
    /[1-9][\d,]* of 20,000 runs tried · [1-9].*Web workers aren't available here/,
  );
  await press(page, "Cancel");
  await expect(caption(page)).not.toContainText("runs tried");
});
