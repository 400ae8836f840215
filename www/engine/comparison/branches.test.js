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
