// `npm run verify:full -- mutants` attacks every mutant. These tests keep its lists current, and try a few.

import { expect, test } from "vitest";
import { THREADS } from "../../../www/workshop/cli/threads.js";
import { attackWith } from "../../../www/workshop/program/coordinator.js";
import { firstFailure, load, shipped } from "./harness.js";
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

test.each([
  ["raft", 'commitUpTo: invert role === "leader" && seq === sessions[client].seq'],
  ["pbft", "advance: invert seq === last.seq"],
])(
  "the attack breaks %s after “%s”, which needs a request to outlast its client's next command",
  async (example, change) => {
    const { source } = mutantsOf(shipped(`examples/${example}`)).find(({ name }) => name === change);
    await load(source, CORRECT_EXAMPLES[example]);
    expect(firstFailure({ batches: 4 })).not.toBeNull();
  },
);
