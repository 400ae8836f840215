import { expect, test } from "vitest";
import { answerText, directionOf, formatPosition, formatTime, listed, operationText } from "./format.js";

test("times and lists are formatted for display", () => {
  expect([0, 1_262_000, 12_050, 12_345_678].map(formatTime)).toEqual([
    "0 ms",
    "1,262 ms",
    "12.1 ms",
    "12,345 ms",
  ]);
  for (const at of [1_188_900, 481_600, 100_999]) expect(formatTime(at)).toBe(formatPosition("time", at));
  expect([599, 725, 12_000].map((seconds) => formatPosition("time", seconds * 1_000_000))).toEqual([
    "599,000 ms",
    "12 min 5 s",
    "3 h 20 min",
  ]);
  expect(listed(["n1", "n2", "n3"])).toBe("n1, n2 and n3");
});

const SET = { text: "set x=1", kind: "set", key: "x", chip: "x=1" };
const GET = { text: "get x", kind: "get", key: "x", chip: "get x" };
const CAS = { text: "cas x 1 2", kind: "cas", key: "x", chip: "cas x 1 2" };
const INCR = { text: "incr x", kind: "incr", key: "x", chip: "incr x" };
const answered = (op, replyKind, reply) => ({ ...op, outcome: "ok", replyKind, reply });
const unanswered = (op, outcome) => ({ ...op, outcome, reply: "" });

test("a read's result is shown next to its request", () => {
  expect(operationText(answered(GET, "value", "1"))).toBe("get x → 1");
  expect(operationText(unanswered(GET, "pending"))).toBe("get x");
  expect(operationText(answered(SET, "done", "stored"))).toBe("set x=1");
  expect(operationText(unanswered(SET, "failed"))).toBe("set x=1");
});

test("a stored value that reads like one of the store's own replies is still shown as a value", () => {
  expect(operationText(answered(GET, "value", "stored"))).toBe("get x → stored");
  expect(answerText(answered(GET, "value", "nothing there"))).toBe("x is nothing there");
});

test("a client's result is described as a sentence", () => {
  expect([
    answerText(answered(SET, "done", "stored")),
    answerText(answered(GET, "value", "1")),
    answerText(answered(GET, "missing", "nothing there")),
    answerText(unanswered(SET, "failed")),
    answerText(unanswered(SET, "unknown")),
    answerText(answered(CAS, "done", "stored")),
    answerText(answered(INCR, "value", "4")),
    answerText(unanswered(GET, "pending")),
  ]).toEqual([
    "x=1 is saved",
    "x is 1",
    "there is no x",
    "x=1 failed",
    "x=1 has no result",
    "cas x 1 2 is saved",
    "incr x → 4",
    "",
  ]);
});

test("a caption's direction follows its ordinary words, not the names in it", () => {
  expect(["n5 הוא המנהיג", "n5 leads, or מנהיג"].map(directionOf)).toEqual(["rtl", "auto"]);
  expect(["يرسل node1 AppendEntries key=value", "خادم1 crashed."].map(directionOf)).toEqual(["rtl", "auto"]);
});
