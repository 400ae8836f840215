// Compares the speed of playing and searching with an earlier build of the engine, in Node.

import { readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { loadEngine } from "../build/engine.mjs";
import { bestOf } from "./measure.mjs";
import { busy } from "./scenarios.mjs";

const PROTOCOLS = ["raft", "paxos", "multi-paxos", "zab"];
/** The sizes of the tasks, which each take a few milliseconds. */
const COMMANDS = 60;
const PLAYED_EVENTS = 1_200;
const SEARCHED_EVENTS = 1_500;

/** @param {string} folder */
async function loadFrom(folder) {
  const bindings = await import(pathToFileURL(path.join(folder, "engine.js")).href);
  bindings.initSync({ module: readFileSync(path.join(folder, "engine_bg.wasm")) });
  return bindings;
}

function play({ Run }, protocol) {
  const run = Run.fromText(busy(COMMANDS).replace("protocol raft", `protocol ${protocol}`));
  run.seek(PLAYED_EVENTS);
  run.free();
}

function search({ Search }, protocol) {
  const session = Search.ofProtocol(protocol, [], 1, 100_000);
  session.advance(SEARCHED_EVENTS);
  session.free();
}

/**
 * @param {import("./measure.mjs").Table} table
 * @param {string} [folder] the `www/wasm` folder of the earlier build
 */
export async function compareWithBaseline(table, folder) {
  if (!folder)
    return console.log("To compare engines, set BASELINE_ENGINE to an earlier build's www/wasm folder.");

  const engines = [await loadEngine(), await loadFrom(folder)];
  for (const task of [play, search]) {
    for (const protocol of PROTOCOLS) {
      const [now, before] = bestOf(engines.map((engine) => () => task(engine, protocol)));
      table.row(`${task.name} ${protocol}`, (100 * now) / before, "%");
    }
  }
}
