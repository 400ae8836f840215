import { expect, test } from "vitest";
import { describeResult } from "./copy-links.js";

/** @param {object} state */
function resultOf(state) {
  const player = {
    info: { protocol: { name: "Raft" } },
    frame: { off: [], extra: [], harm: null, ...state },
  };
  return describeResult(/** @type {any} */ (player), 5);
}

test("a challenge from the first screen says whether the user won, and how", () => {
  expect(resultOf({})).toBe("I tried 5 times to make Raft lose x=1.");
  expect(resultOf({ harm: { lost: "x=1" } })).toBe("I made Raft lose x=1.");
  expect(resultOf({ harm: {}, off: [{ key: "one-vote-per-term" }] })).toBe(
    "I made Raft break a guarantee, after changing its rules.",
  );
});
