import { expect, test } from "vitest";
import { Writer } from "./binary.js";
import { JsonReader } from "./binary-json.js";
import { TAG } from "./values.js";

const bytes = new Uint8Array(100_000);
const writer = new Writer(bytes);
const reader = new JsonReader(bytes);

function linesOf(items) {
  writer.write(items);
  return reader.readLines(0);
}

test("ordinary data takes the fast path", () => {
  const state = { log: [{ term: 12, at: -1.5 }], best: Infinity, vote: undefined, $store: {} };
  expect(linesOf([7, state, { [TAG]: "Set", items: ["n1"] }])).toBe(
    '7\n{"log":[{"term":12,"at":-1.5}],"best":{"$type":"Infinity"},"vote":{"$type":"undefined"},"$store":{}}\n' +
      '{"$type":"Set","items":["n1"]}',
  );
});

test.each([
  ["a string that needs escaping", 'say "hi"'],
  ["a line break", "a\nb"],
  ["Latin-1", "é"],
  ["UTF-16", "€"],
  ["a key that needs escaping", { "\\": 1 }],
  ["a key that looks like a tag", { $type: "Set" }],
  ["what may be a hole", [undefined]],
  ["deep nesting", JSON.parse(`${"[".repeat(50)}${"]".repeat(50)}`)],
])("the fast path gives up on %s", (_, value) => {
  expect(linesOf([value])).toBeNull();
});
