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

const write = (value, ...rest) => ({
  ...op(`set x=${value}`, ...rest),
  kind: "set",
  key: "x",
  chip: `x=${value}`,
});
const read = (value, from, to) => ({
  ...op("get x", from, to, "ok", `${value}`),
  kind: "get",
  key: "x",
  seq: 1,
});

/** Returns the operations that have a dot, in the order of their dots, after checking that each is on its bar. */
function orderOfDots(frame) {
  const dotted = intervalsOf(frame).bars.filter(({ effect }) => effect !== null);
  for (const { from, to, effect } of dotted) {
    expect(effect / 100).toBeGreaterThan(from);
    expect(effect / 100).toBeLessThan(to ?? Infinity);
  }
  return dotted.sort((one, other) => one.effect - other.effect).map(({ text }) => text);
}

test.each([
  [1, write(2, 20, 900), ["set x=1", "get x → 1", "set x=2"]],
  [2, write(2, 20, 900), ["set x=1", "set x=2", "get x → 2"]],
  [1, write(2, 20, null, "pending"), ["set x=1", "get x → 1"]],
  [2, write(2, 20, null, "pending"), ["set x=1", "set x=2", "get x → 2"]],
  [3, write(2, 20, 900), []],
])(
  "the linearization points explain a read of %i that overlaps a write (case %#)",
  (value, second, expected) => {
    const writes = [write(1, 0, 10), second].map((one) => ({ ...one, replyKind: "done" }));
    expect(orderOfDots(frameOf(writes, [read(value, 30, 40)]))).toEqual(expected);
  },
);

test("a stale read gets no linearization point, and is marked together with the write that it missed", () => {
  const frame = frameOf([write(1, 0, 10), write(2, 20, 30)], [read(1, 40, 50)]);
  const { bars } = intervalsOf({ ...frame, harm: { falseAnswers: [{ client: "c2", seq: 1 }] } });
  expect(bars.map(({ role, effect }) => [role, effect !== null])).toEqual([
    ["", true],
    ["missed", true],
    ["misfit", false],
  ]);
});

test("a false answer doesn't mark its client's other operations", () => {
  const frame = frameOf(
    [write(1, 0, 10), write(2, 40, 50)],
    [read(1, 20, 30), { ...read(1, 60, 70), seq: 2 }],
  );
  const { bars } = intervalsOf({ ...frame, harm: { falseAnswers: [{ client: "c2", seq: 2 }] } });
  expect(bars.filter(({ client }) => client === 1).map(({ role }) => role)).toEqual(["", "misfit"]);
});
