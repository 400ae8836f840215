import { expect, test } from "vitest";
import { entryClasses, hatchPath } from "./entry.js";

const tintOf = (term, state = "uncommitted") => entryClasses({ state, term }).split(" ")[2];

test("five terms in a row have different tints, and so do rival ballots", () => {
  expect(new Set(["3", "4", "5", "6", "7"].map((term) => tintOf(term))).size).toBe(5);
  expect(new Set(["1.1", "1.2", "1.3", "2.1"].map((term) => tintOf(term))).size).toBe(4);
});

test("only an uncommitted entry from a known term is tinted", () => {
  const others = [tintOf("2", "committed"), tintOf("2", "conflicts"), tintOf("0"), tintOf("?"), tintOf()];
  expect(others.filter(Boolean)).toEqual([]);
});

test("the hatching stays inside its entry", () => {
  const points = [...hatchPath({ x: 10, y: 5, w: 50, h: 20 }).matchAll(/([\d.]+) ([\d.]+)/g)];
  expect(points.length).toBeGreaterThan(8);
  expect(points.filter(([, x, y]) => x < 10 || x > 60 || y < 5 || y > 25)).toEqual([]);
});
