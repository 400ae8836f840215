import { expect, test } from "vitest";
import { EXAMPLES, SUGGESTED_DELETIONS } from "../program/examples.js";
import { deletionsIn } from "./deletions.js";

const [{ key: example, source: original }] = EXAMPLES;

test.each(SUGGESTED_DELETIONS)(
  "$label can be deleted, and put back after another edit",
  ({ text, label }) => {
    const toggle = (source) => deletionsIn({ example, source }).find((one) => one.label === label)?.toggled;
    expect(toggle(original)).not.toContain(text);
    expect(toggle(`// Mine\n${toggle(original)}`)).toBe(`// Mine\n${original}`);
    expect(toggle(toggle(original).replaceAll("// ", "// Reworded "))).toContain(text);
    expect(toggle("// Rewritten")).toBeUndefined();
  },
);
