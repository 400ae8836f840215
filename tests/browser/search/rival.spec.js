import { readFileSync } from "node:fs";
import { menuItem, open, useTool } from "../support/cluster.js";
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

test("a stored link with a rival opens its first run, and offers the second as a branch", async ({
  page,
}) => {
  await open(page, `#text=${encodeURIComponent(`${MANUAL_RUN}\nrival\n${machine}`)}`);
  await useTool(page, "Branches…");
  await menuItem(page, "A vote for a log that is behind").click();

  const text = () => page.evaluate(() => document.querySelector("consensus-app").run.do("toText"));
  await expect.poll(text).not.toContain("Break it yourself");
  expect(await text()).toContain("expect violation leader-completeness");
});
