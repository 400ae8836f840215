import { expect, test } from "vitest";
import { steadyParts } from "./caption-parts.js";

const ASKING = /** @type {any} */ ({ steps: [{}], answers: [{}] });

test.each([
  ["n1 is down.", "Who leads?", "n1 is down.", "Who leads?"],
  ["", "n1 is down. Who leads?", "n1 is down.", "Who leads?"],
  ["", "Who leads?", "Who leads?", ""],
])("a steady question follows what leads up to it: %s %s", (text, headline, title, question) => {
  expect(steadyParts({ ...ASKING, text, headline })).toMatchObject({ above: "", title, question });
});

test("a puzzle's goal stays the title, above the result of the last move", () => {
  const parts = steadyParts({ ...ASKING, answers: [], text: "n1 is down.", headline: "Make n3 lead." });
  expect(parts).toMatchObject({ above: "", title: "Make n3 lead.", below: "n1 is down." });
});
