import { expect, test } from "vitest";
import { COMPARISONS, defaultComparison, MAX_COMPARED, othersThan } from "./comparisons.js";
import { PROTOCOLS } from "./protocols.js";

test("each protocol is compared by default with the right number of other protocols", () => {
  for (const { key } of PROTOCOLS) {
    const others = defaultComparison(key);
    expect(others).toHaveLength(MAX_COMPARED);
    const known = othersThan(key).map((other) => other.key);
    expect(known).not.toContain(key);
    expect(known).toEqual(expect.arrayContaining(others));
  }
  expect(COMPARISONS.every(({ title, text }) => title && text.includes("\ncompare "))).toBe(true);
});
