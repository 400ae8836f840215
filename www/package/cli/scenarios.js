// The commands that check a scenario and create its link. A scenario with `protocol program` is played in a
// worker thread, with the program that it names.

import { THREADS } from "../../workshop/cli/threads.js";
import { encodeProgramLink } from "../../workshop/program/link.js";
import { ProgramError } from "../../workshop/program/mistake.js";
import { WatchedWorker } from "../../workshop/program/watchdog.js";
import { loadEngine } from "./engines.js";
import { FileError, programOf, read } from "./files.js";
import { annotate, plain, print, printError } from "./output.js";

/**
 * Runs scenarios and checks their expectations. Returns the highest exit code.
 * @param {string[]} files
 */
export async function verify(files) {
  let code = 0;
  for (const file of files) {
    try {
      code = Math.max(code, await verifyOne(file));
    } catch (error) {
      printError(error);
      code = 2; // the remaining files are still checked
    }
  }
  return code;
}

/** @param {string} file */
async function verifyOne(file) {
  const text = read(file);
  const named = programOf(file, text);
  const { remarks, stuck } = named
    ? await withProgram(named, (worker) => worker.call("verify", text))
    : (await loadEngine()).Author.verify(text);
  const passed = remarks.every(({ kind }) => kind === "hint");
  print(`${passed ? "ok   " : "FAIL "} ${file}${passed && stuck ? ` (${stuck})` : ""}`);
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
 * @param {string} [page]
 */
export async function link(file, page = "") {
  const text = read(file);
  const named = programOf(file, text);
  const fragment = named ? await programLink(file, text, named) : (await open(file, text)).link(false);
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
 * @param {string} file
 * @param {string} text
 * @param {NonNullable<ReturnType<typeof programOf>>} named
 */
function programLink(file, text, named) {
  const { program } = named;
  return withProgram(named, async (worker) => {
    throwErrors(file, (await worker.call("verify", text)).remarks);
    const opening = ["withProgram", [program, ["fromText", [text]]]];
    const [, run] = await worker.call(0, [opening, ["link", [false]]]);
    return encodeProgramLink({ ...program, run, passed: null });
  });
}

/**
 * Throws the remarks that are errors, if there are any.
 * @param {string} file
 * @param {import("../../engine/answers").Remark[]} remarks
 */
function throwErrors(file, remarks) {
  const errors = remarks.filter(({ kind }) => kind === "error");
  const messages = errors.map(({ line, column, text }) => plain(`${file}:${line}:${column}: ${text}`));
  if (messages.length > 0) throw new Error(messages.join("\n"));
}

/**
 * Loads a program in a worker thread for the duration of some work.
 * @template T
 * @param {NonNullable<ReturnType<typeof programOf>>} named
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
