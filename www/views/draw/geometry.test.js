import { expect, test } from "vitest";
import { arc } from "./geometry.js";

test.each([
  [0.25, "M0 -30A30 30 0 0 1 30 0"],
  [0.75, "M0 -30A30 30 0 0 1 0 30A30 30 0 0 1 -30 0"],
  [0.9999, "M0 -30A30 30 0 0 1 0 30A30 30 0 0 1 0 -30"],
  [1, "M0 -30A30 30 0 0 1 0 30A30 30 0 0 1 0 -30"],
])("an arc of %d turns has no part that ends where it starts", (share, path) => {
  expect(arc(30, share)).toBe(path);
});
