// Turns a command that the user has typed in the sandbox into a call.

import { decidesOneValue } from "../../engine/terms.js";

/** @import { NextRequests } from "../../engine/types" */

/** Matches a read, but not a write to a key that is called `get`. */
const READ = /^get\s+[^\s=]/i;
/** Matches the start of a write, with or without `set`, and an empty command. */
const WRITE = /^(set(\s|$)|[^\s=]*\s*=|$)/;
/** Matches a write with a key and a value. */
const WHOLE_WRITE = /.=\s*\S/;
/** Matches a quoted key or value, which counts as one word. */
const QUOTED = /"(?:[^"\\]|\\.)*"/g;
/** Examples of what the other operations take after their key. */
const VALUES = new Map(Object.entries({ get: [], incr: [], sync: [], append: ["a"], cas: ["1", "2"] }));

/**
 * Returns a correct example if a command lacks one of its parts. The engine finds every other mistake.
 * @param {string} command
 * @param {NextRequests} next
 */
function exampleFor(command, { write, read }) {
  const outline = command.replace(QUOTED, "q").toLowerCase();
  if (WRITE.test(outline)) return WHOLE_WRITE.test(outline) ? "" : write;

  const [operation, ...parts] = outline.split(/\s+/);
  const values = VALUES.get(operation);
  return values && parts.length <= values.length ? [read.replace("get", operation), ...values].join(" ") : "";
}

/**
 * Returns the call that submits a command. Throws an explanation if it's unfinished, or a read that could become the
 * only value. A script may still submit such a read, so the engine doesn't refuse it.
 * @param {Pick<import("../../engine/types").Info, "protocol"> | null | undefined} info
 * @param {NextRequests} next the run's own requests, which serve as examples
 * @param {string} client
 * @param {string | null} target
 * @param {string} command
 * @returns {import("../../engine/worker-host.js").Call}
 */
export function submitCall(info, next, client, target, command) {
  if (info && decidesOneValue(info) && READ.test(command))
    throw new Error(
      `${info.protocol.name} chooses only one value, so a read would compete to be that value. ` +
        "Submit a write instead, and the servers will show what was chosen.",
    );

  const example = exampleFor(command, next);
  if (example) throw new Error(`That isn't a complete command. Try \`${example}\`.`);

  return ["submit", [client, target, command]];
}
