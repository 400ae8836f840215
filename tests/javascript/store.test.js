import { expect, test } from "vitest";
import { Run } from "./engines.js";

test("a frame that can't hold every key keeps the ones that were used last", () => {
  const writes = Array.from({ length: 45 }, (_, n) => `submit c1 set k${100 + n}=1\nrun 200ms\n`);
  const run = Run.fromText(`consensus 1\nprotocol raft\nuntil leader within 2s\n${writes.join("")}`);
  run.seekTime(12_000_000);

  const [{ store, hasMoreKeys }] = run.frame().nodes;
  expect([hasMoreKeys, store.k100, store.k144]).toEqual([true, undefined, "1"]);
});
