// Checks the page's manually written types, such as the timeline window and string unions, against real
// engine results. Each result is emitted as a typed literal, and the compiler reports any mismatch.

import { expect, test } from "vitest";
import { open, scenarios, toScriptEnd } from "../engines.js";
import { compilerErrors } from "./compiler.js";

/** Every fifth scenario is sampled, or all of them with CAMPAIGN=full. */
const STRIDE = process.env.CAMPAIGN === "full" ? 1 : 5;

const TYPES =
  'import type { Explanation, Frame, Heard, Info, Moment, RuleView, TimelineWindow } from "../../www/engine/types";';

/**
 * Formats a value as a TypeScript literal. Numbers and prose are normalised, since only single words can be
 * members of a union.
 */
function literal(value) {
  if (value instanceof Float64Array) return "new Float64Array()";
  if (typeof value === "number") return "0";
  if (typeof value === "string" && /[ \d]/.test(value)) return '"…"';
  if (Array.isArray(value)) {
    const parts = value.map(literal);
    // None of these types has a tuple longer than two.
    return `[${parts.length > 2 ? [...new Set(parts)] : parts}]`;
  }
  if (value === null || typeof value !== "object") return JSON.stringify(value) ?? "undefined";
  return `{${Object.entries(value).map(([key, part]) => `${JSON.stringify(key)}:${literal(part)}`)}}`;
}

/** Returns engine results paired with their type names. */
async function answers() {
  const all = [];
  const sources = ["www/lessons", "tests/data/counterexamples", "tests/data/behaviours"].flatMap((folder) =>
    scenarios(folder),
  );
  for (const { text } of sources.filter((_, n) => n % STRIDE === 0)) {
    const run = await open(text);
    const end = toScriptEnd(run);
    for (const position of [Math.ceil(end / 2), end]) {
      run.seek(position);
      all.push(["Frame", run.frame()], ["Explanation", run.explain(position)]);
    }
    all.push(["Info", run.info()], ["RuleView[]", run.rules()], ["Moment[]", run.moments(0, end)]);
    all.push(["TimelineWindow", run.window(0, run.frame().at, 800, "time")], ["Heard[]", run.heard("n1")]);
  }
  return all;
}

test("real results have the types that the page expects", async () => {
  const sampled = new Set((await answers()).map(([type, value]) => `${type} = ${literal(value)};`));
  const declarations = [...sampled].map((one, index) => `export const a${index}: ${one}`);
  for (const word of ["turning", "leading", "unknown", "safety", "refused"])
    expect(declarations.some((one) => one.includes(`"${word}"`))).toBe(true);
  expect(compilerErrors(TYPES, declarations)).toBe("");
  expect(compilerErrors(TYPES, ['export const wrong: Moment["grade"] = "loud";'])).toContain('"loud"');
}, 300_000);
