import { expect, test } from "vitest";
import { columnsOf, startAfterOpening } from "./folds.js";

const titles = (...args) =>
  columnsOf(...args)
    .map(({ from, to }) => (from === to ? from : `${from}–${to}`))
    .join(" ");

test("short logs are followed by empty columns, and long ones fold their start", () => {
  expect(titles(2, 6, [], null)).toBe("1 2 3 4 5 6");
  expect(titles(25, 6, [], null)).toBe("1–20 21 22 23 24 25");
  expect(titles(25, 6, [22], null)).toBe("1–20 21 22 23 24 25");
});

test("an early difference stays in view, with the middle folded", () => {
  expect(titles(1000, 6, [40], null)).toBe("1–39 40 41–997 998 999 1000");
  expect(titles(1000, 6, [1], null)).toBe("1 2–996 997 998 999 1000");
  expect(titles(1000, 4, [40], null)).toBe("1–39 40 41–999 1000");
});

test("pinned indexes take priority over the end of the logs, and change nothing if they are in view anyway", () => {
  expect(titles(30, 7, [3, 20], null)).toBe("1–2 3 4–19 20 21–28 29 30");
  expect(titles(30, 5, [3, 20, 10], null)).toBe("1–2 3 4–19 20 21–30");
  expect(titles(30, 6, [27, 29], null)).toBe(titles(30, 6, [], null));
});

test("scrolling puts a fold on each side", () => {
  expect(titles(1000, 6, [40], 500)).toBe("1–499 500 501 502 503 504–1000");
  expect(titles(1000, 6, [40], 1)).toBe("1 2 3 4 5 6–1000");
});

test("the columns always cover every index exactly once", () => {
  for (let room = 3; room <= 7; room += 1)
    for (let last = 0; last <= 14; last += 1)
      for (let at = 0; at <= last; at += 1)
        for (const columns of [
          columnsOf(last, room, at ? [at] : [], null),
          columnsOf(last, room, [], at || null),
        ]) {
          expect(columns).toHaveLength(room);
          expect(columns.map(({ from }) => from)).toEqual([
            1,
            ...columns.slice(0, -1).map(({ to }) => to + 1),
          ]);
          expect(columns.every(({ from, to }) => from <= to)).toBe(true);
          expect(columns.at(-1).to).toBe(Math.max(last, room));
        }
});

test.each([3, 4, 6])("with %i columns, opening folds visits every entry in both directions", (room) => {
  const last = 30;
  for (const [side, from] of [
    [0, null],
    [-1, 1],
  ]) {
    const seen = new Set();
    let start = from;
    for (let n = 0; n <= last; n += 1) {
      const columns = columnsOf(last, room, [], start);
      for (const column of columns) if (column.from === column.to) seen.add(column.from);
      const fold = columns.at(side);
      if (fold.from < fold.to) start = startAfterOpening(fold, last, room);
    }
    expect(seen.size).toBe(last);
  }
});
