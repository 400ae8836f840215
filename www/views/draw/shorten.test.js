import { expect, test } from "vitest";
import { textWidth } from "./labels.js";
import { shortened } from "./shorten.js";

const SIZE = 13;
const all = (texts, room) => texts.map((text) => shortened(text, room, SIZE, texts));

test.each([
  [["balance=100", "balance=250", "balance=1000"]],
  [["user:42=alice", "user:42=bob", "user:43=alice"]],
  [["config/leader=node-b", "config/leader=node-c"]],
  [["user:42/profile=alice", "user:42/profile=bob", "user:43/profile=alice"]],
  [["x=1 y=2 z=3", "x=1 y=5 z=3", "x=1 y=2"]],
])("%j fit their room and stay distinct", (texts) => {
  for (let room = 44; room < 140; room += 8) {
    const labels = all(texts, room);
    expect(new Set(labels).size, labels.join()).toBe(texts.length);
    expect(labels.filter((label) => textWidth(label, SIZE) > room)).toEqual([]);
  }
});

test("a command keeps its value, and as much of its key as sets it apart", () => {
  expect(all(["balance=100", "balance=250"], 44)).toEqual(["b…100", "b…250"]);
  expect(all(["user:42=alice", "user:42=bob"], 70)).toEqual(["use…alice", "use…=bob"]);
  expect(all(["user:42=alice", "user:43=alice"], 70)).toEqual(["…42=alice", "…43=alice"]);
});

test("a list of pairs never joins one key to another's value", () => {
  expect(shortened("x=1 y=green z=3", 50, SIZE)).toBe("x=1 y…");
});

test("a list keeps its end if its first value doesn't fit", () => {
  expect(shortened("balance=100 leader=node-b", 70, SIZE)).toBe("…r=node-b");
});

test("an emoji or an accented letter is never split", () => {
  for (const letter of ["👩‍👩‍👧", "🇬🇧", "e\u0301"])
    for (let room = 20; room < 140; room += 7)
      expect(shortened(`k=${letter.repeat(20)}`, room, SIZE).replaceAll(letter, "")).toMatch(/^[k=…]+$/);
});
