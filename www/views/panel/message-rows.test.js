import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { messageRows } from "./message-rows.js";

function manualRun(protocol, lines) {
  const run = Run.fromText(`consensus 1\nprotocol ${protocol}\nhold messages *\nhold timers\n${lines}`);
  while (!run.frame().scriptDone) run.step();
  return run;
}

const notesTo = (run, name) =>
  messageRows(run.frame().messages, false, run.info().protocol.term)
    .filter(({ message }) => message.to === name)
    .map(({ note }) => note);

test("messages of one kind on one link are listed oldest first, each with its term", () => {
  expect(notesTo(manualRun("raft", "fire n1 election"), "n2")).toEqual([""]);
  expect(notesTo(manualRun("raft", "fire n1 election\n".repeat(4)), "n2")).toEqual(
    [1, 2, 3, 4].map((term) => `term ${term}`),
  );
});

test("messages with the same term and details show all their fields", () => {
  const [request] = manualRun("raft", "fire n1 election").frame().messages;
  const messages = ["leaderCommit 1", "leaderCommit 2"].map((says, id) => ({ ...request, id, says }));
  expect(messageRows(messages, false, "term").map(({ note }) => note)).toEqual([
    "leaderCommit 1",
    "leaderCommit 2",
  ]);
});
