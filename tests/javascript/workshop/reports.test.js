// What the page says about a correct program and about a beginner's mistake, and where a failure's link opens.

import { expect, test } from "vitest";
import { reviewFailure } from "../../../www/workshop/program/failure.js";
import { load, Program, play, Run, shipped } from "./harness.js";
import { MULTI_PAXOS } from "./multi-paxos.js";
import { plant } from "./planted-bugs.js";

const ELECT = shipped("stages/elect");
const REPLICATE = shipped("stages/replicate");

/** Slower heartbeats make the ten seconds of a stall quicker to play. */
const SLOW = ['"heartbeat", 100', '"heartbeat", 250'];
const HEADER = "consensus 1\nprotocol program\nclient-retries 255\n";

/** Returns the stall that a script ends in, with its warnings and the event at which its link opens. */
async function stallOf(source, stage, script) {
  const interpreter = await load(source, stage);
  const notesOf = (run) => run.calls().map(interpreter.explain);
  const text = `${HEADER}${script}\nrun 12s\n`;
  const { run: link, warnings } = reviewFailure({ Program, Run }, { text, invariant: "progress" }, notesOf);
  const run = Run.fromLink(link);
  const [{ event }] = notesOf(run);
  run.run(13_000_000);
  const [violation] = run.frame().checks.broken;
  run.free();
  return { words: violation.text, opensAt: event.kind ?? event.name ?? event.type, warnings };
}

test.each([
  ["received, but never applied", ["  log.push({ term, command });\n", ""], "request"],
  ["logged, but never copied", ["log.slice(prevIndex + 1)", "[]"], "request"],
  ["copied to a majority, but never applied", ["      commitUpTo(index);\n", ""], "AppendEntries"],
  ["committed, but never applied", ["lastApplied < commitIndex", "false"], "AppendEntriesReply"],
  ["applied, but never answered", ["reply(command, result)", "result"], "AppendEntriesReply"],
  [
    "only ever redirected",
    ['if (role !== "leader") return redirect(command, leader)', "return redirect(command, null)"],
    "request",
  ],
])("a stall report says that the command was %s, and opens at that event", async (words, edit, opensAt) => {
  const stall = await stallOf(plant(REPLICATE, [edit, SLOW]), "replicate", "run 1s\nsubmit c1 set x=a");
  expect(stall).toMatchObject({ words: expect.stringContaining(words), opensAt });
});

test("copies at different indexes aren't a majority", async () => {
  const source = `let log = [];
    onRequest((command) => { if (log.length === 0) broadcast("Copy", log[0] = command); });
    on("Copy", (command) => { log[servers.indexOf(me) + 1] = command; });`;
  const { words } = await stallOf(source, "replicate", "submit c1 -> n1 set x=a");
  expect(words).toContain("logged, but never copied to a majority");
});

test("a stall report names a server that has no timer running", async () => {
  const source =
    'onTimer("t", () => setTimer("t", 600)); if (me !== "n2") setTimer("t", 600); onRequest(() => {});';
  const { words } = await stallOf(source, "replicate", "submit c1 set x=a");
  expect(words).toMatch(/answered\. n2 has no timer running$/);
});

