import { expect, test } from "vitest";
import { logEnd, marksOf } from "./log-end.js";

const cell = (index, more = {}) => ({ index, term: "1", mark: "1", hue: 1, chip: "x=1", ...more });
const stateOf = () => "uncommitted";

/** Returns the texts of the entries in the first server's log, at a given extent. */
function entriesOf(nodes, extent, term = "term") {
  const marks = marksOf({ nodes }, { protocol: { term } });
  const { entries, folded } = logEnd(nodes[0], 0, extent, marks, stateOf);
  return [folded, ...entries.map(({ mark, text }) => `${mark}|${text}`)].filter(Boolean);
}

const node = (cells, term = "1") => ({ cells, term, hue: Number.parseInt(term, 10) });
const second = { term: "2", mark: "2", hue: 2 };

test("an entry shows its term once the run has two terms, and always if its command is hidden", () => {
  const cells = [cell(1), cell(2, { chip: "a-long-command" })];
  const whole = { folds: 0, longest: 9, size: 14 };
  expect(entriesOf([node(cells), node([])], whole)).toEqual(["|x=1", "|a-long-c…"]);
  expect(entriesOf([node(cells), node([], "2")], whole)).toEqual(["t1|x=1", "t1|a-long-c…"]);
  expect(entriesOf([node([...cells, cell(3, second)])], { folds: 1, longest: 0, size: 14 })).toEqual([
    "+1",
    "t1|",
    "t2|",
  ]);
});

test("a term label uses the initial of the protocol's word for term, or the protocol's own entry name", () => {
  const [ballot, zxid] = [
    { term: "2.1", mark: "2.1", hue: 2 },
    { ...second, mark: "(2,1)" },
  ];
  const said = (more, word) => entriesOf([node([cell(1, more)])], { folds: 0, longest: 9, size: 14 }, word);
  expect([said(ballot, "ballot"), said(zxid, "epoch")]).toEqual([["b2.1|x=1"], ["(2,1)|x=1"]]);
});

/** Returns the index of each entry that is preceded by a hole. */
const holesIn = (cells, before = 0, folds = 0) =>
  logEnd({ cells }, before, { folds, longest: 9, size: 14 }, () => "", stateOf)?.holes.map(
    ({ index }) => index,
  );

test("an empty slot takes up space in the log and shifts the entries after it", () => {
  expect(holesIn([cell(1), cell(2), cell(3)])).toEqual([]);
  expect(holesIn([cell(2)])).toEqual([2]);
  expect(holesIn([cell(1), cell(2), cell(4)])).toEqual([4]);
  const [whole, holed] = [[cell(1), cell(2)], [cell(2)]].map((cells) =>
    logEnd({ cells }, 0, { folds: 0, longest: 9, size: 14 }, () => "", stateOf),
  );
  expect(holed.entries[0].x).toBeGreaterThan(0);
  expect(holed.w).toBeLessThan(whole.w);
});

test("folded, omitted and compacted entries don't count as holes", () => {
  expect(holesIn([cell(1), cell(2), cell(3), cell(4)], 0, 2)).toEqual([]);
  expect(holesIn([cell(6), cell(7)], 5)).toEqual([]);
  expect(holesIn([cell(4, { snapshotFrom: 1 }), cell(5)])).toEqual([]);
});

test("a read is hidden and doesn't leave a hole", () => {
  const cells = [cell(1), cell(2, { kind: "get" }), cell(3, { chip: "y=1" })];
  expect(entriesOf([node(cells)], { folds: 0, longest: 9, size: 14 })).toEqual(["|x=1", "|y=1"]);
  expect(holesIn(cells)).toEqual([]);
});
