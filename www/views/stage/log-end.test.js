import { expect, test } from "vitest";
import { entryOnRing } from "./log-end.js";

const NO_OP = { chip: "no-op", kind: "noop", plain: true };
const READ = { chip: "get x", kind: "get" };
const write = (chip, more) => ({ chip, kind: "set", ...more });

/** Returns what each server shows on the ring. */
function shown(logs, harm) {
  const nodes = logs.map((log) => ({ cells: log.map((cell, n) => ({ ...cell, index: n + 1 })) }));
  return nodes.map((node) => entryOnRing(node, { nodes, harm })?.chip);
}

test("a server shows its last write, or else its last entry, but never a read", () => {
  const logs = [[write("x=1"), write("x=2"), NO_OP, READ], [NO_OP, READ], [READ], []];
  expect(shown(logs)).toEqual(["x=2", "no-op", undefined, undefined]);
});

test("after a violation, the servers show their entries at the first index where they conflict over a write", () => {
  const logs = [
    [write("x=1"), write("x=2"), write("x=4")],
    [write("x=1"), write("x=3", { conflicts: true }), write("x=5", { conflicts: true })],
    [write("x=1")],
  ];
  expect(shown(logs, {})).toEqual(["x=2", "x=3", "x=1"]);
  expect(shown(logs), "conflicts alone are normal").toEqual(["x=4", "x=5", "x=1"]);
  expect(shown([[NO_OP], [{ ...NO_OP, conflicts: true }, write("x=7")]], {})).toEqual(["no-op", "x=7"]);
});
