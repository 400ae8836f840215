import { expect, test } from "vitest";
import { submitCall } from "./typed-command.js";

const SINGLE = { protocol: { name: "Paxos", slots: true, findsLeader: false } };
const LOG = { protocol: { name: "Multi-Paxos", slots: true, findsLeader: true } };
const NEXT = { write: "set y=4", read: "get y" };

test.each(["get x", "GET  dinner", 'get "two words"'])(
  "“%s” is explained where it could be chosen",
  (read) => {
    expect(() => submitCall(SINGLE, NEXT, "c1", null, read)).toThrow("a read would compete");
    expect(submitCall(LOG, NEXT, "c1", null, read)).toEqual(["submit", ["c1", null, read]]);
  },
);

test.each(["get=1", "get = 1", "set get=1", "getter=1", "incr x"])("“%s” is a write", (write) => {
  expect(submitCall(SINGLE, NEXT, "c1", "n1", write)).toEqual(["submit", ["c1", "n1", write]]);
});

test.each([
  ["", "set y=4"],
  ["set x 1", "set y=4"],
  ["SET x=", "set y=4"],
  ["x =", "set y=4"],
  ["get", "get y"],
  ['append "two words"', "append y a"],
  ["cas x 1", "cas y 1 2"],
])("the unfinished “%s” gets the example “%s”", (command, example) => {
  expect(() => submitCall(LOG, NEXT, "c1", null, command)).toThrow(`Try \`${example}\`.`);
});
