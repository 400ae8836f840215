import { expect, test } from "vitest";
import { highlightedEntries } from "./notes.js";

test("a highlighted entry is described by what each server holds", () => {
  const cell = (index, text, term) => ({ index, text, term });
  const nodes = [
    { name: "n1", cells: [cell(1, "a=1", "1"), cell(2, "b=2", "2")] },
    { name: "n2", cells: [cell(1, "a=1", "1"), cell(2, "b=2", "2")] },
    { name: "n3", cells: [cell(2, "c=3", "3")] },
  ];
  const info = /** @type {any} */ ({ protocol: { index: "index", term: "term" } });
  const described = (...looks) => highlightedEntries(/** @type {any} */ ({ looks, nodes }), info);
  expect(described({ kind: "entry", index: 2, place: null })).toEqual([
    "Index 2: b=2 (term 2) on n1 n2; c=3 (term 3) on n3.",
  ]);
  expect(described({ kind: "entry", index: 1, place: "n3" })).toEqual(["Index 1: nothing on n3."]);
  expect(described({ kind: "place", place: "n1" })).toEqual([]);
});
