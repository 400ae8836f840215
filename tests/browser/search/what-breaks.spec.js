import { violations } from "../support/axe.js";
import {
  bar,
  caption,
  goOn,
  halt,
  inspect,
  open,
  playToOffer,
  proceed,
  violatedInvariants,
} from "../support/cluster.js";
import { playToStop, playUntil } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const pictures = (page) => page.locator("playground-pictures").getByRole("listitem");
const press = (page, name) => bar(page).getByRole("button", { name, exact: true }).click();

/** Switches a rule off and returns to the Rules tab. */
async function switchOff(page, words) {
  await open(page);
  await inspect(page, "Rules");
  await page.getByRole("textbox", { name: "Find a rule" }).fill(words);
  await page.getByRole("switch", { name: new RegExp(words) }).click();
  await inspect(page, "Rules");
  await expect(page.getByRole("tabpanel").getByRole("button", { name: "Show what breaks" })).toBeVisible();
  await halt(page);
}

const ask = (page, name) => page.getByRole("tabpanel").getByRole("button", { name }).click();

test("a counterexample is summarised in pictures, plays, and is safe with the rule on", async ({ page }) => {
  await switchOff(page, "when the follower acknowledges it");
  await ask(page, "Show what breaks");
  await playToOffer(page, "Watch it happen");
  await expect(caption(page)).toContainText(/ was told .* saved\./);
  await expect(
    page.getByText(/ moves, shrunk from \d+\. Found in [\d.]+ s, after [\d,]+ runs/),
  ).toBeVisible();
  await expect(pictures(page)).toHaveCount(3);
  expect(await violations(page)).toEqual([]);

  await proceed(page);
  await playToStop(page);
  expect(await violatedInvariants(page)).toContain("Leader Completeness");
  await expect(caption(page), "the stage shows the same run").toContainText(/ was told .* saved\./);
  await expect(bar(page).getByRole("button", { name: "When was it too late?" })).toBeVisible();

  await press(page, "Show the summary");
  await press(page, "Replay with the rule");
  await playToStop(page);
  await expect(caption(page)).toContainText("every guarantee is kept");
  await press(page, "Show the summary");
  await press(page, "Back");
  await expect(pictures(page)).toHaveCount(0);
  await expect(caption(page), "back in the story").toContainText("Make them lose it.");
});

test("a user can violate an invariant and compare move counts with the computer", async ({ page }) => {
  await switchOff(page, "votes only once per term");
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
  await expect(caption(page)).toContainText("n3 voted twice in term 1.");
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
  await switchOff(page, "acknowledgements from an older term");
  await ask(page, "Show what breaks");
  await expect(caption(page)).toContainText(
    /[1-9][\d,]* of 20,000 runs tried · [1-9].*Web workers aren't available here/,
  );
  await press(page, "Cancel");
  await expect(caption(page)).not.toContainText("runs tried");
});
