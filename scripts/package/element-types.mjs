// The element's type declarations as the npm package publishes them.

import { readFileSync } from "node:fs";
import { at } from "../tools.mjs";

/** Returns the declarations, with their imports adjusted: in the package, `embed` and `engine` are siblings. */
export function elementTypes() {
  const source = readFileSync(at("www", "playground", "embed", "types.d.ts"), "utf8");
  return source.replaceAll('"../../engine/', '"../engine/');
}
