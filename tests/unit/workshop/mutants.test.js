// `npm run verify:full -- mutants` attacks every mutant. These tests keep its lists current, and try a few.

import { expect, test } from "vitest";
import { THREADS } from "../../../www/workshop/cli/threads.js";
import { attackWith } from "../../../www/workshop/program/coordinator.js";
import { load, shipped, violated } from "./harness.js";
import { CORRECT_EXAMPLES, mutantsOf } from "./mutants.js";
import { HARMLESS, MISSED } from "./surviving-mutants.js";

test("a mutant deletes or inverts one condition, or deletes one assignment", () => {
  const mutants = mutantsOf('on("Vote", (m) => { if (m.old || !m.ok) return; if (m.new) votes.push(m); });');
  expect(mutants.map(({ name, source }) => [name, source.slice('on("Vote", (m) => { '.length, -4)])).toEqual([
    ["Vote: invert m.old || !m.ok", "if (!(m.old || !m.ok)) return; if (m.new) votes.push(m);"],
    ["Vote: delete m.old", "if (false || !m.ok) return; if (m.new) votes.push(m);"],
    ["Vote: delete !m.ok", "if (m.old || false) return; if (m.new) votes.push(m);"],
    ["Vote: invert m.new", "if (m.old || !m.ok) return; if (!(m.new)) votes.push(m);"],
    ["Vote: delete m.new", "if (m.old || !m.ok) return; if (true) votes.push(m);"],
    ["Vote: delete votes.push(m)", "if (m.old || !m.ok) return; if (m.new) ;"],
  ]);
});

test.each(Object.keys(CORRECT_EXAMPLES))("each listed survivor of %s is exactly one mutant", (example) => {
  const listed = [...Object.keys(HARMLESS[example]), ...Object.keys(MISSED[example])];
  const names = mutantsOf(shipped(`examples/${example}`)).map(({ name }) => name);
  expect(names.filter((name) => listed.includes(name)).sort()).toEqual(listed.sort());
});

test.each([
  ["paxos", "promise: delete proposal = null"],
  ["viewstamped", "onRequest: delete seq < latest?.seq"],
])("the attack breaks %s after “%s”, which needs a late message", async (example, change) => {
  const { source } = mutantsOf(shipped(`examples/${example}`)).find(({ name }) => name === change);
  const result = await attackWith(THREADS, { source, stage: CORRECT_EXAMPLES[example] });
  expect(result.verdict).toBe("broken");
});

/** n5 asks n1 for the rest of view 0's log. The request arrives once n1 has committed another command in view 1. */
const LATE_GET_STATE = `servers 5
clients 4
hold messages n1->n2
hold messages n1->n3
hold messages n1->n4
hold messages n5->n1
cut n5 <-> n2
cut n5 <-> n3
cut n5 <-> n4
submit c1 -> n1 set x=a
deliver ClientRequest c1->n1
deliver Prepare n1->n5
submit c2 -> n1 set x=b
deliver ClientRequest c2->n1
drop Prepare n1->n5
submit c3 -> n1 set x=c
deliver ClientRequest c3->n1
deliver Prepare n1->n5
hold messages n1->n5
fire n2 viewChange
run 130ms
submit c4 -> n2 set x=d
until n1.applied == 1 within 250ms
deliver GetState n5->n1
deliver NewState n1->n5`;

test("the mutant of Viewstamped Replication that the attack misses is a real bug", async () => {
  const [change] = Object.keys(MISSED.viewstamped);
  await load(mutantsOf(shipped("examples/viewstamped")).find(({ name }) => name === change).source);
  expect(violated(LATE_GET_STATE)).toContain("state-machine-safety");
});

/** A copy of c1's write reaches n1 after c1's read, so the result that n1 has cached belongs to the read. */
const LATE_COPY = `hold messages c1->n1
submit c1 -> n1 set x=a
duplicate ClientRequest c1->n1
duplicate ClientRequest c1->n1
deliver ClientRequest c1->n1
run 300ms
deliver ClientRequest c1->n1
run 300ms
submit c1 -> n1 get x
deliver ClientRequest c1->n1 #2
run 300ms
deliver ClientRequest c1->n1
run 300ms`;

test.each([
  [
    "raft",
    'commitUpTo: invert role === "leader" && seq === sessions[client].seq',
    "fire n1 election\nrun 50ms",
  ],
  ["pbft", "advance: invert seq === last.seq", "servers 4"],
])("the missed mutant of %s answers a late copy with the wrong result", async (example, change, opening) => {
  const original = shipped(`examples/${example}`);
  const script = `client-timeout 5s\n${opening}\n${LATE_COPY}`;
  await load(original);
  expect(violated(script)).toEqual([]);
  await load(mutantsOf(original).find(({ name }) => name === change).source);
  expect(violated(script)).toContain("no-errors");
});
