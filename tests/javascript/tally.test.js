import { expect, test } from "vitest";
import { summaryOf } from "../../scripts/test/steps.mjs";
import { failuresIn, tallyOf } from "../../scripts/test/tally.mjs";

test.each([
  [
    "Cargo",
    "test result: ok. 2 passed; 0 failed; 1 ignored\ntest result: FAILED. 5 passed; 2 failed; 0 ignored",
  ],
  ["Vitest", " Test Files  1 failed | 3 passed (4)\n\u001b[2m      Tests \u001b[22m 2 failed | 7 passed (9)"],
  ["Playwright", "  ✓  1 [everyday] › 3 passed runs\n  2 failed\n    [everyday] › a test\n  7 passed (1.2m)"],
  ["Node", "ℹ tests 9\nℹ pass 7\nℹ fail 2"],
])("reads the summary that %s prints", (_, output) => {
  expect(tallyOf(output.split("\n"), 1)).toEqual({ passed: 7, failed: 2 });
});

test("a run that fails without a failed test counts as one failure", () => {
  expect(tallyOf(["test result: ok. 2 passed; 0 failed"], 101)).toEqual({ passed: 2, failed: 1 });
  expect(tallyOf([], 0)).toEqual({ passed: 0, failed: 0 });
});

test("a failure is reported in full, without the tests that passed", () => {
  const passing = ["running 2 tests", "test a ... ok", "test b ... ignored, slow", " ✓ a.test.js > works"];
  const failure = ["test c ... FAILED", ...Array.from({ length: 500 }, (_, n) => `line ${n}`)];
  expect(failuresIn([...passing, ...failure])).toBe(failure.join("\n"));
});

test("the summary shows a shared error once, and never counts skipped tests as passed", () => {
  const results = [
    { name: "build", failed: 1, report: "No engine." },
    { name: "unit", failed: 1, report: "No engine." },
    { name: "rust", passed: 7 },
    { name: "browser", skipped: 3, report: "Install one." },
  ].map((result) => ({ passed: 0, failed: 0, seconds: 1, ...result }));

  expect(summaryOf(results, 5, ["There are more tests."]).split("\n\n")).toEqual([
    "FAILED: build, unit",
    "No engine.",
    expect.stringMatching(/^browser +1 s +– 3 skipped$/m),
    "NOT TESTED: browser. Install one.",
    "There are more tests.",
    "7 passed, 2 failed, 3 skipped",
  ]);
});
