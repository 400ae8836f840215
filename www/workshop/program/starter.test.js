import { expect, test } from "vitest";
import { withStarter } from "./starter.js";
import { WORKSHOP } from "./workshop.js";

const [elect, { starter, solution }] = WORKSHOP;

/** Returns what the starter code adds to a program. */
const added = (source, handled) => withStarter(source, starter, handled).slice(source.trimEnd().length);

test("a program that has none of the starter code gets all of it", () => {
  expect(added(elect.solution)).toBe(`\n\n${starter}`);
});

test("a finished program only gets the instructions", () => {
  expect(added(solution)).toContain("Then extend the handlers");
  expect(added(solution)).not.toMatch(/^on|let \w+ =|at the top/m);
});

test.each([
  ["a constant", "const REPLY = 'AppendEntriesReply'; on(REPLY, f);", []],
  ["another case", 'on("appendEntriesReply", f);', []],
  ["a computed name", 'on(kind + "Reply", f);', ["AppendEntriesReply"]],
  ["half-written code", 'on("AppendEntriesReply", f); "unclosed', []],
])("a handler is recognised under %s", (_, source, handled) => {
  expect(added(source, handled).match(/^on\w*/gm)).toEqual(["onRequest"]);
});

test("a handler in a comment doesn't count", () => {
  expect(added("// onRequest(f);")).toMatch(/^onRequest/m);
});
