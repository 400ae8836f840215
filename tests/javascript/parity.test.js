// Checks what the WebAssembly bindings add to the engine. cross-platform.test.js replays the native recordings.

import { expect, test } from "vitest";
import { open, played, scenarios, toScriptEnd } from "./engines.js";

test("a link made in WebAssembly opens the same run", async () => {
  const [{ text }] = scenarios("www/content/starts");
  const run = await open(text);
  const there = run.constructor.fromLink(run.toLink(false));
  expect(there.differs()).toBeUndefined();
  expect(there.toText()).toBe(run.toText());
  const events = toScriptEnd(run);
  expect(played(there, events)).toEqual(played(run, events));
});

test("invalid input throws an Error that explains the problem", async () => {
  await expect(open("consensus 1\nprotocol raft\ncrash n9\n")).rejects.toThrow(
    new Error("line 3, column 7: there is no n9: this cluster has 3 servers; expected n1 to n3"),
  );
  const run = await open("consensus 1\nprotocol raft\n");
  expect(() => run.act("restart n1")).toThrow(new Error("restart n1: n1 is not down; crash n1 first"));
  expect(() => run.constructor.fromLink("zzz")).toThrow(/^this link was truncated or edited/);
});

test("the explanation is about the same event as the caption", async () => {
  const run = await open("consensus 1\nprotocol raft\nuntil leader within 2s\nsubmit c1 set x=1\nrun 1s\n");
  for (const { position } of run.moments(0, toScriptEnd(run))) {
    run.seek(position);
    const { caption } = run.frame();
    const explanation = run.explain(caption.position);
    expect(explanation).toMatchObject({ position: caption.position, at: caption.at });
    if (caption.rule) expect(explanation.sentences.map(({ rule }) => rule.key)).toContain(caption.rule.key);
  }
});
