import { expect, test } from "vitest";
import { isEqual } from "./equal.js";

const frame = () => ({ at: 3, nodes: [{ name: "n1", cells: [{ index: 1, acks: [1, 2] }], note: null }] });

test("equal data compares equal regardless of object identity", () => {
  expect(isEqual(frame(), frame())).toBe(true);
  expect(isEqual([], [])).toBe(true);
  expect(isEqual({ a: 1, b: undefined }, { a: 1 })).toBe(true); // as in JSON
});

test("a difference in value, length, key or type is detected", () => {
  const changes = [
    (one) => Object.assign(one, { at: 4 }),
    (one) => one.nodes[0].cells[0].acks.push(3),
    (one) => one.nodes[0].cells[0].acks.reverse(),
    (one) => Object.assign(one.nodes[0], { note: "" }),
    (one) => Object.assign(one.nodes[0], { lost: [] }),
    (one) => delete one.nodes[0].note,
    (one) => Object.assign(one, { nodes: { 0: one.nodes[0], length: 1 } }),
  ];
  for (const change of changes) {
    const other = frame();
    change(other);
    expect([isEqual(frame(), other), isEqual(other, frame())]).toEqual([false, false]);
  }
});
