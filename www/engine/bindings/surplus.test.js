import { expect, test } from "vitest";
import { checkedArguments } from "./arguments.js";

/** Returns a function that checks its arguments as one of a run's methods does. */
function method(name) {
  return (...args) => checkedArguments(name, args);
}

test.each([
  ["step", [10], "no arguments", "10"],
  ["heal", ["n1", "n2"], "no arguments", '"n1"'],
  ["heal", [["n1", "n2"]], "no arguments", '["n1","n2"]'],
  ["crash", ["n1", "n2"], "1 argument", '"n2"'],
  ["drop", [3, 4], "1 argument", "4"],
  ["partition", [[["n1"]], [["n2"]]], "1 argument", '[["n2"]]'],
  ["submit", ["c1", "n1", "x=1", "y=2"], "3 arguments", '"y=2"'],
])("%s %j throws because of its surplus argument", (name, given, count, surplus) => {
  expect(() => method(name)(...given)).toThrow(
    `${name}() takes ${count}, but got the extra argument ${surplus}`,
  );
});

test("a method that is passed as a callback drops what it doesn't take", async () => {
  const [stepBack, restart] = [method("stepBack"), method("restart")];
  expect(["n1", "n2"].map(restart)).toEqual([["n1"], ["n2"]]);
  expect(() => new Set(["n1"]).forEach(restart)).not.toThrow();
  expect([1, 2].map(stepBack)).toEqual([[], []]);
  expect([stepBack(new Event("click")), restart("n1", new Event("click"))]).toEqual([[], ["n1"]]);

  const results = [undefined, true, 2_000_000, { at: 0 }, [true], []];
  for (const result of results) expect(await Promise.resolve(result).then(stepBack)).toEqual([]);
});
