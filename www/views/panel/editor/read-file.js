// Reads a scenario file that the user has chosen or dropped.

import { readBytes } from "../../../engine/read-bytes.js";
import { encodingOf } from "./decode-text.js";

/**
 * The maximum size of a scenario, in bytes. We read one extra byte so that the engine reports oversized
 * files.
 */
const MAX_BYTES = 256 * 1024;

/** @param {File} file */
export async function readScenario(file) {
  const bytes = await readBytes(file, 0, MAX_BYTES + 1);
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}
