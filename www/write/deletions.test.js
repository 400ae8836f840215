import { expect, test } from "vitest";
import { EXAMPLES, SUGGESTED_DELETIONS } from "../program/examples.js";
import { deletionIn } from "./deletions.js";

const [{ source: original }] = EXAMPLES;

test.each(SUGGESTED_DELETIONS)("“$label” can be deleted, and put back after another edit", ({ text }) => {
  const deleted = deletionIn(original, original, text).toggled;
  expect(deleted).not.toContain(text);
  expect(deletionIn(`// Mine\n${deleted}`, original, text)).toEqual({
    isDeleted: true,
    toggled: `// Mine\n${original}`,
  });
  expect(deletionIn("// Rewritten", original, text)).toBeNull();
});
