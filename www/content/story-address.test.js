import { expect, test } from "vitest";
import table from "../../tests/data/addresses.txt?raw";
import { fragmentOf } from "./story-address.js";

const ROWS = Array.from(table.matchAll(/^([^#\s]+) +(.+)$/gm), ([, story, link]) => ({ story, link }));

test("every address of a story becomes its short link, and any other is left for the engine", () => {
  expect(ROWS.length).toBeGreaterThan(50);
  for (const { story, link } of ROWS)
    expect(fragmentOf(link), link).toBe(story === "-" ? link.slice(link.indexOf("#") + 1) : story);
});

test("a story's page may have a relative address", () => {
  expect(fragmentOf("../lessons/make-n3-lead.html#3")).toBe("make-n3-lead/3");
});

test("a run's code is left as it is, even if a line break has split its slug", () => {
  for (const code of ["1abc", "a-cr\nash.1727Zx", "a-cr%0Aash.1727Zx"]) expect(fragmentOf(code)).toBe(code);
});