test("a stall report names a message that is refused again and again", async () => {
  const source = plant(REPLICATE, [SLOW, ["!== m.prevTerm)", "!== m.prevTerm || m.entries.length > 0)"]]);
  const { words } = await stallOf(source, "replicate", "run 1s\nsubmit c1 set x=a");
  expect(words).toMatch(/\. n\d refused n\d's AppendEntries \d\d times in a row$/);
});

test("a stall report says that no server voted, and opens at the first election", async () => {
  const stall = await stallOf(plant(ELECT, [["&& isFree", "&& false"]]), "elect", "");
  expect(stall).toMatchObject({ words: expect.stringContaining("no server voted"), opensAt: "election" });
});

test.each([
  ["read", [["!m.granted", "!m.voteGranted"]]],
  [
    "destructured",
    [
      ["!m.granted", "!voteGranted"],
      ["  // A late reply", "  const { voteGranted } = m;\n  // A late reply"],
    ],
  ],
  [
    "a destructured parameter",
    [
      ["!m.granted", "!voteGranted"],
      ['on("RequestVoteReply", (m, from)', 'on("RequestVoteReply", ({ voteGranted, ...m }, from)'],
    ],
  ],
])("a stall report opens at the vote whose misspelt field is %s, and names the field", async (_, edits) => {
  const { words, opensAt, warnings } = await stallOf(plant(ELECT, edits), "elect", "");
  expect([words, opensAt]).toEqual([expect.stringContaining("a majority voted for"), "RequestVoteReply"]);
  expect(warnings.map(({ message }) => message)).toEqual([
    "This RequestVoteReply message has no field `voteGranted`. It has `term`, `granted`.",
  ]);
});

test("a skipped index is reported as skipped, and an empty entry as a no-op", async () => {
  const wordsOf = async (onOthers) => {
    await load(`on("Do", () => { ${onOthers} }); onRequest((c) => { apply(1, c); broadcast("Do"); });`);
    return play("submit c1 -> n1 set x=1\nrun 100ms").frame().checks.broken[0].text;
  };
  expect(await wordsOf("apply(2, null)")).toMatch(/^n\d skipped index 1, but n1 applied set x=1 there/);
  expect(await wordsOf("apply(1, null)")).toMatch(/^n\d applied no-op at index 1/);
});

/** Returns the rows of a run's feed, newest first. */
const rowsOf = (run) =>
  run.feed(0, 100).events.map(({ sentence }) => sentence.map(({ text }) => text).join(""));

const WRITE = "until leader within 3s\nrun 100ms\nsubmit c1 -> leader set x=1\nrun 300ms";

test.each(["replicate", "crashes"])(
  "a commit counts the logs that hold the entry at stage %s",
  async (stage) => {
    await load(shipped(`stages/${stage}`), stage);
    expect(rowsOf(play(WRITE))[0]).toBe("n2 committed x=1 at index 1, with copies in 3 of 3 logs.");

    const afterCrash = play(WRITE.replace("submit", "crash n3\nsubmit"));
    expect(rowsOf(afterCrash)[0]).toBe("n2 committed x=1 at index 1, with copies in 2 of 3 logs.");
  },
);

test("a correct Multi-Paxos isn't said to vote, or to drop a value that it proposes again", async () => {
  expect((await load(MULTI_PAXOS)).variables()).toMatchObject({ vote: null, missing: [] });

  const run = play(`${WRITE}\npartition leader\nrun 1s\nheal\nrun 500ms`);
  const rows = rowsOf(run);
  expect(rows.filter((row) => row.includes("became the leader"))).toHaveLength(2);
  expect([run.hints(), rows.filter((row) => row.includes("dropping"))]).toEqual([[], []]);
});

test.each([
  [
    "a reply that nobody wrote",
    'let n = 0; onRequest((c) => { apply(++n, c); reply(c, "ok"); });',
    "submit c1 -> n1 set x=1\nrun 100ms\nsubmit c1 -> n1 get x",
    "linearizability",
  ],
  [
    "a disagreement that comes before a more serious violation",
    "let n = 0; onRequest((c) => reply(c, apply(++n, c)));",
    "submit c1 -> n1 set x=1\nrun 100ms\nsubmit c1 -> n2 set x=2\nrun 100ms\nsubmit c1 -> n1 get x",
    "state-machine-safety",
  ],
])("%s is explained by the checker's sentence about the first violation", async (_, source, script, key) => {
  await load(source);
  const run = play(`${script}\nrun 100ms`);
  const { checks, harm } = run.frame();

  const [first] = checks.broken;
  expect(first.key).toBe(key);
  expect(harm).toMatchObject({ harm: `${first.text}.`, promise: first.name, how: "", clients: "" });
  expect(run.why("violation").steps.at(-1).text).toBe(harm.harm);
});
