// Measures how long the Share dialog takes to propose a story about a very long run, and how much memory a GIF needs.

import { spawnSync } from "node:child_process";
import { DirectEngine } from "../../www/engine/direct.js";
import { Draft } from "../../www/playground/share/story/draft.js";
import { keepingRun } from "../../www/playground/share/story/script.js";
import { loadEngine } from "../build/engine.mjs";
import { playWithFaults } from "./faults.mjs";
import { atMost } from "./measure.mjs";

const MINUTES = 42;

/** Draws the scenario in its argument as a GIF, and prints the process's peak memory in kilobytes. */
const DRAW_GIF = `
  const { gifOf, openRun } = await import("${new URL("../picture/draw.mjs", import.meta.url)}");
  await gifOf(await openRun({ text: process.argv[1] }), { colours: "light", width: 640 });
  console.log(process.resourceUsage().maxRSS);`;

/**
 * Returns the processor time of a task in milliseconds, so that other work on the machine doesn't count.
 * @param {() => unknown} task
 */
async function timeOf(task) {
  const before = process.cpuUsage();
  await task();
  return process.cpuUsage(before).user / 1e3;
}

/** @param {import("./measure.mjs").Table} table */
export async function measureProposal(table) {
  const { Run } = await loadEngine();
  const run = Run.fromText("consensus 1\nprotocol raft\nservers 5\n");
  const { frame } = playWithFaults(run, MINUTES * 60_000_000);
  const text = run.toText();

  // As in the dialog, every change ends with a new link, which has to play the story once for its fingerprint.
  const scratch = keepingRun(new DirectEngine(Run));
  const link = async () => Run.fromText(await draft.text(scratch)).toLink(false);
  let draft;

  const proposing = await timeOf(async () => {
    draft = await Draft.propose(scratch, text, frame);
    await link();
  });
  const { length } = draft.steps;
  const removing = await timeOf(() => {
    draft.remove(1);
    return link();
  });

  table.row(`proposing ${length} steps after ${MINUTES} minutes of random faults`, proposing, "ms");
  table.row("  removing a step", removing, "ms");
}

/** @param {import("./measure.mjs").Table} table */
export function measureGif(table) {
  const [short, long] = [5, 50].map(peakMemoryOfGif);
  table.row("peak memory for a GIF of 5 steps", short / 1e3, "MB");
  table.row("  of 50 steps, relative to that", long / short, "", atMost(1.5));
}

/** @param {number} steps */
function peakMemoryOfGif(steps) {
  const step = (_, n) => `submit c1 set x=${n}\nrun 300ms\ncaption "Write ${n} is committed."\nstop\n`;
  const story = Array.from({ length: steps }, step).join("");
  const text = `consensus 1\nprotocol raft\nservers 5\nuntil leader within 2s\n${story}`;

  const args = ["--input-type=module", "--eval", DRAW_GIF, text];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  if (status !== 0) throw new Error(stderr);
  return Number(stdout);
}
