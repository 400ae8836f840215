import { expect, test } from "vitest";
import { stopsOf } from "./experiment-story.js";

function labelsOf(...captions) {
  const story = captions.flatMap((text, n) => [
    { line: 2 * n, kind: "caption", text },
    { line: 2 * n + 1, kind: "stop", text: "" },
  ]);
  const marks = new Map(captions.map((_, n) => [2 * n + 1, { at: n, position: n }]));
  return stopsOf(story, marks).map(({ label }) => label);
}

test("an experiment's steps are numbered, unless its captions have labels of their own", () => {
  expect(labelsOf("Is it safe?", "n1 crashes (again).")).toEqual(["1", "2"]);
  expect(labelsOf("Is it safe?", "(a) n1 crashes.", "No.")).toEqual(["", "(a)", ""]);
});
