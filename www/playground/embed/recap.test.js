import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { recapOf } from "./recap.js";

test.each([
  ["raft", "leader", ["AppendEntries", "AppendEntries", "AppendEntriesReply"]],
  ["raft\noption reads read-index", "leader", ["still leader?", "still leader?", "yes"]],
  ["raft\noption reads lease", "leader", ["under lease"]],
  ["zab\noption sync-before-read on", "follower.1", ["SYNC", "SYNC"]],
])("a figure rests on the messages that made a read safe in %j", async (protocol, server, labels) => {
  const run = Run.fromText(`consensus 1\nprotocol ${protocol}\nservers 3\n`);
  run.run(1_500_000);
  run.submit("c1", server, "get x");
  const { position } = run.frame();
  run.run(1_900_000);

  const engine = { all: async (calls) => calls.map(([name, args]) => run[name](...args)) };
  const recap = await recapOf(engine, run.frame(), position);
  expect(recap.map(({ forRead, kind }) => forRead ?? kind).sort()).toEqual(labels);
});
