import { expect, test } from "vitest";
import { Run } from "./engines.js";

/** Checks a command in a run whose last write was y=3. */
function check(protocol, command) {
  const run = new Run({ protocol });
  run.act("submit y=3");
  run.checkCommand(command);
}

test.each(["get x", "GET  dinner", 'get "two words"'])(
  "“%s” is explained where it could be chosen",
  (read) => {
    expect(() => check("paxos", read)).toThrow("a read would compete");
    expect(() => check("multi-paxos", read)).not.toThrow();
  },
);

test.each(["get=1", "get = 1", "set get=1", "getter=1", "incr x"])("“%s” is a write", (write) => {
  expect(() => check("paxos", write)).not.toThrow();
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
  expect(() => check("multi-paxos", command)).toThrow(`Try \`${example}\`.`);
});

test.each(["Hello", "del x", "set x=1 2"])("“%s” is left for the parser to explain", (command) => {
  expect(() => check("multi-paxos", command)).not.toThrow();
});
