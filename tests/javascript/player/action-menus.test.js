import { expect, test } from "vitest";
import { ActionMenus } from "../../../www/views/run/action-menus.js";
import { Run } from "../engines.js";

const run = Run.fromText("consensus 1\nprotocol raft\n");

function contentOf(target, shown = run, more = {}) {
  const all = async (calls) => calls.map(([method, args]) => shown[method](...args));
  return new ActionMenus({ run: { all, frame: shown.frame(), ...more } }).contentOf(target);
}

const menuOf = async (target) => (await contentOf(target)).items;
const stateOf = async (...args) =>
  ((await contentOf(...args)).state ?? []).map(({ label, value }) => `${label} ${value}`).join(", ");
const linesOf = (items) => items.map(({ line, label }) => line ?? label);

test("a server's menu lists common actions first and puts the rest under More", async () => {
  const items = await menuOf("n1");
  expect(linesOf(items)).toEqual(["crash n1", "partition n1", "fire n1 election", "More"]);
  expect(linesOf(items.at(-1).more)).toEqual(expect.arrayContaining(["pause n1", "wipe n1"]));
});

test("other menus keep the engine's order", async () => {
  const lines = linesOf(await menuOf("n1-n2"));
  expect(lines).toContain("cut n1<->n2");
  expect(lines).toEqual(linesOf(run.actions("n1-n2")));
});

/** Returns a run in which n1 has committed a write. */
function afterWrite(protocol, more = "") {
  const election = { raft: "fire n1 election\n", "multi-paxos": "fire n1 election\n" }[protocol] ?? "";
  const written = Run.fromText(
    `consensus 1\nprotocol ${protocol}\n${election}run 1s\nsubmit c1 -> n1 set x=1\nrun 1s\n${more}`,
  );
  written.run(3_000_000);
  return written;
}

test.each([
  ["raft", "current term 1, voted for n1, last log index 2, commit index 2"],
  ["paxos", "promised 1.1, accepted ballot 1.1, accepted value set x=1, chosen set x=1"],
  ["multi-paxos", "promised 1.1, last slot accepted 1, decided up to 1"],
  ["zab", "acceptedEpoch 1, currentEpoch 1, last zxid (1,1), last committed (1,1)"],
])("a server's menu in %s shows “%s”", async (protocol, state) => {
  expect(await stateOf("n1", afterWrite(protocol))).toBe(state);
});

test("a crashed server's menu only shows what is on its disk", async () => {
  const crashed = afterWrite("raft", "crash n1\n");
  expect(await stateOf("n1", crashed)).toBe("current term 1, voted for n1, last log index 2");
});

test("a menu has no state during a question, or if it isn't a server's", async () => {
  const question = 'ask "Is it committed?"\n answer "Yes" if true\n answer "No" if false\n';
  expect(await stateOf("n1", afterWrite("raft", question))).toBe("");
  expect(await stateOf("n1", run, { hideAnswer: () => {} })).toBe("");
  for (const target of ["c1", "n1-n2"]) expect(await stateOf(target)).toBe("");
});
