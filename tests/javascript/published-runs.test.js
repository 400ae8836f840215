// Plays the lessons, the rules' stories and the frozen links in the engine. `tests/rust` checks them more closely, but
// isn't part of a plain `npm test`.

import { expect, test } from "vitest";
import { Author, Run, scenarios } from "./engines.js";
import { frozenLinks } from "./records.js";

test.each(["www/lessons", "www/content/rules"])("every story in %s meets its expectations", (folder) => {
  const stories = scenarios(folder);
  expect(stories).not.toHaveLength(0);

  for (const { path, text } of stories) {
    const failures = Author.verify(text).remarks.filter(({ kind }) => kind !== "hint");
    expect.soft(failures, path).toEqual([]);
  }
});

test("every frozen link reaches its recorded fingerprint", () => {
  const links = frozenLinks();
  expect(links).not.toHaveLength(0);

  for (const { name, link, events, fingerprint } of links) {
    const run = Run.fromLink(link);
    run.seek(events);
    expect.soft(run.fingerprint(), name).toBe(fingerprint);
    run.free();
  }
});
