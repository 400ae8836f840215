import { expect, test } from "vitest";
import { load, play, shipped } from "../../../tests/unit/workshop/harness.js";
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
])("a correct election is recognised and not accused with %s", async (_, source, role, term) => {
  const interpreter = await load(source, "elect");
  expect(interpreter.variables()).toMatchObject({ role, term, problems: [] });
  const script = "until leader within 2s\ncrash leader\nuntil leader within 2s";
  const { nodes, checks } = play(script).frame();
  expect([nodes.filter(({ kind }) => kind === "leading").length, checks.broken]).toEqual([1, []]);
});

test.each([
  ["Can't find the term. Keep it", withTerm("t")],
  ["`term` stays the same when a new leader is elected", `let term = 0;\n${withTerm("t")}`],
  [
    "whether the term is `epoch` or `term`",
    `let epoch = 0;\n${ELECT.replace("term += 1;", "$& epoch += 2;")}`,
  ],
  ["`role` is 1, which isn't the name of a role", withValues((role) => 1 + "fcl".indexOf(role[0]))],
  [
    "Can't find the server's role. Keep it",
    withValues((role) => "fcl".indexOf(role[0])).replace(/\brole\b/g, "r"),
  ],
  [
    "`role` is never assigned",
    `let role = "follower";\n${withValues((role) => "fcl".indexOf(role[0])).replace(/\brole\b/g, "r")}`,
  ],
])("a variable in doubt is reported instead of a violation: %s", async (words, source) => {
  const interpreter = await load(source, "elect");
  expect(interpreter.variables().problems).toMatchObject([{ message: expect.stringContaining(words) }]);
  const { checks } = play("run 1s").frame();
  expect(checks.promises.map(({ key }) => key)).toEqual(["no-errors"]);
});

test.each(EXAMPLES)("the role and the term of the $key example are found", async ({ source }) => {
  expect((await load(source)).variables()).toMatchObject({ role: "role", problems: [] });
});
