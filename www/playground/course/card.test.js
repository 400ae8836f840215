import { expect, test } from "vitest";
import { pictureFile } from "../../views/pictures/markup.js";
import { card } from "./card.js";

/** Draws a leader with x=1 from term 2, and a follower with the given entry at the same index. */
function drawn(entry) {
  const node = (name, kind, cell) => ({
    name,
    kind,
    up: true,
    term: "2",
    hue: 2,
    cells: [{ index: 1, ...cell }],
  });
  const nodes = [node("n1", "leading", { term: 2, text: "set x=1" }), node("n2", "idle", entry)];
  return pictureFile(card({ nodes, looks: [], cuts: [], messages: [], majority: null }, "A card", false));
}

test("an entry is only drawn as doomed once a different entry is committed at its index", () => {
  const intact = drawn({ term: 2, text: "set x=1" });
  expect(drawn({ term: 1, text: "set x=2" })).toBe(intact);
  expect(drawn({ term: 1, text: "set x=2", conflicts: true })).not.toBe(intact);
});
