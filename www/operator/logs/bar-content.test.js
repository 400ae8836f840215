import { expect, test } from "vitest";
import { answer } from "./bar-content.js";

const observed = {
  files: ["db.example.log"],
  headline: "db.example has had no leader since 10:11:49.871.",
  details: [
    "db.example can't reach 10.0.0.2:8300 (no such host).",
    "The last known leader was 10.0.0.2:8300.",
  ],
  advice: { text: "Check `retry_join`.", lesson: null },
  steps: [],
  broken: [],
};

test("the headline and the first detail are shown unchanged", () => {
  expect(answer(observed)).toMatchObject({
    headline: observed.headline,
    text: observed.details[0],
    detail: "Check retry_join.",
    tone: "standalone",
  });
});

test("a safety violation is marked as a failure", () => {
  expect(answer({ ...observed, broken: [/** @type {any} */ ({})] }).tone).toBe("failure");
});
