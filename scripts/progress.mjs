// Tells the user what a script is doing.

/** A log gets a line of progress this often, whereas a terminal's line is rewritten at every change. */
const LOG_EVERY_MS = 30_000;

/**
 * Receives progress messages and the output of child processes.
 * @type {NodeJS.WriteStream & { fd: number }}
 */
export let progressStream = process.stdout;

let printedAt = 0;
let isLineShown = false;

/** Sends progress to standard error from now on, for scripts that write their result to standard output. */
export function keepOutputClean() {
  progressStream = process.stderr;
}

/**
 * Announces a piece of work.
 * @param {string} line
 */
export function say(line) {
  print(`· ${line}`);
}

/**
 * Prints text that stays on screen.
 * @param {string} text
 */
export function print(text, stream = progressStream) {
  clearProgress();
  stream.write(`${text}\n`);
  printedAt = performance.now();
}

/**
 * Shows how far the current work has got.
 * @param {string} line
 */
export function showProgress(line) {
  if (progressStream.isTTY) {
    clearProgress();
    // A line that wraps couldn't be cleared again.
    progressStream.write(`  ${line}`.slice(0, (progressStream.columns || 80) - 1));
    isLineShown = true;
  } else if (performance.now() - printedAt >= LOG_EVERY_MS) {
    print(`  ${line}`);
  }
}

export function clearProgress() {
  if (!isLineShown) return;

  progressStream.cursorTo(0);
  progressStream.clearLine(0);
  isLineShown = false;
}
