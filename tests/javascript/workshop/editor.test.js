// Checks the editor's console and its knowledge of the sandbox against the real engine and interpreter.

import { afterAll, expect, test } from "vitest";
import { Engine } from "../../../www/engine/engine.js";
import { THREADS } from "../../../www/workshop/cli/threads.js";
import { ConsoleLines } from "../../../www/workshop/editor/console-lines.js";
import { BUILT_INS } from "../../../www/workshop/editor/undefined-names.js";
import { EXAMPLES } from "../../../www/workshop/program/examples.js";
import { freshProgramCluster } from "../../../www/workshop/program/stages.js";
import { WatchedWorker } from "../../../www/workshop/program/watchdog.js";

const engine = new Engine(() => new WatchedWorker(THREADS.connect));
afterAll(() => engine.close());

const CHATTY = `console.log("boot");\n${EXAMPLES[0].source}`.replaceAll(
  "  noteTerm(m.term);",
  "  noteTerm(m.term); console.log(from, m);",
);

const open = (source, stage = "retries") =>
  engine.open({ program: { source, stage }, ...freshProgramCluster(stage) });

/** Reads the output up to a position into a console, and returns the position at which reading started. */
async function read(lines, until) {
  const slices = [];
  do slices.push(await engine.do("output", until));
  while (!slices.at(-1).isDone);

  for (const slice of slices) lines.add(slice);
  return slices[0].after;
}

/** Returns what the editor shows beside the code when the user steps through the run. */
async function stepThrough(until) {
  const lines = [];
  for (let position = 1; position <= until; position += 1) {
    const [, notes, { at }] = await engine.all([["seek", [position]], ["notes"], ["frame"]]);
    lines.push(
      ...notes.flatMap(({ server, output }) => output.map((one) => ({ position, at, server, ...one }))),
    );
  }
  return lines;
}

/** Returns the text that a program prints when n1 starts. */
async function printedBy(source) {
  await open(source);
  const [{ text }] = await stepThrough(1);
  return text;
}

test("the console has every event's output, and reading it doesn't move the run", async () => {
  await open(CHATTY);
  await engine.all([
    ["seek", [300]],
    ["seek", [40]],
  ]);
  const lines = new ConsoleLines();
  await read(lines, 100);
  expect(await read(lines, 300)).toBe(100);

  expect((await engine.do("frame")).position).toBe(40);
  expect(lines.all.length).toBeGreaterThan(200);
  expect(lines.all).toEqual(await stepThrough(300));
});

test("acting in the past only replaces the output from there on, and another program replaces it all", async () => {
  await open(CHATTY);
  await engine.do("seek", 100);
  const lines = new ConsoleLines();
  await read(lines, 100);

  await engine.all([
    ["seek", [30]],
    ["act", ["crash n2"]],
    ["act", ["restart n2"]],
    ["seek", [100]],
  ]);
  expect(await read(lines, 100)).toBe(30);
  expect(lines.all).toEqual(await stepThrough(100));

  await open(EXAMPLES[0].source);
  await read(lines, 100);
  expect(lines.all).toEqual([]);
});

test("a liar's second copy prints under the name that the picture gives it", async () => {
  await open('setTimer("t", 10); onTimer("t", () => console.log(me));', "byzantine");
  await engine.do("seek", 6);
  const lines = new ConsoleLines();
  await read(lines, 6);
  expect(lines.all.map(({ server, text }) => `${server} ${text}`)).toContain("n5 n1");
});

test("the editor knows exactly the globals that the sandbox has", async () => {
  const names = await printedBy('console.log(Object.getOwnPropertyNames(globalThis).join(" "));');
  expect(names.split(" ").sort()).toEqual(BUILT_INS.toSorted());
});
