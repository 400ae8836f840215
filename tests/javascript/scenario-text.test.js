// The scenario text that Share gives, tried on the real engine.

import { expect, test } from "vitest";
import { DirectEngine } from "../../www/engine/direct.js";
import { expectingViolation } from "../../www/playground/share/scenario-text.js";
import { Draft } from "../../www/playground/share/story/draft.js";
import { Author, Run } from "./engines.js";

const engine = new DirectEngine(Run);

/** Returns the text of a run whose script ends by sending a read to a stale leader. */
function staleRead({ header = "", after = "" } = {}) {
  const text = `consensus 1\nprotocol raft\nclients 2\noption reads local\n${header}
    fire n2 election\nrun 200ms\nsubmit c1 x=1\nrun 300ms\npartition n2 c2 | n1 n3 c1\nrun 2s
    submit c1 -> leader x=2\nrun 300ms\nsubmit c2 -> n2 get x\n${after}`;
  return Run.fromText(text).toText();
}

const problemsOf = (text) => Author.verify(text).remarks.filter(({ kind }) => kind !== "hint");

test("the text of a run with a violation passes verify", async () => {
  const moment = staleRead({ after: "run 1s" });
  const run = Run.fromText(moment);
  run.seekTime(5_000_000);
  const story = await (await Draft.propose(engine, moment, run.frame())).text(engine);

  for (const text of [moment, story, staleRead({ header: "open at 9s" })]) {
    expect(problemsOf(text)).not.toEqual([]);
    expect(problemsOf(await expectingViolation(engine, text))).toEqual([]);
  }
  expect(await expectingViolation(engine, story)).toMatch(/\nexpect violation [\w-]+\nstop\n$/);
});

test("a text that ends before its violation, or already expects one, stays as it is", async () => {
  for (const text of [staleRead(), staleRead({ after: "run 1s\nexpect violation linearizability" })])
    expect(await expectingViolation(engine, text)).toBe(text);
});
