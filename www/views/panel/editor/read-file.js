// Reads a scenario file that the user has chosen or dropped.

import { readBytes } from "../../../engine/read-bytes.js";
import { decodeText, MAX_SCENARIO_BYTES } from "./decode-text.js";

/**
 * Returns a file's whole text. Throws an error that names the file if it's too large or can't be decoded.
 * @param {File} file
 */
export async function readScenario(file) {
  const bytes = await readBytes(file, 0, MAX_SCENARIO_BYTES + 1);
  if (bytes.length > MAX_SCENARIO_BYTES)
    throw new Error(`“${file.name}” is larger than the 256 kB limit for a scenario.`);

  try {
    return decodeText(bytes);
  } catch (cause) {
    throw new Error(`“${file.name}”, ${/** @type {Error} */ (cause).message}.`, { cause });
  }
}
