// Runs the TypeScript compiler to check declarations against the page's types.

import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { root } from "../engines.js";

const OPTIONS = ["--noEmit", "--strict", "--ignoreConfig", "--skipLibCheck", "--target", "es2022"];
const RESOLUTION = ["--module", "esnext", "--moduleResolution", "bundler", "--types", ""];

/**
 * Returns the compiler's first errors, or an empty string if there are none.
 * @param {string} imports
 * @param {string[]} declarations
 */
export function compilerErrors(imports, declarations) {
  const target = fileURLToPath(new URL("target/", root));
  mkdirSync(target, { recursive: true });
  using folder = mkdtempDisposableSync(path.join(target, "types-")); // tests run in parallel

  const file = path.join(folder.path, "declared.ts");
  writeFileSync(file, `${imports}\n${declarations.join("\n")}\n`);
  const compiler = fileURLToPath(new URL("node_modules/typescript/bin/tsc", root));
  try {
    execFileSync(process.execPath, [compiler, ...OPTIONS, ...RESOLUTION, file], { encoding: "utf8" });
    return "";
  } catch (error) {
    return `${error.stdout ?? error}`.split("\n").slice(0, 20).join("\n");
  }
}
