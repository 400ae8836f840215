import { readFileSync } from "node:fs";
import { bar, breadcrumb, caption, open, violatedInvariants } from "../support/cluster.js";
import { playToStop } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const COUNTEREXAMPLE = "a-vote-for-a-log-that-is-behind-elects-a-leader-without-the-committed-entry.scenario";
const machine = readFileSync(
  new URL(`../../data/counterexamples/raft/${COUNTEREXAMPLE}`, import.meta.url),
  "utf8",
);

const MANUAL_RUN = `consensus 1
title "Break it yourself: Raft without up-to-date-log"
protocol raft
without up-to-date-log

hold timers
hold messages *
goal "Have the cluster break a promise." until violations > 0 within 100 moves
fire n1 election
deliver RequestVote n1->n2
fire n2 election
deliver RequestVoteReply n2->n1
deliver AppendEntries n1->n3
deliver AppendEntriesReply n3->n1
deliver RequestVote n2->n1
deliver RequestVoteReply n1->n2
`;

test("one link holds both the manual run and the computer's, and plays either", async ({ page }) => {
  await open(page, `#text=${encodeURIComponent(`${MANUAL_RUN}\nrival\n${machine}`)}`);
  await expect(caption(page)).toContainText(/The manual run takes 8 moves, and the computer’s takes \d+\./);
  const press = (name) => bar(page).getByRole("button", { name, exact: true }).click();
  await press("Watch the computer’s run");
  await playToStop(page);
  expect(await violatedInvariants(page)).not.toEqual([]);
  await expect(breadcrumb(page)).not.toContainText("Break it yourself");
  await press("Watch the manual run");
  await expect(breadcrumb(page)).toContainText("Break it yourself");
  await playToStop(page);
  expect(await violatedInvariants(page)).not.toEqual([]);
  const link = await page.evaluate(() => document.querySelector("consensus-app").run.do("toLink", false));

  await page.goto("about:blank");
  await open(page, `#${link}`);
  await expect(caption(page)).toContainText(/The manual run takes 8 moves, and the computer’s takes \d+\./);
});
