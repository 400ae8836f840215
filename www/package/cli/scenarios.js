// The commands that check a scenario and create its link.

import { loadEngine } from "./engines.js";
import { read } from "./files.js";
import { annotate, plain, print, printError } from "./output.js";

/**
 * Takes over a scenario that doesn't use a built-in protocol. Returns null for any other.
 * @callback Takeover
 * @param {string} file
 * @param {string} text
 * @param {import("../../engine/types").Outline} outline
 * @returns {{ verify(): Promise<any>, link(): Promise<string> } | null}
 */

/** The exit code for each kind of remark. */
const EXIT_CODES = { hint: 0, failure: 1, error: 2, unknown: 3 };
/** The prefix of a remark's text, for the kinds that have one. */
const LABELS = { hint: "hint: ", unknown: "inconclusive: " };

/**
 * Returns the worst of some exit codes. A failure counts for more than a check that couldn't be made.
 * @param {number[]} codes
 */
const worst = (codes) => [2, 1, 3].find((code) => codes.includes(code)) ?? 0;

/**
 * Runs scenarios and checks their expectations. Returns the worst exit code.
 * @param {string[]} files
 * @param {Takeover} takeOver
 */
export async function verify(files, takeOver) {
  const codes = [];
  for (const file of files) {
    try {
      codes.push(await verifyOne(file, takeOver));
    } catch (error) {
      printError(error);
      codes.push(EXIT_CODES.error); // the remaining files are still checked
    }
  }
  return worst(codes);
}

/**
 * @param {string} file
 * @param {Takeover} takeOver
 */
async function verifyOne(file, takeOver) {
  const text = read(file);
  const other = takeOver(file, text, (await loadEngine()).Run.outline(text));
  const { remarks, stuck, alsoViolated, answers } = other
    ? await other.verify()
    : (await loadEngine()).Author.verify(text);

  const code = worst(remarks.map(({ kind }) => EXIT_CODES[kind]));
  if (code === EXIT_CODES.unknown) {
    // There is no line with a verdict, so the first one has to say what wasn't checked.
    remarks.sort((one, other) => Number(one.kind === "hint") - Number(other.kind === "hint"));
  } else {
    const others = alsoViolated.length > 0 ? ` (also violated: ${alsoViolated.join(", ")})` : "";
    print(code === 0 ? `ok    ${file}${others}${stuck ? ` (${stuck})` : ""}` : `FAIL  ${file}`);
  }

  if (code === 0) for (const { line, text } of answers) print(`${file}:${line}:1: right answer: ${text}`);
  for (const remark of remarks) {
    const { line, column, kind, text } = remark;
    print(`${file}:${line}:${column}: ${LABELS[kind] ?? ""}${text}`);
    annotate(kind === "hint" ? "notice" : "error", file, remark, text);
  }
  return code;
}

/**
 * Prints a scenario's link.
 * @param {string} file
 * @param {Takeover} takeOver
 * @param {string} [page]
 */
export async function link(file, takeOver, page = "") {
  const text = read(file);
  const other = takeOver(file, text, (await loadEngine()).Run.outline(text));
  const fragment = other ? await other.link() : (await open(file, text)).toOpeningLink();
  console.log(`${page.split("#")[0]}#${fragment}`);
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
