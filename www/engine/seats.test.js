import { expect, test } from "vitest";
import { Run } from "../../tests/javascript/engines.js";
import { seatsFor, usualOrder } from "./seats.js";

const named = (letter, count) => Array.from({ length: count }, (_, n) => ({ name: `${letter}${n + 1}` }));

/** Returns the seats for a script as one line: the servers clockwise, and then the clients. */
function seated(servers, lines, story = ['caption "A story."']) {
  const run = Run.fromText(
    ["consensus 1\nprotocol raft", `servers ${servers}\nclients 2`, ...story, ...lines].join("\n"),
  );
  const seats = seatsFor(run.frame(), run.info());
  return [...seats.servers, ...seats.clients.map((name) => name || "-")].join(" ");
}

test("the usual seats stay if they keep the sides together", () => {
  expect(seated(5, ["partition n4 n5 c1 | n1 n2 n3 c2", "partition n5 n1"])).toBe("n1 n2 n3 n4 n5 c1 c2");
});

test("a story gets the order that keeps most of its sides together, with n1 on top", () => {
  expect(seated(5, ["partition n1 n3 | n2 n4 n5"])).toBe("n1 n3 n2 n4 n5 c1 c2");
  expect(seated(4, ["partition n1 n2 | n3 n4", "partition n1 n4 | n2 n3"])).toBe("n1 n2 n3 n4 c1 c2");
  expect(seated(5, ["partition n1 n3", "partition n1 n2", "partition n1 n2", "partition n1 n5"])).toBe(
    "n1 n2 n3 n4 n5 c1 c2",
  );
});

test("a story's clients take the corners next to their sides", () => {
  expect(seated(5, ["partition n1 n2 c1 | n3 n4 n5 c2"])).toBe("n1 n2 n3 n4 n5 c2 c1");
});

test("a corner stays empty if no client belongs on its side", () => {
  expect(seated(3, ["partition n1 c1 | n2 n3 c2"])).toBe("n1 n2 n3 c1 - c2");
});

test("the user's own partitions don't change the seats", () => {
  expect(seated(5, ["leave", "partition n1 n3"])).toBe("n1 n2 n3 n4 n5 c1 c2");
  expect(seated(5, ["partition n1 n3"], [])).toBe("n1 n2 n3 n4 n5 c1 c2");
});

test("a liar's twin sits next to it", () => {
  expect(usualOrder([...named("n", 4), { name: "n5", twinOf: "n2" }])).toEqual([
    "n1",
    "n2",
    "n5",
    "n3",
    "n4",
  ]);
});
