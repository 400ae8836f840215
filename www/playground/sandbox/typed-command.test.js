import { expect, test } from "vitest";
import { submitCall } from "./typed-command.js";

const SINGLE = { protocol: { name: "Paxos", slots: true, findsLeader: false } };
const LOG = { protocol: { name: "Multi-Paxos", slots: true, findsLeader: true } };

test.each(["get x", "GET  dinner", 'get "two words"'])(
  "“%s” is explained where it could be chosen",
  (read) => {
    expect(() => submitCall(SINGLE, "c1", null, read)).toThrow("a read would compete");
    expect(submitCall(LOG, "c1", null, read)).toEqual(["submit", ["c1", null, read]]);
  },
);

test.each(["get=1", "get = 1", "set get=1", "getter=1", "incr x"])("“%s” is a write", (write) => {
  expect(submitCall(SINGLE, "c1", "n1", write)).toEqual(["submit", ["c1", "n1", write]]);
});
