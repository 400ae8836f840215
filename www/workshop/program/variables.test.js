import { expect, test } from "vitest";
import { load, play, shipped } from "../../../tests/javascript/workshop/harness.js";
import { inClasses, renamed } from "../../../tests/javascript/workshop/restyled.js";
import { EXAMPLES } from "./examples.js";

const ELECT = shipped("stages/elect").replace(/\/\/.*/g, "");

/** Renames the variable, but not the messages' field. */
const withTerm = (name) =>
  ELECT.replace(/\{ term\b/g, "{ field: term")
    .replace(/(?<!\.)\bterm\b/g, name)
    .replaceAll("field:", "term:");
const withRole = (name) => ELECT.replace(/\brole\b/g, name);
const withValues = (spell) => ELECT.replace(/"(follower|candidate|leader)"/g, (_, role) => spell(role));
const withConstants = (declaration, prefix = "") =>
  `${declaration}\n${withValues((role) => prefix + role.toUpperCase())}`;
const NUMBERED = withValues((role) => 1 + "fcl".indexOf(role[0]));
const inObject = (source, name) => source.replace(`let node.${name} =`, `const node = {};\nnode.${name} =`);

test.each([
  ["current_term", withTerm("current_term"), "role", "current_term"],
  ["myTerm", withTerm("myTerm"), "role", "myTerm"],
  ["a field", inObject(withTerm("node.curTerm"), "curTerm"), "role", "node.curTerm"],
  ["myRole", withRole("myRole"), "myRole", "term"],
  ["any name, if its values are roles", withRole("job"), "job", "term"],
  ["the starter's unused term", `let term = 0;\n${withTerm("currentTerm")}`, "role", "currentTerm"],
  ["the starter's unused role", `let role = "follower";\n${withRole("state")}`, "state", "term"],
  ["numbered constants", withConstants("const FOLLOWER = 0, CANDIDATE = 1, LEADER = 2;"), "role", "term"],
  [
    "an enumeration",
    withConstants("const R = { FOLLOWER: 1, CANDIDATE: 2, LEADER: 3 };", "R."),
    "role",
    "term",
  ],
  [
    "static fields",
    withConstants("class R { static FOLLOWER = 1; static CANDIDATE = 2; static LEADER = 3; }", "R."),
    "role",
    "term",
  ],
  [
    "symbols",
    withConstants("const FOLLOWER = Symbol(), CANDIDATE = Symbol(), LEADER = Symbol();"),
    "role",
    "term",
  ],
  ["a term with any name", withTerm("t"), "role", "t"],
  ["a term with any name, and an unused one", `let term = 0;\n${withTerm("t")}`, "role", "t"],
  [
    "a counter that is named like a term",
    `let epoch = 0;\n${ELECT.replace("term += 1;", "$& epoch += 2;")}`,
    "role",
    "term",
  ],
  [
    "a count of heartbeats, which isn't a term",
    `let beats = 0;\n${withTerm("t").replace('on("AppendEntries", (m) => {', "$& beats += 5;")}`,
    "role",
    "t",
  ],
  ["bare numbers", NUMBERED, "role", "term"],
  [
    "bare numbers, and an unused role",
    `let role = "follower";\n${NUMBERED.replace(/\brole\b/g, "r")}`,
    "r",
    "term",
  ],
  ["initials", withValues((role) => `"${role[0].toUpperCase()}"`), "role", "term"],
  [
    "a flag",
    `let isLeader = false;\n${withRole("x")
      .replace(/(?<!let )x = "(\w+)";/g, (set, role) => `${set} isLeader = ${role === "leader"};`)
      .replaceAll('"leader"', "7")}`,
    "isLeader",
    "term",
  ],
  [
    "a copy on the disk",
    `const disk = persistent({ term: 0 });\n${ELECT.replace(/term (\+?= (1|messageTerm));/g, "disk.term = term $1;")}`,
    "role",
    "disk.term",
  ],
])(
  "a correct election's variables are found, and no violation is reported, with %s",
  async (_, source, role, term) => {
    const interpreter = await load(source, "elect");
    expect(interpreter.variables()).toMatchObject({ role, term, problems: [] });
    const script = "until leader within 2s\ncrash leader\nuntil leader within 2s";
    const { nodes, checks } = play(script).frame();
    expect([nodes.filter(({ kind }) => kind === "leading").length, checks.broken]).toEqual([1, []]);
  },
);

const TEXT_TERM = withTerm("t").replace("let t = 0", 'let t = ""').replace("t += 1", 't += "|"');
const NEVER_WINS = NUMBERED.replace("votes.length < majority", "true");

test.each([
  ["Can't find the term. Keep it", TEXT_TERM],
  ["`term` stays the same when a new leader is elected", `let term = 0;\n${TEXT_TERM}`],
  [
    "whether the term is `epoch` or `view`",
    `let epoch = 0, view = 0;\n${TEXT_TERM.replace('"|";', "$& epoch += 2; view += 1;")}`,
  ],
  ["`role` is 1, which isn't the name of a role", NEVER_WINS],
  ["Can't find the server's role. Keep it", NEVER_WINS.replace(/\brole\b/g, "r")],
  ["`role` is never assigned", `let role = "follower";\n${NEVER_WINS.replace(/\brole\b/g, "r")}`],
])("a variable that can't be identified is reported instead of a violation: %s", async (words, source) => {
  const interpreter = await load(source, "elect");
  expect(interpreter.variables().problems).toMatchObject([{ message: expect.stringContaining(words) }]);
  const { checks } = play("run 1s").frame();
  expect(checks.promises.map(({ key }) => key)).toEqual(["no-errors"]);
});

test.each(EXAMPLES)("the role and the term of the $key example are found", async ({ source }) => {
  expect((await load(source)).variables()).toMatchObject({ role: "role", problems: [] });
});

/** Returns what the picture shows of each server after a write and a change of leader. */
async function pictureOf(source, stage) {
  await load(source, stage);
  const run = play("servers 4\nrun 1s\nsubmit c1 set x=1\nrun 1s\ncrash n4\nsubmit c1 set x=2\nrun 1s");
  const shown = run.frame().nodes.map(({ role, note, commit, cells }) => [role, note, commit, cells.length]);
  return { shown, hints: run.hints() };
}

test.each(EXAMPLES)(
  "the $key example looks the same with every identifier renamed",
  async ({ source, stage }) => {
    expect(await pictureOf(renamed(source), stage)).toEqual(await pictureOf(source, stage));
  },
);

const RAFT = shipped("examples/raft");

test("a log is found inside a class, and not mistaken for another list of commands", async () => {
  const source = `const waiting = [], executed = [];\n${inClasses(RAFT)}`
    .replace("  replicate();\n  countCopies", "  waiting.push(command);\n$&")
    .replace("    const { client, seq }", "    waiting.shift();\n    executed.push(command);\n$&");

  expect((await load(source)).variables()).toMatchObject({
    vote: "disk.votedFor",
    log: "disk.log.entries",
    commit: "node.commitIndex",
    missing: [],
  });
  expect(await pictureOf(source, "retries")).toEqual(await pictureOf(RAFT, "retries"));
});

test("a log that can't be found gives a warning, and no hint that depends on it", async () => {
  const source = `${RAFT.replace(/\blog\b/g, "texts")}`
    .replace("term: disk.term, command }", "term: disk.term, text: JSON.stringify(command) }")
    .replace(
      "const { command } = disk.texts[lastApplied]",
      "const command = JSON.parse(disk.texts[lastApplied].text)",
    );

  const { log, missing } = (await load(source)).variables();
  expect([log, missing]).toMatchObject([null, [{ message: expect.stringContaining("Can't find the log") }]]);
  expect((await pictureOf(source, "retries")).hints).toEqual([]);
});
