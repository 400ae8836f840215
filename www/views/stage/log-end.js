// Draws the tail of a server's log as a row of entries. Each shows its command, and its term if more than one
// term is visible.

import { round } from "../draw/geometry.js";
import { entryHeight, entryShape, entryWidth } from "./entry-shape.js";
import { group, movedTo, part, silent, words } from "./scene.js";

/** @import { EntryState } from "../draw/entry.js" */
/** @import { Cell, Frame, Info, NodeFrame } from "../../engine/types" */
/** @import { Shape } from "./scene.js" */

/**
 * @typedef {object} Entry
 * @property {Cell} cell
 * @property {number} x
 * @property {number} w
 * @property {string} mark the term label; empty while there is only one term
 * @property {string} text the command; empty if there is no room
 * @property {EntryState} state
 * @typedef {object} LogEnd
 * @property {Entry[]} entries the entries, followed by any that were just lost
 * @property {{ index: number, x: number }[]} holes the empty slots before entries
 * @property {string} folded a label for the number of earlier entries that are hidden
 * @property {string} [lack] the data that is missing from an empty log, such as `no x=1`
 * @property {number} w the total width
 * @property {number} size the font size
 * @typedef {(cell: Cell, command: string) => string} Marks returns a cell's term label, given the command
 *   text shown next to it
 * @typedef {{ folds: number, longest: number, size: number, alone?: number[] }} Extent how much to show: the
 *   entries after index `folds`, with up to `longest` characters of each command. If that is 0, only terms
 *   are shown, and neighbours of the same term are merged unless their index is in `alone`
 */

const GAP = 4;
const MIDDLE = { "text-anchor": "middle" };
/** The maximum number of just-lost entries to show. */
const MAX_LOST = 2;

/**
 * Returns a function that labels an entry with its term, such as `t1`, or with the protocol's own name for
 * it.
 * @param {Pick<Frame, "nodes">} frame
 * @param {Pick<Info, "protocol">} info
 * @param {boolean} [hasOne] true if all entries have the same term
 * @returns {Marks}
 */
export function marksOf(frame, { protocol }, hasOne = hasOneTerm(frame)) {
  return ({ mark, term, snapshotFrom }, command) => {
    if (hasOne && command) return "";
    return mark === term || snapshotFrom ? `${protocol.term[0]}${term}` : mark;
  };
}

/**
 * Whether the run has only had one term so far.
 * @param {Pick<Frame, "nodes">} frame
 */
function hasOneTerm({ nodes }) {
  /** @param {{ term: string, hue: number }} holder */
  const isFirst = ({ term, hue }) =>
    // A competing ballot in the first round has its own colour, so it counts as a second term.
    hue <= 1 && Number.parseInt(term, 10) <= 1;
  return nodes.every((node) => isFirst(node) && node.cells.every(isFirst));
}

/**
 * Whether an entry is a read. Reads don't change any data, so they aren't drawn next to the servers.
 * @param {Pick<Cell, "kind">} cell
 */
export const isRead = ({ kind }) => kind === "get";

/**
 * Lays out the last entries of a log.
 * @param {Pick<NodeFrame, "cells" | "lost">} node
 * @param {number} before the number of leading entries that the frame omits
 * @param {Extent} extent
 * @param {Marks} marks
 * @param {(cell: Cell) => EntryState} stateOf
 * @returns {LogEnd | null} null if the log is empty
 */
