// After an invariant violation, the page extends the run until a client is affected. These tests check that
// against the real engine.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findAftermath } from "../../../www/playground/search/aftermath.js";
import { open, root, scenarios } from "../engines.js";

const read = (name) => readFileSync(new URL(`tests/counterexamples/${name}.scenario`, root), "utf8");

/** Returns an engine with the page's interface, positioned at the end of a scenario. */
async function atTheEndOf(text) {
  let run = await open(text);
  while (!run.frame().scriptDone) if (!run.nextMoment(false)) run.proceed();
  const ask = async (method, ...args) => run[method](...args);
  return {
    do: ask,
    all: (calls) => Promise.all(calls.map(([method, args = []]) => ask(method, ...args))),
    open: async (source) => {
      run = await open(source.text);
    },
  };
}

test.each([
  ["raft/two-votes-in-one-term-elect-two-leaders", /^c1 asks n\d to set x to 7\./],
  ["raft/half-of-the-servers-commit-what-the-other-half-overwrites", /^$/],
  ["raft/a-deposed-leader-overwrites-what-is-committed", /^n\d is cut off from /],
  ["zab/two-halves-of-a-cluster-pick-the-same-epoch", /^c1 asks n\d to set x to 7\./],
])("after %s, a client gets a wrong response and the run can be replayed", async (name, text) => {
  // A ZAB server refuses a client that has seen a later zxid, so it takes two clients to write to both leaders.
  const engine = await atTheEndOf(read(name).replace("protocol zab\n", "protocol zab\nclients 2\n"));
  const broken = await engine.do("frame");
  expect(broken.harm.reachesClient).toBe(false);
  const found = await findAftermath(engine, broken);
  expect(found.impact.clients).toMatch(/ was told /);
  expect(found.text).toMatch(text);
  const again = await open(await engine.do("text"));
  again.seek(found.frame.position);
  const { harm, clients } = found.impact;
  expect(again.frame().harm).toMatchObject({ harm, clients });
});

test("if no client is affected, the attempts leave the run unchanged", async () => {
  const engine = await atTheEndOf(read("raft/a-new-leader-that-knows-less-takes-a-commit-back"));
  const [text, broken] = [await engine.do("text"), await engine.do("frame")];
  expect(await findAftermath(engine, broken)).toBe(null);
  expect(await engine.do("text")).toBe(text);
  expect(await engine.do("frame")).toEqual(broken);
});

test("with every rule on, no client is affected", async () => {
  const hasAllRules = ({ text }) => !/^(without|beside|option reads (local|lease))\b/m.test(text);
  const runs = [
    "www/content/starts",
    "www/lessons/a-growing-log",
    "www/lessons/one-log-for-all",
    "www/lessons/zab",
  ].flatMap(scenarios);
  let seen = 0;
  for (const { path, text } of runs.filter(hasAllRules)) {
    const engine = await atTheEndOf(text);
    const frame = await engine.do("frame");
    expect(frame.harm ?? (await findAftermath(engine, frame)), path).toBe(null);
    seen += 1;
  }
  expect(seen).toBeGreaterThan(12);
});
