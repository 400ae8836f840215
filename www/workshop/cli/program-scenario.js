// Checks and links a scenario with `protocol program`. It is played in a worker thread, with the program that it
// names.

import path from "node:path";
import { FileError, readSource } from "../../package/cli/files.js";
import { throwErrors } from "../../package/cli/scenarios.js";
import { encodeProgramLink } from "../program/link.js";
import { ProgramError } from "../program/mistake.js";
import { STAGES } from "../program/stages.js";
import { WatchedWorker } from "../program/watchdog.js";
import { THREADS } from "./threads.js";

/** @typedef {{ file: string, program: import("../program/types").Program }} NamedProgram */

export const STAGE_KEYS = STAGES.map(({ key }) => key);

/** @type {import("../../package/cli/scenarios.js").Takeover} */
export function programScenario(file, text, outline) {
  const named = programOf(file, outline);
  if (!named) return null;

  return {
    verify: () => withProgram(named, (worker) => worker.call("verify", text)),
    link: () => programLink(file, text, named),
  };
}

/**
 * Returns the program that a scenario names in its `# program PATH STAGE` line, or null if the scenario uses
 * a built-in protocol.
 * @param {string} file the scenario's path
 * @param {import("../../engine/types").Outline} outline
 * @returns {NamedProgram | null}
 */
function programOf(file, { protocol, comments }) {
  if (protocol?.[0] !== "program") return null;

  const naming = new RegExp(`^program\\s+(\\S|\\S.*\\S)\\s+(${STAGE_KEYS.join("|")})$`);
  const [, relative, stage] = comments.map((comment) => naming.exec(comment)).find(Boolean) ?? [];
  if (!relative) {
    const message = `name the program in a line \`# program PATH STAGE\`, where STAGE is one of ${STAGE_KEYS.join(", ")}`;
    throw new FileError(file, { line: protocol[1], column: 1, message });
  }

  const named = path.isAbsolute(relative) ? relative : path.join(path.dirname(file), relative);
  return { file: named, program: { source: readSource(named), stage } };
}

/**
 * @param {string} file
 * @param {string} text
 * @param {NamedProgram} named
 */
function programLink(file, text, named) {
  const { program } = named;
  return withProgram(named, async (worker) => {
    throwErrors(file, (await worker.call("verify", text)).remarks);

    const opening = ["withProgram", [program, ["fromText", [text]]]];
    const [, run] = await worker.call(0, [opening, ["toOpeningLink"]]);
    return encodeProgramLink({ ...program, run, passed: null });
  });
}

/**
 * Loads a program in a worker thread for the duration of some work.
 * @template T
 * @param {NamedProgram} named
 * @param {(worker: WatchedWorker) => Promise<T>} work
 */
async function withProgram({ file, program }, work) {
  const worker = new WatchedWorker(THREADS.connect);
  try {
    await worker.call("prepare", program);
    return await work(worker);
  } catch (error) {
    const cause = error.cause ?? error;
    throw cause instanceof ProgramError ? new FileError(file, cause) : error;
  } finally {
    worker.close();
  }
}
