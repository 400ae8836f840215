import { expect, test } from "vitest";
import { acrossOf, outlineOf } from "./futures-curve.js";

const moments = [0, 8, 16, 0].map((broken, n) => ({ position: n + 1, broken, of: n < 3 ? 16 : 0, text: "" }));
const view = /** @type {import("../../engine/types").FuturesView} */ ({ moments, isFlat: false });

test("each moment's share holds until the next moment, as far as futures have been played", () => {
  expect(outlineOf(view)).toBe("M12.50 100V100.0H37.50V50.0H62.50V0.0H87.50V100Z");
  expect(acrossOf(view, 3)).toBe(87.5);
});

test("the curve follows the axis that it's given", () => {
  expect(outlineOf(view, (index) => [1, 2, 30, 48][index])).toBe(
    "M1.00 100V100.0H2.00V50.0H30.00V0.0H48.00V100Z",
  );
});

test("a flat curve isn't drawn", () => {
  expect(outlineOf({ ...view, isFlat: true })).toBe("");
});
