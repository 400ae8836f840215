// Measures the attack on users' programs: how quickly it finds each planted bug, and whether it accuses a
// correct example.
//
//   node scripts/bench/attack.mjs [BUG…]   attacks each bug with SEEDS seeds (default 10), on all cores
//   node scripts/bench/attack.mjs styles [BUG…]   attacks each Raft bug with every identifier renamed and in classes,
//                                          with SEEDS seeds (default 3), on one core
//   node scripts/bench/attack.mjs correct  attacks each correct example and solution, as it is and renamed, with
//                                          SCHEDULES schedules (default 100,000)
//   node scripts/bench/attack.mjs speed    plays schedules of the Raft example on one core
//   node scripts/bench/attack.mjs first    times the first result for the Raft example against a full pass

import { readFileSync } from "node:fs";
import { CORRECT_EXAMPLES } from "../../tests/javascript/workshop/mutants.js";
import { BUGS, PAXOS_BUGS, plant, READ_INDEX } from "../../tests/javascript/workshop/planted-bugs.js";
import { inClasses, renamed, STYLES } from "../../tests/javascript/workshop/restyled.js";
import { THREADS } from "../../www/workshop/cli/threads.js";
import { attackWith, DEFAULT_SCHEDULES } from "../../www/workshop/program/coordinator.js";
import { openInterpreter } from "../../www/workshop/program/interpreter.js";
import { buildEngines, loadEngine } from "../build/engine.mjs";
import { at, main } from "../tools.mjs";

const SEEDS = Number(process.env.SEEDS ?? 10);
const STYLE_SEEDS = Number(process.env.SEEDS ?? 3);
const SCHEDULES = Number(process.env.SCHEDULES ?? 100_000);
/** The number of batches that the speed is measured over, after one to warm up. */
const BATCHES = 6;
/** The workshop's stages that have a solution of their own. The last stage's is the Raft example. */
const SOLVED_STAGES = ["elect", "replicate", "crashes", "partitions"];

/** @param {string} name */
const example = (name) => readFileSync(at("www", "workshop", "examples", `${name}.js`), "utf8");

/** @param {string} stage */
const solution = (stage) => readFileSync(at("www", "workshop", "stages", `${stage}.js`), "utf8");

/** @param {number[]} numbers */
const median = (numbers) => numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)];

/** @param {string[]} names */
async function findBugs(names) {
  console.log("bug, seeds found, median and maximum of: schedules, seconds (with shrinking), steps");
  for (const name of names) {
    const [key, edits] = name in PAXOS_BUGS ? ["paxos", PAXOS_BUGS[name]] : ["raft", BUGS[name]];
    const program = { source: plant(example(key), edits), stage: CORRECT_EXAMPLES[key] };
    const found = [];
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const start = performance.now();
      const result = await attackWith(THREADS, program, { seed });
      const seconds = Math.round((performance.now() - start) / 100) / 10;
      if (result.verdict === "broken") found.push([result.schedules, seconds, result.failure.steps]);
    }
    const columns = [0, 1, 2].map((column) => found.map((figures) => figures[column]));
    const figures = found.length > 0 ? columns.flatMap((all) => [median(all), Math.max(...all)]) : [];
    const cells = [`${found.length}/${SEEDS}`, ...figures].map((cell) => String(cell).padStart(7));
    console.log(name.padEnd(26) + cells.join(""));
  }
}

/**
 * Searches for each bug in the renamed program. Batches share nothing, so the other styles only have to play the batch
 * that failed. They should fail at the very same schedule.
 * @param {string[]} names
 */
