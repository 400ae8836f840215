// The console's contents: every line that a run has printed so far, those that match the user's filter, and the rows
// that they wrap into. Lines are wrapped here and not by the browser, so that their heights are known without
// rendering them.

/** @import { ConsoleLine, OutputSlice } from "../program/types" */

/** The console stops reading at either limit. A much longer list would exceed the height that browsers can scroll. */
export const MAX_LINES = 100_000;
export const MAX_CHARACTERS = 10_000_000;

export class ConsoleLines {
  /**
   * In the order of their events.
   * @type {ConsoleLine[]}
   */
  all = [];
  /** @type {ConsoleLine[]} */
  matches = [];
  /** The first row of each match, followed by the total number of rows. */
  rows = [0];
  /** The text to look for, which ignores case. */
  query = "";
  /** The server whose lines are wanted, or an empty string for all. */
  server = "";
  /** The number of characters that fit in a row. */
  columns = 80;
  #characters = 0;
  #pattern = patternOf("");

  get isFull() {
    return this.all.length >= MAX_LINES || this.#characters >= MAX_CHARACTERS;
  }

  /**
   * Replaces everything after the slice's start with its lines.
   * @param {OutputSlice} slice
   */
  add({ after, lines }) {
    for (const { text } of this.all.splice(countUpTo(this.all, after))) this.#characters -= text.length;
    this.matches.length = countUpTo(this.matches, after);
    this.rows.length = this.matches.length + 1;

    for (const line of lines.flatMap(splitLine)) {
      if (this.isFull) break;
      this.all.push(line);
      this.#characters += line.text.length;
      this.#list(line);
    }
  }

  /** @param {{ query?: string, server?: string, columns?: number }} settings */
  configure(settings) {
    Object.assign(this, settings, { matches: [], rows: [0] });
    this.#pattern = patternOf(this.query);
    for (const line of this.all) this.#list(line);
  }

  /**
   * Returns the index of the match that a row belongs to.
   * @param {number} row
   */
  matchAt(row) {
    return Math.max(0, countWhile(this.rows, (first) => first <= row) - 1);
  }

  /**
   * Wraps a string and splits it around the query's matches, which end up at the odd indexes.
   * @param {string} text
   */
  format(text) {
    const breaks = breaksOf(text, this.columns);
    const parts = this.query ? text.split(this.#pattern) : [text];

    let end = 0;
    return parts.map((part) => {
      const start = end;
      end += part.length;
      const cuts = [start, ...breaks.filter((at) => at >= start && at < end), end];
      return cuts
        .slice(1)
        .map((to, n) => text.slice(cuts[n], to))
        .join("\n");
    });
  }

  /** @param {ConsoleLine} line */
  #list(line) {
    const isMatch = (!this.server || line.server === this.server) && this.#pattern.test(line.text);
    if (!isMatch) return;

    const top = this.rows[this.matches.length];
    this.matches.push(line);
    this.rows.push(top + breaksOf(line.text, this.columns).length + 1);
  }
}

/**
 * Returns how many lines were printed up to and including the event at a position.
 * @param {ConsoleLine[]} lines
 * @param {number} position
 */
export function countUpTo(lines, position) {
  return countWhile(lines, (line) => line.position <= position);
}

/**
 * Returns how many items pass a test, by binary search. The passing items must all come first.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => boolean} test
 */
function countWhile(items, test) {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(items[middle])) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Returns the offsets at which a text continues in a new row: after a space, unless a word fills the whole row.
 * @param {string} text
 * @param {number} columns
 */
function breaksOf(text, columns) {
  const breaks = [];
  let start = 0;
  while (text.length - start > columns) {
    const space = text.slice(start, start + columns).lastIndexOf(" ");
    start += space > 0 ? space + 1 : columns;
    breaks.push(start);
  }
  return breaks;
}

/** @param {string} query */
function patternOf(query) {
  return new RegExp(`(${query.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")})`, "i");
}

/**
 * Splits output at its line breaks, so that the filter applies to each line.
 * @param {ConsoleLine} line
 */
function splitLine(line) {
  return line.text.includes("\n") ? line.text.split("\n").map((text) => ({ ...line, text })) : line;
}
