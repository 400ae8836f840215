// The commands that check a scenario and create its link.

import { loadEngine } from "./engines.js";
import { read } from "./files.js";
import { annotate, plain, print, printError } from "./output.js";

/**
 * Takes over a scenario that doesn't use a built-in protocol. Returns null for any other.
 * @callback Takeover
 * @param {string} file
 * @param {string} text
 * @returns {{ verify(): Promise<any>, link(): Promise<string> } | null}
 */

/**
 * Runs scenarios and checks their expectations. Returns the highest exit code.
 * @param {string[]} files
 * @param {Takeover} takeOver
 */
export async function verify(files, takeOver) {
  let code = 0;
  for (const file of files) {
    try {
      code = Math.max(code, await verifyOne(file, takeOver));
    } catch (error) {
      printError(error);
      code = 2; // the remaining files are still checked
    }
  }
  return code;
}

/**
 * @param {string} file
 * @param {Takeover} takeOver
 */
async function verifyOne(file, takeOver) {
  const text = read(file);
  const other = takeOver(file, text);
  const { remarks, stuck, alsoViolated } = other
    ? await other.verify()
    : (await loadEngine()).Author.verify(text);

  const passed = remarks.every(({ kind }) => kind === "hint");
  const others = alsoViolated.length > 0 ? ` (also violated: ${alsoViolated.join(", ")})` : "";
  print(passed ? `ok    ${file}${others}${stuck ? ` (${stuck})` : ""}` : `FAIL  ${file}`);
  for (const remark of remarks) {
    const { line, column, kind, text } = remark;
    print(`${file}:${line}:${column}: ${kind === "hint" ? "hint: " : ""}${text}`);
    annotate(kind === "hint" ? "notice" : "error", file, remark, text);
  }

  return remarks.some(({ kind }) => kind === "error") ? 2 : Number(!passed);
}

/**
 * Prints a scenario's link.
 * @param {string} file
 * @param {Takeover} takeOver
 * @param {string} [page]
 */
export async function link(file, takeOver, page = "") {
  const text = read(file);
  const other = takeOver(file, text);
  const fragment = other ? await other.link() : (await open(file, text)).toLink(false);
  console.log(`${page}#${fragment}`);
  return 0;
}

/**
 * Opens a scenario of a built-in protocol.
 * @param {string} file
 */
export async function open(file, text = read(file)) {
  const { Author, Run } = await loadEngine();
  throwErrors(file, Author.check(text).remarks);
  return Run.fromText(text);
}

/**
 * Throws the remarks that are errors, if there are any.
 * @param {string} file
 * @param {import("../../engine/answers").Remark[]} remarks
 */
export function throwErrors(file, remarks) {
  const errors = remarks.filter(({ kind }) => kind === "error");
  const messages = errors.map(({ line, column, text }) => plain(`${file}:${line}:${column}: ${text}`));
  if (messages.length > 0) throw new Error(messages.join("\n"));
}
