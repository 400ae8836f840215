// Calls the engine's methods in random order with arguments of every type, as a third-party page might. Every
// call must return or throw a descriptive error without hanging, and the run's text and link must still
// replay it.
//
// `npm run verify:full` makes 50,000 calls. To choose the count and seed, use `CALLS=200000 SEED=7 npx
// vitest run tests/javascript/methods/any-calls.test.js`.

import { expect, test } from "vitest";
import { PARAMETERS } from "../../../www/engine/bindings/arguments.js";
import { isFatal } from "../../../www/engine/errors.js";
import { RunTable } from "../../../www/engine/run-table.js";
import { Run, scenarios } from "../engines.js";

const CALLS = Number(process.env.CALLS ?? (process.env.CAMPAIGN === "full" ? 50_000 : 1_500));
const SEED = Number(process.env.SEED ?? 1);
/** The maximum number of calls on one run. */
const MAX_CALLS_PER_RUN = 60;
/** How many calls are made between replay checks. */
const CHECK_INTERVAL = 20;
/** The maximum CPU time for one call, in milliseconds. */
const LONGEST_MS = 20_000;

/** Returns a seeded generator of random numbers in [0, 1). */
function seededRandom(seed) {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}

const roll = seededRandom(SEED);
const below = (limit) => Math.floor(roll() * limit);
const oneOf = (list) => list[below(list.length)];

/** Values that are invalid for almost every method. */
const ODD = [
  undefined,
  null,
  Number.NaN,
  Number.NEGATIVE_INFINITY,
  -1,
  0.5,
  2 ** 32,
  -1e300,
  10n,
  true,
  "",
  " ",
  "n99",
  "n1\ncrash n2",
  "é",
  "n1\u0000\u202e",
  "x".repeat(5_000),
  {},
  [],
  [null],
  [[]],
  Symbol("odd"),
  () => "n1",
];

const node = (frame) => oneOf(frame.nodes).name;
const place = (frame) => oneOf([node(frame), node(frame), "c1", "leader"]);
const span = () => below(2_000_000);
const position = (frame) => below(frame.position + 50);
const line = (frame) => below(frame.line + 5);
const instant = (frame) => frame.at + span();

/**
 * Generators of valid values, by parameter name. All other parameters are booleans.
 * @type {Record<string, (frame: any, rules: any[]) => unknown>}
 */
const VALID_VALUES = {
  node,
  place,
  client: () => "c1",
  command: () => oneOf(["set x=1", "get x", "append x 2"]),
  timer: (frame) => oneOf(frame.nodes.flatMap(({ timers }) => timers))?.key ?? "election",
  a: place,
  b: place,
  groups: (frame) => [[node(frame)], ["c1"]],
  message: (frame) => oneOf(frame.messages)?.id ?? 0,
  micros: span,
  line,
  answer: () => below(3),
  position,
  at: instant,
  until: instant,
  rule: (_, rules) => oneOf(rules).key,
  option: () => oneOf(["pre-vote", "accepted-to-all", "sync-before-read"]),
  value: () => oneOf(["on", "off"]),
  id: () => below(4),
  about: (frame) =>
    oneOf([`${node(frame)}.term`, "leader", `${node(frame)}.log[1]`, `event ${position(frame)}`]),
  pixels: () => below(2_000),
  scale: () => oneOf(["time", "steps"]),
  "moments.from": position,
  "moments.to": position,
  "window.from": position,
  "window.to": position,
  "cut.from": place,
  "cut.to": place,
  "submit.target": (frame) => oneOf([null, node(frame)]),
  "actions.target": (frame) => oneOf([node(frame), "c1", "n1-n2", "m1", ""]),
  "act.line": (frame) =>
    oneOf([`hold messages ${node(frame)}->*`, "release messages", `hold timers`, "release timers"]),
};

/** Methods that change the run, which are called more often. */
const OFTEN = [
  "act",
  "crash",
  "restart",
  "deliver",
  "submit",
  "run",
  "seek",
  "nextMoment",
  "proceed",
  "switchRule",
  "leave",
];
const METHODS = [
  ...Object.keys(PARAMETERS).filter((method) => !method.startsWith("from")),
  ...OFTEN,
  ...OFTEN,
];

function anyCall(frame, rules) {
  const method = oneOf(METHODS);
  const args = Object.keys(PARAMETERS[method]).map((name) =>
    roll() < 0.08 ? oneOf(ODD) : validArgument(method, name, frame, rules),
  );
  return [method, args];
}

function validArgument(method, name, frame, rules) {
  const fits = VALID_VALUES[`${method}.${name}`] ?? VALID_VALUES[name];
  return fits ? fits(frame, rules) : roll() < 0.5;
}

/** Checks that a run's text and link both reproduce it. */
function checkReplay(table, made) {
  const saved = table.do(0, ["toText"]);
  const link = table.do(0, ["toLink", [false]]);
  table.do(1, ["fromText", [saved]]);
  expect(table.do(1, ["toText"]), made()).toBe(saved);
  // The link includes the run's fingerprint.
  expect(table.do(1, ["toLink", [false]]), `${made()}\n${saved}`).toBe(link);
  table.do(1, ["fromLink", [link]]);
  expect(table.do(1, ["differs"]), `${made()}\n${saved}`).toBe(undefined);
  expect(table.do(1, ["toText"]), made()).toBe(saved);
}

function makeCall(table, call, made) {
  const began = process.cpuUsage();
  try {
    table.do(0, call);
  } catch (error) {
    if (isFatal(error) || !(error instanceof Error) || !error.message || error instanceof TypeError)
      throw new Error(`${error}\n${made()}`, { cause: error });
  }
  expect(process.cpuUsage(began).user / 1_000, made()).toBeLessThan(LONGEST_MS);
}

test(
  "every call returns or fails cleanly, and the resulting run can be replayed",
  async () => {
    const all = ["www/lessons", "www/content/starts", "tests/data/counterexamples"].flatMap(scenarios);
    let left = CALLS;
    while (left > 0) {
      const { path, text } = oneOf(all);
      const table = new RunTable(Run);
      table.do(0, ["fromText", [text]]);
      const rules = table.do(0, ["rules"]);
      const calls = [];
      const describeCalls = () =>
        `${path}\n${calls.map(([method, args]) => `${method}(${args.map(formatValue)})`).join("\n")}`;
      for (let n = Math.min(left, 1 + below(MAX_CALLS_PER_RUN)); n > 0; n -= 1, left -= 1) {
        calls.push(anyCall(table.do(0, ["frame"]), rules));
        makeCall(table, calls.at(-1), describeCalls);
        if (calls.length % CHECK_INTERVAL === 0) checkReplay(table, describeCalls);
      }
      checkReplay(table, describeCalls);
      table.close();
    }
  },
  60_000 + CALLS * 60,
);

function formatValue(value) {
  if (typeof value === "function") return "() => …";
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}
