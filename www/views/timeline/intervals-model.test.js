import { expect, test } from "vitest";
import { intervalsOf } from "./intervals-model.js";

const op = (text, invokedAt, endedAt, outcome = "ok", reply = "") => ({
  text,
  invokedAt,
  endedAt,
  outcome,
  reply,
});
const frameOf = (...clients) => ({
  clients: clients.map((ops, n) => ({ name: `c${n + 1}`, ops })),
});

test("bars overlap exactly where the operations did", () => {
  const frame = frameOf([op("set x=1", 0, 10), op("set x=2", 20, 900)], [op("get x", 30, 40, "ok", "1")]);
  const [first, second, read] = intervalsOf(frame).bars;
  const edges = [first.from, first.to, second.from, read.from, read.to, second.to];
  expect(edges).toEqual([...new Set(edges)].sort((one, other) => one - other));
  expect(read).toMatchObject({ client: 1, text: "get x → 1" });
});

test("an operation that is pending or has an unknown outcome has no end", () => {
  const frame = frameOf([op("set x=1", 0, 10, "unknown")], [op("set x=2", 20, null, "pending")]);
  expect(intervalsOf(frame).bars).toMatchObject([
    { to: null, role: "open" },
    { to: null, role: "open" },
  ]);
});

test("the intervals aren't drawn if the times don't show the order", () => {
  const paused = frameOf([op("set x=1", 0, 0)], [op("get x", 0, 0)]);
  expect(intervalsOf(paused)).toBe(null);
});
