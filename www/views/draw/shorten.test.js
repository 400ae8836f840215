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

/** Returns the labels that a text gets as its room shrinks to some pixels. */
function formsOf(text, others, least) {
  const rooms = Array.from({ length: 400 - least }, (_, n) => 400 - n);
  return [...new Set(rooms.map((room) => shortened(text, room, SIZE, others)))];
}

test.each([
  ["flags/checkout/new-cart=on", "flags/checkout/new-cart=off", ["…/new-cart=on", "…=on"], 44],
  ["get flags/checkout/new-cart", "flags/checkout/new-cart=on", ["get …/new-cart", "get …"], 44],
  ["flags/checkout/new-cart", "flags/checkout/new-cart=on", ["…/new-cart"], 78],
  ["flags/checkout/new-cart→on", "get flags/checkout/new-cart", ["…/new-cart→on", "…→on"], 44],
  ["flags/checkout/new-cart=on", "x=1", ["…/new-cart=on"], 100],
  ["accounts/alice/balance=15", "accounts/bob/balance=25", ["…/alice/…=15"], 95],
  ["app.prod.leader=a", "app.leader=b", ["…prod…=a"], 85],
  ["featureFlagsCheckoutNewCart=on", "featureFlagsCheckoutOldCart=off", ["…New…=on"], 80],
  ["заказы/север/склад=1", "заказы/запад/склад=2", ["…/север/…=1"], 100],
  ["cas a/lock worker-1 worker-2", "get a/lock", ["cas … worker-1 worker-2", "cas … worker-2"], 105],
])("%s next to %s only loses whole words, and has one short form of its key", (text, other, forms, least) => {
  expect(formsOf(text, [text, other], least)).toEqual([text, ...forms]);
});

test("letters are only cut from a word that still doesn't fit, and from the key before the value", () => {
  expect(all(["accounts/balance=100", "name=Bo"], 85)).toEqual(["…/bal…=100", "name=Bo"]);
  expect(all(["user:42=alice", "user:43=alice"], 70)).toEqual(["…42=alice", "…43=alice"]);
});

test("a list of pairs never joins one key to another's value", () => {
  expect(shortened("x=1 y=green z=3", 50, SIZE)).toBe("… z=3");
});

test("a list keeps its end if its first value doesn't fit", () => {
  expect(shortened("balance=100 leader=node-b", 70, SIZE)).toBe("…r=node-b");
});

test("an emoji or an accented letter is never split", () => {
  for (const letter of ["👩‍👩‍👧", "🇬🇧", "e\u0301"])
    for (let room = 20; room < 140; room += 7)
      expect(shortened(`k=${letter.repeat(20)}`, room, SIZE).replaceAll(letter, "")).toMatch(/^[k=…]+$/);
});
