import {
  accept,
  bar,
  caption,
  goOn,
  halt,
  inspect,
  line,
  open,
  openFree,
  proceed,
  ruleSwitch,
  stepToOffer,
  violatedInvariants,
} from "../support/cluster.js";
import { playToStop, playUntil } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const press = (page, name) => bar(page).getByRole("button", { name, exact: true }).click();
const ask = (page, name) => page.getByRole("tabpanel").getByRole("button", { name }).click();

async function searchAgain(page) {
  await page.getByRole("button", { name: "Answer", exact: true }).click();
  await page.getByRole("button", { name: "Search for another run" }).click();
}

/** Switches off a rule in the Rules tab. */
async function switchOff(page, rule) {
  await inspect(page, "Rules");
  await line(page, rule).click();
  await expect(line(page, rule)).not.toBeChecked();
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
  await openFree(page);
  for (const rule of rules) await switchOff(page, rule);
  await ask(page, "Show what breaks");
  await expectDraftedStory(page, rules);

  await page.getByRole("button", { name: "Back to your run" }).click();
  await expect(page.getByRole("tabpanel")).toContainText("2 rules switched");
});

test("What breaks? in the first story opens the story of the rule that is off", async ({ page }) => {
  await open(page);
  await accept(page, "Crash n1");
  await playToStop(page);
  await inspect(page, "Rules");
  await line(page, "votes-are-a-set").click();
  await page.getByRole("button", { name: "Leave the sandbox" }).click();
  await accept(page, /^What breaks\?$/);
  await expect(page).toHaveURL(/#rules\/raft\/votes-are-a-set$/);

  await page.getByRole("button", { name: "Back to your run" }).click();
  await expect(page.getByRole("button", { name: "1 rule off" })).toBeVisible();
});

test("a user can violate an invariant and compare move counts with the computer", async ({ page }) => {
  await open(page);
  await switchOff(page, "one-vote-per-term");
  await ask(page, "Break it yourself");
  await expect(caption(page)).toContainText("Make the cluster break a guarantee.");
  const lines = [
    "fire n1 election",
    "fire n2 election",
    "deliver RequestVote n1->n3",
    "deliver RequestVote n2->n3",
  ];
  for (const line of lines)
    await page.evaluate((text) => document.querySelector("consensus-app").act(["act", [text]]), line);
  await expect(caption(page)).toContainText("n3 has voted twice in term 1.");
  await playUntil(page, caption(page), /You did it in 4 moves, and the computer took \d+\./);
  await press(page, "Share both runs");
  const share = page.getByRole("dialog", { name: "Share", exact: true });
  await share.getByRole("button", { name: "More" }).click();
  await expect(share.getByLabel("Scenario text")).toHaveValue(
    /deliver RequestVote n2->n3\n\nrival\nconsensus 1/,
  );
  await share.getByRole("button", { name: "Close" }).click();
  await expect(goOn(page)).toHaveText("Watch the computer’s run");
  await proceed(page);
  await playToStop(page);
  expect(await violatedInvariants(page)).not.toEqual([]);
  await expect(goOn(page)).toHaveText("Back to the story");
  await proceed(page);
  await expect(page.getByTitle(/^Off: /)).toHaveCount(0);
  await expect(goOn(page), "the first screen, as it was left").toHaveText("Crash n1");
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