async function compareStyles(names) {
  const { firstFailure, load, Program } = await import("../../tests/javascript/workshop/harness.js"); // needs the engine
  const { renamed: _, ...otherStyles } = STYLES;
  console.log(`bug, seed, schedules until it's found: renamed, ${Object.keys(otherStyles).join(", ")}`);

  for (const name of names) {
    const source = plant(example("raft"), BUGS[name]);
    for (let seed = 1; seed <= STYLE_SEEDS; seed += 1) {
      await load(renamed(source));
      const found = [firstFailure({ seed, batches: DEFAULT_SCHEDULES / Program.batchSize() })];
      const range = found[0]
        ? { from: found[0].batch, batches: 1 }
        : { batches: DEFAULT_SCHEDULES / Program.batchSize() };

      for (const restyle of Object.values(otherStyles)) {
        await load(restyle(source));
        found.push(firstFailure({ seed, ...range }));
      }
      const cells = [seed, ...found.map((one) => one?.schedules ?? "missed")];
      console.log(name.padEnd(26) + cells.map((cell) => String(cell).padStart(8)).join(""));
    }
  }
}

async function attackCorrect() {
  const originals = [
    ...Object.entries(CORRECT_EXAMPLES).map(([name, stage]) => ({ name, stage, source: example(name) })),
    ...SOLVED_STAGES.map((stage) => ({ name: stage, stage, source: solution(stage) })),
    { name: "raft with read index", stage: "retries", source: plant(example("raft"), READ_INDEX) },
    { name: "raft in classes", stage: "retries", source: inClasses(example("raft")) },
  ];
  const programs = originals.flatMap((one) => [
    one,
    { ...one, name: `${one.name}, renamed`, source: renamed(one.source) },
  ]);

  for (const { name, ...program } of programs) {
    const result = await attackWith(THREADS, program, { schedules: SCHEDULES });
    const verdict =
      result.verdict === "passed" ? `no failure in ${SCHEDULES} schedules` : JSON.stringify(result);
    console.log(`${name.padEnd(32)}${verdict}`);
  }
}

async function timeFirstResult() {
  const start = performance.now();
  const seconds = () => (performance.now() - start) / 1000;
  let first = Number.NaN;
  const onFirstResult = () => {
    first = seconds();
  };
  await attackWith(THREADS, { source: example("raft"), stage: "retries" }, { onFirstResult });
  const full = seconds();
  console.log(`${first.toFixed(1)} s to the first result, and ${full.toFixed(1)} s to a pass`);
  console.log(`The first result takes ${(first / full).toFixed(2)} of the time`);
}

async function measureSpeed() {
  const { Attack, Program } = await loadEngine("program");
  const { kinds, timers, step, variables } = await openInterpreter(example("raft"));
  let inInterpreter = 0;
  const timedStep = (/** @type {string} */ request) => {
    const start = performance.now();
    const response = step(request);
    inInterpreter += performance.now() - start;
    return response;
  };
  Program.load(kinds, timers, "retries", timedStep, variables().layout);
  const play = (/** @type {number} */ number) => {
    const batch = Attack.batch(1, number, Program.batchSize(), 0);
    while (batch.advance());
    batch.free();
  };
  play(BATCHES);
  inInterpreter = 0;
  const start = performance.now();
  const before = Program.statistics();
  for (let number = 0; number < BATCHES; number += 1) play(number);
  const elapsed = performance.now() - start;
  const after = Program.statistics();
  const events = after.events - before.events;
  const interpreted = after.interpreted - before.interpreted;
  const schedules = BATCHES * Program.batchSize();
  console.log(`${Math.round((1000 * schedules) / elapsed)} schedules a second`);
  console.log(
    `${Math.round(events / schedules)} events per schedule, ${Math.round(interpreted / schedules)} of them interpreted`,
  );
  console.log(`${Math.round((1000 * inInterpreter) / interpreted)} µs per interpreted event`);
  console.log(`${Math.round((100 * inInterpreter) / elapsed)} % of the time is spent in the interpreter`);
}

await main(async (args) => {
  await buildEngines(["program"]);
  if (args[0] === "correct") await attackCorrect();
  else if (args[0] === "styles") await compareStyles(args.length > 1 ? args.slice(1) : Object.keys(BUGS));
  else if (args[0] === "speed") await measureSpeed();
  else if (args[0] === "first") await timeFirstResult();
  else await findBugs(args.length > 0 ? args : Object.keys({ ...BUGS, ...PAXOS_BUGS }));
});