export function logEnd({ cells, lost }, before, { folds, longest, size, alone }, marks, stateOf) {
  const gone = (lost?.cells ?? []).filter((cell) => !isRead(cell)).slice(0, MAX_LOST);
  const data = cells.filter((cell) => !isRead(cell));
  if (data.length + gone.length === 0) return null;

  const kept = data.filter(({ index }) => index > folds);
  // A snapshot covers all entries up to its index, regardless of where the frame starts.
  const count = data[0]?.snapshotFrom && data[0].index <= folds ? data[0].index - 1 : before;
  const hidden = count + data.length - kept.length;
  const folded = hidden > 0 ? `+${hidden}` : "";

  let x = folded ? entryWidth({ text: folded }, size) + GAP : 0;
  /** @type {LogEnd["holes"]} */
  const holes = [];
  let last = Math.max(
    folds,
    before,
    ...cells.filter(({ index }) => index <= folds).map(({ index }) => index),
  );

  /** @param {number} index */
  const isThere = (index) => index <= last || cells.some((cell) => cell.index === index);
  const isAlone = (/** @type {Cell} */ { index }) => longest > 0 || !alone || alone.includes(index);
  /**
   * @param {Cell} cell
   * @param {Cell | undefined} before
   */
  const joinsPrevious = (cell, before) =>
    before?.term === cell.term && !isAlone(before) && !isAlone(cell) && stateOf(before) === stateOf(cell);
  const firsts = kept.filter((cell, n) => !joinsPrevious(cell, kept[n - 1]));

  const entries = [...firsts, ...gone].map((cell) => {
    const isLost = gone.includes(cell);
    if (!isLost && !cell.snapshotFrom && !isThere(cell.index - 1)) {
      holes.push({ index: cell.index, x: round(x) });
      x += size + GAP;
    }
    last = Math.max(last, cell.index);

    const text = commandOf(cell, longest);
    const next = firsts[firsts.indexOf(cell) + 1]?.index ?? Number.POSITIVE_INFINITY;
    const count = isLost ? 1 : kept.filter(({ index }) => index >= cell.index && index < next).length;
    const mark = isLost && text ? "" : `${marks(cell, text)}${count > 1 ? `×${count}` : ""}`;
    const w = entryWidth({ mark, text }, size);

    /** @type {Entry} */
    const entry = { cell, x: round(x), w, mark, text, state: isLost ? "discarded" : stateOf(cell) };
    x += w + GAP;
    return entry;
  });

  return { entries, holes, folded, w: x - GAP, size };
}

/**
 * Returns an empty log that names the data that it lacks.
 * @param {string} lack
 * @param {number} size
 * @returns {LogEnd}
 */
export function lackOf(lack, size) {
  return { entries: [], holes: [], folded: "", lack, w: entryWidth({ text: lack }, size), size };
}

/**
 * Returns an entry's command, shortened to `longest` characters.
 * @param {Cell} cell
 * @param {number} longest
 */
function commandOf({ chip, brief, snapshotFrom, index }, longest) {
  if (longest === 0) return "";
  const whole = snapshotFrom ? `${chip} of ${index}` : chip;
  if (whole.length <= longest) return whole;
  return brief ?? (snapshotFrom ? chip : `${whole.slice(0, longest - 1).trimEnd()}…`);
}

/**
 * @param {Pick<NodeFrame, "name" | "up">} node
 * @param {LogEnd} log
 * @param {import("../draw/geometry.js").Point} corner
 * @returns {Shape}
 */
export function logEndShape({ name, up }, { entries, holes, folded, lack, w, size }, corner) {
  const height = entryHeight(size);

  /**
   * @param {string} key
   * @param {number} x
   * @param {number} width
   */
  const box = (key, x, width) =>
    part(key, "rect", { x: round(x), width: round(width), height, rx: round(height * 0.28) });

  /**
   * Draws a labelled box that isn't an entry.
   * @param {string} key
   * @param {string} text
   */
  const tag = (key, text) => {
    const width = entryWidth({ text }, size);
    const label = words("text", text, width / 2, height / 2 + size * 0.36, size, MIDDLE);
    return group(key, { class: key }, [box("box", 0, width), label]);
  };

  return group(`${name} log`, { ...movedTo(corner.x, corner.y), ...silent(up ? "log" : "log down") }, [
    box("moat", 0, w),
    ...(folded ? [tag("fold", folded)] : []),
    ...(lack ? [tag("lack", lack)] : []),
    ...holes.map(({ index, x }) => box(`hole ${index}`, x, size)),
    ...entries.map(({ cell, x, w: width, mark, text, state }) => {
      const isLost = state === "discarded";
      const flags = isLost ? {} : { isUnsaved: !cell.durable, isDamaged: cell.damaged };
      const entry = { state, mark, text, isPlain: cell.plain, ...flags };
      return entryShape(`${isLost ? "lost" : "entry"} ${cell.index}`, entry, { x, y: 0, w: width }, size);
    }),
  ]);
}
