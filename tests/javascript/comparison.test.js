import { expect, test } from "vitest";
import { loadEngine } from "../../scripts/build/engine.mjs";
import { toWatchedTime } from "../../www/content/comparisons.js";

const { Beside, Run } = await loadEngine();

test.each([
  ["raft", "multi-paxos", 790_000],
  ["multi-paxos", "zab", 0],
  ["paxos", "raft", 1_200_000],
])("a %s run without actions is compared with %s for as long as it was watched", (own, other, at) => {
  const run = Run.fromText(`consensus 1\nprotocol ${own}\nservers 5\n`);
  run.run(at);
  const session = Beside.fromText(
    Beside.lay(Run.edited(run.toText(), [toWatchedTime(at, run.info().protocol.findsLeader)]).text, [other]),
  );
  const { until } = session.comparison();
  expect(until).toBeGreaterThanOrEqual(at);
  const leads = (side) => session.frame(side, until).nodes.some(({ kind }) => kind === "leading");
  expect(own === "paxos" || (leads(0) && leads(1))).toBe(true);
});
