import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { leadersOf } from "../leaders.js";
import { runOfBranches } from "./open.js";

test("two branches open at the moment that their summary describes", () => {
  const start = "consensus 1\nprotocol raft\nrun 10ms\n";
  const branches = [start, `${start}crash n1\ncrash n2\n`].map((text) => ({ name: "", text }));
  const { caption, sides } = runOfBranches(Run, branches, { time: 0, steps: 0 }).frame();
  const [inA, inB] = sides.map((side) => leadersOf(side)[0]?.name ?? "no leader");
  expect(caption.text).toBe(`${inA} is the leader in A, but there's ${inB} in B.`);
});

test("branches that never differ are only compared a little past what the user has seen", () => {
  const branches = ["", "option max-entries-per-append 7\n"].map((option) => ({
    name: "",
    text: `consensus 1\nprotocol raft\n${option}`,
  }));
  const { comparison } = runOfBranches(Run, branches, { time: 1_000_000, steps: 20 }).info();
  expect(comparison.until).toBe(3_000_000);
});
