// Checks the attack on users' programs by mutation: every small change to a correct example must be rejected,
// unless it's listed as harmless or as a known miss. To run it on its own, use `node scripts/test/mutants.mjs
// [EXAMPLE…]`.

import { readFileSync } from "node:fs";
import { CORRECT_EXAMPLES, mutantsOf } from "../../tests/javascript/workshop/mutants.js";
import { HARMLESS, MISSED } from "../../tests/javascript/workshop/surviving-mutants.js";
import { THREADS } from "../../www/workshop/cli/threads.js";
import { attackWith, DEFAULT_SCHEDULES } from "../../www/workshop/program/coordinator.js";
import { buildEngines } from "../build/engine.mjs";
import { at, main, say } from "../tools.mjs";
import { formatTally, NONE } from "./tally.mjs";

/** A harmless mutant uses its whole budget, so it gets a small one. That still catches a mistaken entry. */
const HARMLESS_SCHEDULES = 1_000;

/** @param {string[]} [names] the examples to mutate */
export async function mutants(names = Object.keys(CORRECT_EXAMPLES)) {
  say("attacking the examples' mutants");
  await buildEngines(["program"]);
  const tally = { ...NONE };
  for (const example of names) {
    const stage = CORRECT_EXAMPLES[example];
    const original = readFileSync(at("www", "workshop", "examples", `${example}.js`), "utf8");
    for (const { name, source } of mutantsOf(original)) {
      if (name in MISSED[example]) {
        console.log(`known miss  ${example}, ${name}`);
        continue;
      }
      const isHarmless = name in HARMLESS[example];
      const schedules = isHarmless ? HARMLESS_SCHEDULES : DEFAULT_SCHEDULES;
      const { verdict } = await attackWith(THREADS, { source, stage }, { schedules });
      const isRight = isHarmless === (verdict === "passed");
      console.log(`${(isRight ? verdict : `WRONGLY ${verdict}`).padEnd(11)} ${example}, ${name}`);
      tally[isRight ? "passed" : "failed"] += 1;
    }
  }
  return tally;
}

if (import.meta.main)
  await main(async (args) => {
    const tally = await mutants(args.length > 0 ? args : undefined);
    console.log(`\n${formatTally(tally)}`);
    process.exitCode = tally.failed > 0 ? 1 : 0;
  });
