import { expect, test } from "vitest";
import { upTo } from "./comparison.js";

test("an image omits outcomes that the client only learns later", () => {
  const ops = [
    { to: 900, outcome: "ok" },
    { to: 300, outcome: "ok" },
  ];
  const seen = upTo(/** @type {any} */ ({ ops }), 500);
  expect(seen.ops.map(({ outcome }) => outcome)).toEqual(["pending", "ok"]);
});
