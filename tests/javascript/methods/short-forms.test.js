// What a programmer types first either works, or says what to write instead.

import { expect, test } from "vitest";
import { Run } from "../engines.js";

test("a run starts from settings in any order, or from none", () => {
  const text = "consensus 1\nprotocol zab\nservers 5\nclients 2\nseed 7\n";
  expect(new Run({ seed: 7, clients: 2, servers: 5, protocol: "zab" }).toText()).toBe(
    Run.fromText(text).toText(),
  );
  expect(new Run().toText()).toBe(Run.fromText("consensus 1\nprotocol raft\n").toText());
});

test.each([
  [["set x=1"], "submit c1 set x=1"],
  [["n2", "set x=1"], "submit c1 -> n2 set x=1"],
  [["c2", "set x=1"], "submit c2 set x=1"],
])("submit accepts %j", (args, line) => {
  const run = new Run({ clients: 2 });
  run.submit(...args);
  expect(run.toText()).toContain(`\n${line}\n`);
});

test("healing does nothing if no link is cut", () => {
  const run = new Run();
  run.heal();
  expect(run.toText()).toBe(new Run().toText());
});

test.each([
  ["expected one of protocol, servers", () => new Run({ nodes: 5 })],
  ["use Run.fromText(text)", () => new Run("consensus 1")],
  ["did you mean `raft`", () => new Run({ protocol: "rafd" })],
  ["name a server such as n1", () => new Run().partition([["leader"]])],
  ["quotes around a value with spaces", () => new Run().submit("set greeting=hello world")],
  ["`run(time)` lets time pass", () => new Run().act("until leader within 2s")],
])("a plausible but invalid call gets the advice “%s”", (advice, guess) => {
  expect(guess).toThrow(advice);
});
