// Finds Cargo's output files, and reads its progress.

import path from "node:path";
import { stripVTControlCharacters } from "node:util";
import { once, output, run, target } from "./tools.mjs";

/** Makes Cargo draw its progress bar even though its output is a pipe. */
export const WITH_PROGRESS = { CARGO_TERM_PROGRESS_WHEN: "always", CARGO_TERM_PROGRESS_WIDTH: "120" };

const STATUS = /^ +(Blocking|Building|Checking|Compiling|Download(ed|ing)|Fetch|Finished|Updating) |^ +$/;

const targetDirectory = once(() => {
  const metadata = output(["cargo", "metadata", "--no-deps", "--format-version", "1"]);
  return metadata ? JSON.parse(metadata).target_directory : target;
});

/**
 * Resolves a path in Cargo's output folder, wherever the user's settings put it.
 * @param {string[]} parts
 */
export const cargoOutput = (...parts) => path.join(targetDirectory(), ...parts);

/**
 * Runs a Cargo command that builds a program, and returns the executable's path. Only Cargo knows that path, because the
 * `build.target` setting changes it.
 * @param {string} name
 * @param {string[]} command
 * @param {(line: string) => void} [onStderr]
 */
export async function buildProgram(name, command, onStderr) {
  let executable = "";
  await run([...command, "--quiet", "--message-format=json-render-diagnostics"], {
    onStdout(line) {
      const message = JSON.parse(line);
      if (message.target?.name === name) executable = message.executable;
    },
    onStderr,
  });
  return executable;
}

/** @param {string[]} command a Cargo command that builds the CLI */
export const buildCli = (command) => buildProgram("consensus", command);

/**
 * Parses a line in which Cargo only says what it is doing. Returns null for any other, such as a warning.
 * @param {string} line
 * @returns {{ text: string, done?: number, total?: number } | null}
 */
export function cargoStatus(line) {
  const plain = stripVTControlCharacters(line);
  if (!STATUS.test(plain)) return null;

  const [, done, total, crates] = /Building \[[=> ]*\] (\d+)\/(\d+)(.*)/.exec(plain) ?? [];
  if (!total) return { text: /Compiling|Checking|Finished/.test(plain) ? "" : plain.trim() };
  return {
    text: `compiling (${done} of ${total} done)${crates.trimEnd()}`,
    done: Number(done),
    total: Number(total),
  };
}
