// Turns a command that the user has typed in the sandbox into a call.

import { decidesOneValue } from "../../engine/terms.js";

/** Matches a read, but not a write to a key that is called `get`. */
const READ = /^get\s+[^\s=]/i;

/**
 * Returns the call that submits a command. Throws an explanation if it's a read that could become the only value.
 * A script may still submit one, so the engine doesn't refuse it.
 * @param {Pick<import("../../engine/types").Info, "protocol"> | null | undefined} info
 * @param {string} client
 * @param {string | null} target
 * @param {string} command
 * @returns {import("../../engine/worker-host.js").Call}
 */
export function submitCall(info, client, target, command) {
  if (info && decidesOneValue(info) && READ.test(command))
    throw new Error(
      `${info.protocol.name} chooses only one value, so a read would compete to be that value. ` +
        "Submit a write instead, and the servers will show what was chosen.",
    );

  return ["submit", [client, target, command]];
}
