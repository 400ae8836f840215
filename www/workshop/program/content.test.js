// Runs the examples, the workshop and the lessons on the real interpreter and engine.

import { afterEach, describe, expect, test } from "vitest";
import { loadEngine } from "../../../scripts/build/engine.mjs";
import { EXAMPLES, SUGGESTED_DELETIONS } from "./examples.js";
import { openInterpreter } from "./interpreter.js";
import { LESSONS } from "./lessons.js";
import { withStarter } from "./starter.js";
import { WORKSHOP } from "./workshop.js";

const { Attack, Program } = await loadEngine("program");

/** The budget that a correct program must survive. */
const SCHEDULES = process.env.CAMPAIGN === "full" ? 2_000 : 100;

/** The budget for breaking a faulty program. The search stops at the first failure, usually far sooner. */
const MAX_SCHEDULES = 20_000;

const example = (key) => EXAMPLES.find((one) => one.key === key);

const interpreters = [];
afterEach(() => {
  for (const interpreter of interpreters.splice(0)) interpreter.close();
});

async function load({ source, stage }) {
  const interpreter = await openInterpreter(source);
  interpreters.push(interpreter);
  Program.load(
    interpreter.kinds,
    interpreter.timers,
    stage,
    interpreter.step,
    interpreter.variables().layout,
  );
}

/** Returns whether an attack finds a failure, without shrinking it. */
async function isBroken(program, budget, servers = 0) {
  await load(program);
  const size = Program.batchSize();
  for (let number = 0; number * size < budget; number += 1) {
    const batch = Attack.batch(1, number, Math.min(size, budget - number * size), servers);
    while (batch.advance() && batch.view().phase === "searching");
    const { phase, failure } = batch.view();
    batch.free();
    if (phase === "shrinking" || failure) return true;
  }
  return false;
}

/** Checks that a program works when nothing goes wrong. */
async function expectToWork(program, servers, script) {
  await load(program);
  const text = `consensus 1\nprotocol program\nservers ${servers}\nrun 1s\n${script}\nexpect violations == 0`;
  expect(Program.verify(text)).toMatchObject({ remarks: [], stuck: null });
}

test("every line of every program fits the editor", () => {
  const sources = [
    ...EXAMPLES.map(({ source }) => source),
    ...WORKSHOP.flatMap((one) => [one.starter, one.solution]),
  ];
  expect(sources.flatMap((source) => source.split("\n")).filter((line) => line.length > 76)).toEqual([]);
});

describe("the examples", () => {
  const clusters = EXAMPLES.flatMap((program) => [1, 2, 4].map((servers) => ({ ...program, servers })));

  test.each(clusters)("$key serves a write and a read on a cluster of $servers", (program) =>
    expectToWork(
      program,
      program.servers,
      "submit c1 set x=1\nsubmit c1 get x\nrun 1s\nexpect c1.op[2].reply == 1",
    ),
  );

  test.each(EXAMPLES.filter(({ key }) => key !== "primary-backup"))(
    "$key survives an attack",
    async (program) => {
      expect(await isBroken(program, SCHEDULES)).toBe(false);
    },
  );

  test.each(EXAMPLES)("$key survives an attack on a single server", async (program) => {
    expect(await isBroken(program, SCHEDULES, 1)).toBe(false);
  });

  test("the attack breaks primary-backup", async () => {
    expect(await isBroken(example("primary-backup"), MAX_SCHEDULES)).toBe(true);
  });

  test("the attack breaks PBFT with three servers", async () => {
    expect(await isBroken(example("pbft"), MAX_SCHEDULES, 3)).toBe(true);
  });

  test.each(SUGGESTED_DELETIONS)("the attack breaks Raft without “$label”", async ({ text }) => {
    const { source, stage } = example("raft");
    const lines = source.split("\n");
    const kept = lines.filter((line) => line.trim() !== text);
    expect(kept).toHaveLength(lines.length - 1);
    expect(await isBroken({ source: kept.join("\n"), stage }, MAX_SCHEDULES)).toBe(true);
  });
});

describe("the workshop", () => {
  const laterStages = WORKSHOP.slice(1).map((one, index) => ({ ...one, previous: WORKSHOP[index].solution }));

  test("the starters load when they're appended to each other, and don't elect a leader", async () => {
    const source = WORKSHOP.map(({ starter }) => starter).join("\n");
    expect(await isBroken({ source, stage: "elect" }, MAX_SCHEDULES)).toBe(true);
  });

  test.each(WORKSHOP.slice(0, -1))(
    "the solution to $stage survives an attack",
    async ({ stage, solution }) => {
      expect(await isBroken({ source: solution, stage }, SCHEDULES)).toBe(false);
    },
  );

  test("the last solution is the Raft example", () => {
    const { stage, solution } = WORKSHOP.at(-1);
    expect(example("raft")).toMatchObject({ stage, source: solution });
  });

  test.each(laterStages)("$stage breaks the previous solution", async ({ stage, previous, starter }) => {
    expect(await isBroken({ source: withStarter(previous, starter), stage }, MAX_SCHEDULES)).toBe(true);
  });
});

describe.each(LESSONS)("the lesson $key", ({ title, program, text, next }) => {
  test("meets its expectations", async () => {
    await load(program);
    expect(Program.verify(text)).toMatchObject({ remarks: [], stuck: null });
  });

  test("has the same title and program on the page as in its file", () => {
    const [, key, stage] = /^# program \.\.\/examples\/([\w-]+)\.js (\w+)$/m.exec(text);
    expect(program).toEqual({ source: example(key).source, stage });
    expect(text).toContain(`title "${title}"`);
    expect([undefined, ...LESSONS.map((lesson) => lesson.key)]).toContain(next);
  });

  test("has captions of at most 35 words", () => {
    const captions = text.split("\n").filter((line) => line.startsWith("caption "));
    expect(captions.filter((line) => line.split(" ").length - 1 > 35)).toEqual([]);
  });
});
