// Loads, plays and attacks programs in this thread, with the real engine and interpreter.

import { readFileSync } from "node:fs";
import { loadEngine } from "../../../scripts/build/engine.mjs";
import { openInterpreter } from "../../../www/workshop/program/interpreter.js";

export const { Attack, Program, Run } = await loadEngine("program");

/** How far a run advances between two looks at its script, in microseconds. */
const STRIDE = 20_000;

/** @type {import("../../../www/workshop/program/types").Interpreter | undefined} */
let interpreter;

/** @param {string} name a path in www/workshop, without the extension */
export const shipped = (name) =>
  readFileSync(new URL(`../../../www/workshop/${name}.js`, import.meta.url), "utf8");

/**
 * Makes a program the engine's current one, and returns its interpreter.
 * @param {string} source
 * @param {string} [stage]
 */
export async function load(source, stage = "retries") {
  interpreter?.close();
  interpreter = await openInterpreter(source);
  const { kinds, timers, step, variables } = interpreter;
  Program.load(kinds, timers, stage, step, variables().layout);
  return interpreter;
}

/**
 * Plays a script to its end.
 * @param {string} script
 */
export function play(script) {
  const run = Run.fromText(`consensus 1\nprotocol program\nclient-retries 255\n\n${script}\n`);
  for (let at = 0; run.run(at) >= at && !run.frame().scriptDone; at += STRIDE);
  return run;
}

/**
 * Returns the keys of the invariants that a script violates.
 * @param {string} script
 */
export function violated(script) {
  const { broken } = play(script).frame().checks;
  return [...new Set(broken.map(({ key }) => key))];
}

/** Plays the first batch of an attack to its end. */
export function attack(schedules = Program.batchSize()) {
  const batch = Attack.batch(1, 0, schedules, 0);
  while (batch.advance());
  const view = batch.view();
  batch.free();
  return view;
}

/**
 * Plays batches until one fails, without shrinking the failure. Returns that batch and the number of schedules so far.
 * @param {{ seed?: number, from?: number, batches: number }} range
 */
export function firstFailure({ seed = 1, from = 0, batches }) {
  const size = Program.batchSize();
  for (let number = from; number < from + batches; number += 1) {
    const batch = Attack.batch(seed, number, size, 0);
    while (batch.advance() && batch.view().phase === "searching");
    const { phase, failure, schedules } = batch.view();
    batch.free();

    if (phase === "shrinking" || failure) return { batch: number, schedules: number * size + schedules };
  }
  return null;
}
