// The games quote the results of exhaustive searches, which are stored in explored.json. This script reruns
// each search and checks that the result is unchanged. To run it on its own, use `node
// scripts/test/games.mjs`.

import { readFileSync } from "node:fs";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { buildCli } from "../cargo.mjs";
import { at, main, output, say } from "../tools.mjs";
import { CARGO_CAMPAIGN } from "./runners.mjs";
import { formatTally, NONE } from "./tally.mjs";

const GAMES = ["paxos", "raft"];

/**
 * Drops the memory usage from a result, since it depends on the machine.
 * @param {Record<string, unknown>} result
 */
function withoutMemory({ bytes, ...answer }) {
  return answer;
}

export async function games() {
  say("rerunning the games' exhaustive searches");
  // The Rust campaigns build the CLI too. Sharing their build saves a release build, which takes minutes.
  const program = await buildCli([...CARGO_CAMPAIGN, "--no-run"]);
  const tally = { ...NONE };
  for (const game of GAMES) {
    const cwd = at("www", "playground", "games", game);
    for (const { by, answer } of JSON.parse(readFileSync(path.join(cwd, "explored.json"), "utf8"))) {
      const [, ...args] = by.split(" ");
      const lines = output([program, ...args], { cwd }) ?? "{}"; // progress lines, then the result
      const found = JSON.parse(lines.split("\n").at(-1));
      const isSame = isDeepStrictEqual(withoutMemory(found), withoutMemory(answer));
      console.log(`${isSame ? "same" : "CHANGED"}  ${found.states} states  ${by}`);
      tally[isSame ? "passed" : "failed"] += 1;
    }
  }
  return tally;
}

if (import.meta.main)
  await main(async () => {
    const tally = await games();
    console.log(`\n${formatTally(tally)}`);
    process.exitCode = tally.failed > 0 ? 1 : 0;
  });
