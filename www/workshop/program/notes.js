// Turns the trace of an event into the notes that the editor shows: what the event was, which variables it
// changed, and on which lines.

import { truncate } from "../../ui/format.js";
import { formatChange, formatCommand, formatValue, hasFields, isCommand } from "./format.js";
import { LIMITS } from "./limits.js";

/** @import { Trace } from "./inside/tracer.js" */
/** @import { Mistake, StepNotes } from "./types" */

/**
 * The two lines of a server's state, as the program's line `line` left them.
 * @typedef {{ line: number, state: string }} Snapshot
 */

/** Changes are reported down to names such as `server.disk.log`. */
const MAX_LEVELS = 3;
const MAX_CHANGES = 100;

/**
 * @param {string} request
 * @param {{ kinds: string[], timers: string[], diskName: string }} program
 * @param {Trace & { snapshots: Snapshot[], error: Mistake | null }} trace
 * @returns {StepNotes}
 */
export function writeNotes(
  request,
  { kinds, timers, diskName },
  { lines, output, warnings, snapshots, error },
) {
  const [server, memory, disk, event] = request.split("\n");
  // A server that is starting has no earlier values, and an event that fails has no effect.
  const history = memory && !error ? [{ line: 0, state: `${memory}\n${disk}` }, ...snapshots] : [];

  return {
    server: JSON.parse(server)[0],
    event: describeEvent(JSON.parse(event), kinds, timers),
    lines,
    changes: findChanges(history, diskName),
    output: output.map(({ line, values }) => {
      const texts = values.map((value) =>
        "text" in value ? value.text : formatValue(JSON.parse(value.json)),
      );
      return { line, text: truncate(texts.join(" "), LIMITS.outputLength) };
    }),
    warnings,
    error,
  };
}

/**
 * @param {any[]} event
 * @param {string[]} kinds
 * @param {string[]} timers
 * @returns {StepNotes["event"]}
 */
function describeEvent([type, subject, from, message], kinds, timers) {
  if (type === "timer") return { type, name: timers[subject] };
  if (type === "request") return { type, command: formatCommand(subject) };
  if (type !== "message") return { type: "start" };

  const fields = hasFields(message)
    ? Object.entries(message)
        .filter(([name]) => name !== "$type")
        .map(([name, value]) => `${name}: ${formatValue(value, true)}`)
    : [formatValue(message, true)];
  return { type, kind: kinds[subject], from, fields: truncate(fields.join(", "), LIMITS.outputLength) };
}

/**
 * @param {Snapshot[]} history
 * @param {string} diskName
 * @returns {StepNotes["changes"]}
 */
function findChanges(history, diskName) {
  const states = history.map(({ state }) => {
    const [memory, disk] = state.split("\n");
    const { $store, $applied, $shared, $anchors, ...variables } = JSON.parse(memory);
    return { ...(disk ? { [diskName]: JSON.parse(disk) } : {}), ...variables, $store };
  });

  return differences(states[0], states.at(-1), [])
    .slice(0, MAX_CHANGES)
    .map((path) => {
      const values = states.map((state) => path.reduce(field, state));
      const final = JSON.stringify(values.at(-1));
      const last = values.findLastIndex((value) => JSON.stringify(value) !== final) + 1;

      const keys = path.slice(1).map((key) => (/^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${key}]`));
      const name = (path[0] === "$store" ? "store" : path[0]) + keys.join("");
      return {
        name: truncate(name, 60),
        ...formatChange(values[0], values.at(-1)),
        line: history[last].line,
      };
    });
}

/**
 * @param {any} object
 * @param {string} key
 */
const field = (object, key) => (hasFields(object) && Object.hasOwn(object, key) ? object[key] : undefined);

/**
 * Returns the paths at which two values differ.
 * @param {any} before
 * @param {any} after
 * @param {string[]} path
 * @returns {string[][]}
 */
function differences(before, after, path) {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];

  const canDescend = [before, after].every(
    (value) => hasFields(value) && (!path.length || !isCommand(value)),
  );
  if (!canDescend || path.length === MAX_LEVELS || before.$type !== after.$type) return [path];

  const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
  return [...keys].flatMap((key) => differences(field(before, key), field(after, key), [...path, key]));
}
