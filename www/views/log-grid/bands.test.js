import { expect, test } from "vitest";
import { bandsOf } from "./bands.js";

const nodes = ["n1", "n2", "n3", "n4", "n5"].map((name) => ({ name }));

/** Describes the bands of some groups by their rows, and the row of each label. */
function bands(...groups) {
  const looks = groups.map((group, n) => ({ kind: "group", text: "AB"[n], places: group.split(" ") }));
  return bandsOf({ looks, nodes }).map(
    ({ top, bottom, text, row }) => `${top}-${bottom}${text && ` ${text}@${row}`}`,
  );
}

test("overlapping groups are labelled in rows that they don't share", () => {
  expect(bands("n1 n2 n3", "n3 n4 n5")).toEqual(["0-2 A@0", "2-4 B@4"]);
  expect(bands("n1 n2 n3", "n1 n2")).toEqual(["0-2 A@2", "0-1 B@1"]);
});

test("a group never covers a server that isn't in it, and is labelled once", () => {
  expect(bands("n5 n1 n2")).toEqual(["0-1 A@0", "4-4"]);
});
