// Compares the speed of playing and searching with an earlier build of the engine, in Node.

import { readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { setFlagsFromString } from "node:v8";
import { loadEngine } from "../build/engine.mjs";
import { busy } from "./scenarios.mjs";

const PROTOCOLS = ["raft", "paxos", "multi-paxos", "zab"];
/** The sizes of the tasks, which each take a few milliseconds. */
const COMMANDS = 60;
const PLAYED_EVENTS = 1_200;
const SEARCHED_EVENTS = 1_500;
const TURNS = 71;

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
 * Returns the median ratio of two tasks' processor times. Each pair runs back to back, so that a change in the machine's
 * speed affects both.
 * @param {() => void} task
 * @param {() => void} other
 */
function medianRatio(task, other) {
  const timeOf = (/** @type {() => void} */ work) => {
    const before = process.cpuUsage();
    work();
    const { user, system } = process.cpuUsage(before);
    return user + system;
  };

  const ratios = Array.from({ length: TURNS }, () => timeOf(task) / timeOf(other));
  return ratios.sort((a, b) => a - b)[TURNS >> 1];
}

/**
 * @param {import("./measure.mjs").Table} table
 * @param {string} [folder] the `www/wasm` folder of the earlier build
 */
export async function compareWithBaseline(table, folder) {
  if (!folder)
    return console.log("To compare engines, set BASELINE_ENGINE to an earlier build's www/wasm folder.");

  setFlagsFromString("--no-liftoff"); // optimises both engines fully at once, so that neither is still warming up
  const engines = [await loadEngine(), await loadFrom(folder)];
  for (const task of [play, search]) {
    for (const protocol of PROTOCOLS) {
      const [now, before] = engines.map((engine) => () => task(engine, protocol));
      table.row(`${task.name} ${protocol}`, 100 * medianRatio(now, before), "%");
    }
  }
}
