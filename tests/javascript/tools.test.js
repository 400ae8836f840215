// Tests how the npm scripts start: through a linked folder, and with a comment pasted after the command.

import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";

const TOOLS = new URL("../../scripts/tools.mjs", import.meta.url);
const SCRIPT = `import { isEntryPoint, main } from "${TOOLS}";
if (isEntryPoint(import.meta)) await main(async (args) => console.log(JSON.stringify(args)));`;

/** Runs a script through a link to its folder, and returns the arguments that its main function receives. */
function runThroughLink(...args) {
  const folder = mkdtempSync(path.join(tmpdir(), "tools-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const [real, link] = ["real", "link"].map((name) => path.join(folder, name));
  mkdirSync(real);
  writeFileSync(path.join(real, "script.mjs"), SCRIPT);
  symlinkSync(real, link, "junction"); // other links need extra rights on Windows

  return JSON.parse(execFileSync(process.execPath, [path.join(link, "script.mjs"), ...args]));
}

test("a script runs through a linked folder, and gets its arguments without a pasted comment", () => {
  expect(runThroughLink("#a-link", "unit", "#", "run", "the", "tests")).toEqual(["#a-link", "unit"]);
});
