import { expect, test } from "vitest";
import { Run } from "./engines.js";

test("a client's menu offers a write that a goal looks for in a log, whatever it contains", () => {
  const goal = 'goal "Store it." until n1.log[2] == "set price=$5, or so" within 2 moves';
  const run = Run.fromText(`consensus 1\nprotocol raft\nuntil leader within 2s\nrun 200ms\n${goal}`);
  run.run(5_000_000);

  const [write, ...others] = run.actions("c1");
  expect(write.label).toBe("Write price=$5, or so");
  expect(new Set(others.flatMap(({ recipient }) => recipient ?? [])).size).toBe(3);

  run.act(write.line);
  run.run(run.frame().at + 500_000);
  expect(run.frame().attempt.reached).toBe(true);
  expect(run.actions("c1")[0].label).not.toBe(write.label);
});
