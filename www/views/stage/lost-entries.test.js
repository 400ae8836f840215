import { expect, test } from "vitest";
import { lossWords } from "./lost-entries.js";

const cell = (text, term = "1") => ({ index: 1, term, text });

/** Returns the note for n1 losing x=1 to n2, whose log has the given entries. */
function wordsFor(there, node = {}) {
  const n1 = { name: "n1", up: true, cells: [], lost: { by: "n2", cells: [cell("x=1")] }, ...node };
  return lossWords(n1, { nodes: [n1, { name: "n2", cells: there }] });
}

test("the note says what the leader's log has at that index", () => {
  expect(wordsFor([cell("x=2", "2")])).toBe("x=1 lost: n2 has x=2 there");
  expect(wordsFor([{ ...cell("get x", "2"), kind: "get" }])).toBe("x=1 was overwritten");
  expect(wordsFor([])).toBe("x=1 lost: not in n2's log");
  expect(wordsFor([cell("x=1")])).toBe("x=1 lost, though n2 has it");
});

test("the note says so if the leader has the same command in another entry", () => {
  expect(wordsFor([cell("x=1", "2")])).toBe("x=1 lost, but n2 has its own copy");
  const retried = [cell("no-op", "2"), { ...cell("x=1", "2"), index: 2 }];
  expect(wordsFor(retried)).toBe("x=1 lost, but n2 has its own copy");
});

test("a loss in a crash is explained by the disk, and there is no note without a loss", () => {
  const lost = { by: null, cells: [cell("x=1")] };
  expect(wordsFor([], { lost, up: false })).toBe("x=1 lost: not on disk yet");
  const stored = { by: null, cells: [{ ...cell("x=1"), durable: true }] };
  expect(wordsFor([], { lost: stored, up: false })).toBe("x=1 lost with the disk");
  expect(wordsFor([], { lost: undefined })).toBe("");
});
