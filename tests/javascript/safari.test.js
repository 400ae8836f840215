// The site supports Safari 17.4, which silently ignores a declaration that it doesn't understand. Styles inside
// scripts aren't transformed by the build, so they have to be written in forms that it does.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { listFiles } from "../../scripts/files.mjs";

const www = new URL("../../www/", import.meta.url);
const lines = listFiles(www, ".js", ".css", ".html")
  .filter((file) => !/^(dist|wasm)\b/.test(file))
  .flatMap((file) =>
    readFileSync(new URL(file, www), "utf8")
      .split("\n")
      .map((text, n) => ({ text, at: `www/${file}:${n + 1}` })),
  );
const where = (isWrong) => lines.filter(({ text }) => isWrong(text)).map(({ at }) => at);

test("a text decoration's thickness, style and colour use their own properties, not the shorthand", () => {
  expect(where((text) => /text-decoration:\s*[^\s;}]+ +[^\s;}!]/.test(text))).toEqual([]);
});

test.each(["user-select", "backdrop-filter"])("%s has its -webkit- form next to it", (name) => {
  const isPrefixed = (line) => line?.text.includes(`-webkit-${name}:`);
  const alone = lines.filter(
    ({ text }, n) => text.includes(`${name}:`) && ![-1, 0, 1].some((offset) => isPrefixed(lines[n + offset])),
  );
  expect(alone.map(({ at }) => at)).toEqual([]);
});
