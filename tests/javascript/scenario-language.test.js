// A lint: only the engine reads and writes the scenario language. The page asks it with www/engine/scenario.js.

import { parseAst } from "vite";
import { expect, test } from "vitest";
import { listFiles } from "../../scripts/files.mjs";
import { at, readText } from "../../scripts/tools.mjs";
import { Author } from "./engines.js";

/** The modules whose patterns may name a keyword, and why. */
const EXCEPTIONS = {
  "content/is-scenario.js": "recognises a scenario before any engine has loaded",
  "playground/embed/step-tables.js": "is frozen, because it numbers the steps of published figures",
  "views/draw/words-to-keep.js": "shortens the labels of commands, such as `sync x`",
  "views/player/story/picture-answers.js": "matches the page's own name for an answer",
};
const NOT_SOURCE = /\.test\.js$|(^|\/)testing\/|^(dist|wasm|public)\//;

const offered = Author.offers("consensus 1\nprotocol raft\n").map(({ word }) => word);
const KEYWORD = `(${["consensus", "protocol", "answer", "replay", ...offered].join("|")})(?![\\w-])`;
/** Matches a pattern in which a keyword is the first word of a line, perhaps as one of several. */
const READS = new RegExp(String.raw`(\^|\\n)(\\.|\?<\w+>|[a-z][a-z -]*\||[^a-z\\])*(?<! )${KEYWORD}`);
/** Matches a string in which a line that starts with a keyword is joined to another. */
const WRITES = new RegExp(`^${KEYWORD}.*\n|(?<!\`\`\`sh)\n${KEYWORD}`);

/** Returns the regular expressions and the strings in some code that read or write scenario lines. */
function offencesIn(code) {
  const found = [];
  JSON.stringify(parseAst(code), (key, node) => {
    // A tagged template is HTML or CSS.
    if (node?.type === "TaggedTemplateExpression") return node.quasi.expressions;

    const text = node?.quasis?.map(({ value }) => value.cooked).join("…") ?? node?.value;
    const offends = node?.regex
      ? READS.test(node.regex.pattern)
      : typeof text === "string" && WRITES.test(text);
    if (offends) found.push(code.slice(node.start, node.end));
    return key === "value" && typeof node === "bigint" ? null : node;
  });
  return found;
}

test("no module of the page matches or assembles the lines of a scenario", () => {
  const modules = listFiles(at("www"), ".js").filter((file) => !NOT_SOURCE.test(file));
  const offences = modules
    .map((file) => [file, offencesIn(readText(at("www", file)))])
    .filter(([, found]) => found.length > 0);

  expect(offences.filter(([file]) => !(file in EXCEPTIONS))).toEqual([]);
  expect(offences.map(([file]) => file)).toEqual(Object.keys(EXCEPTIONS));
});

test.each([
  ['/^title "(.*)"$/m', true],
  [String.raw`/^\s*(caption|stop)\b/`, true],
  [String.raw`/^[ \t]*title/m`, true],
  ['"$&\\nclients 2"', true],
  ['"until leader\\n"', true],
  ['"crash n1"', false],
  ["/^runner/", false],
  ["/cut/", false],
  ["html`\nlook here`", false],
])("the lint's verdict on %s is %j", (code, offends) => {
  expect(offencesIn(code).length > 0).toBe(offends);
});
