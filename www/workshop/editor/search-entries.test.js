import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { LESSONS } from "../program/lessons.js";
import { WORKSHOP } from "../program/workshop.js";
import { PROGRAM_ENTRIES } from "./search-entries.js";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");

test("the course lists the workshop, and every program lesson by its title", () => {
  const [workshop, ...lessons] = PROGRAM_ENTRIES;
  expect(workshop).toMatchObject({
    part: `workshop/${WORKSHOP[0].stage}`,
    note: `${WORKSHOP.length} stages`,
  });
  expect(lessons.map(({ part, name }) => [part, name])).toEqual(
    LESSONS.map(({ key, title }) => [`lesson/${key}`, title]),
  );
});

test.each(["../../course.html", "../../play.html", "../../../scripts/site/about.mjs"])(
  "%s only links to parts of Write your own that exist",
  (file) => {
    const parts = Array.from(read(file).matchAll(/write\.html#([^"]+)/g), ([, part]) => part);
    expect(parts).not.toEqual([]);
    expect(PROGRAM_ENTRIES.map(({ part }) => part)).toEqual(expect.arrayContaining(parts));
  },
);
