import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { listFiles } from "../../scripts/files.mjs";
import { glossaryOf, loadGlossary, SHARED, splitAtTerms } from "./glossary.js";
import { PROTOCOLS } from "./protocols.js";

/** The maximum number of words in a sentence. */
const MAX_WORDS = 35;

test("each protocol's glossary has its own terms and the shared ones", async () => {
  for (const { key } of PROTOCOLS) {
    const glossary = await loadGlossary(key);
    expect(glossary.get("majority"), key).toBeDefined();
    expect(glossary.size, key).toBeGreaterThan((await loadGlossary(SHARED)).size + 10);
  }
});

test("every explanation is one line of short sentences", () => {
  const folder = new URL("./glossary/", import.meta.url);
  for (const file of listFiles(folder, ".txt")) {
    for (const line of readFileSync(new URL(file, folder), "utf8").trimEnd().split("\n")) {
      const [, forms, says] = /^([^:]+): (.+[.])$/.exec(line) ?? [];
      expect(forms, `${file}: ${line}`).toBeDefined();
      for (const sentence of says.split(/(?<=[.:]) /))
        expect(sentence.split(" ").length, sentence).toBeLessThanOrEqual(MAX_WORDS);
    }
  }
});

test("only the first mention of a term is marked, in any of its forms, and the text is unchanged", () => {
  const glossary = glossaryOf("term, terms: A time.\nAccept: A message.\naccept, accepted: To write.");
  const text = "Terms end. A term-like thing; n1 accepted it. Accept!";
  const parts = splitAtTerms(text, glossary);
  expect(parts.map((part) => part.text).join("")).toBe(text);
  const marked = parts.filter(({ entry }) => entry);
  expect(marked.map((part) => [part.text, part.entry?.word])).toEqual([
    ["Terms", "term"],
    ["accepted", "accept"],
    ["Accept", "Accept"],
  ]);
  const known = new Set(marked.map(({ entry }) => /** @type {any} */ (entry)));
  expect(splitAtTerms("a term", glossary, known)).toEqual([{ text: "a term", entry: null }]);
  const invariant = { word: "Term Safety", says: "One leader a term." };
  const named = splitAtTerms("That breaks Term Safety in term 1.", glossary, new Set(), [invariant]);
  expect(named.flatMap(({ text, entry }) => (entry ? [[text, entry.says]] : []))).toEqual([
    ["Term Safety", "One leader a term."],
    ["term", "A time."],
  ]);
});

test("a term of several words is explained as a whole", async () => {
  const sentence = "A state machine needs total order broadcast, not a two-phase commit.";
  const parts = splitAtTerms(sentence, await loadGlossary("raft"));
  expect(parts.filter(({ entry }) => entry).map(({ text }) => text)).toEqual([
    "state machine",
    "total order broadcast",
    "two-phase commit",
  ]);
});
