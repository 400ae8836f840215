// Writes the note that explains why a server has just lost log entries.

import { isRead } from "./log-end.js";

/** @import { Frame, NodeFrame } from "../../engine/types" */

/**
 * Explains briefly why a server lost entries, based on what the log that replaced them has at the same index.
 * @param {NodeFrame} node
 * @param {Frame} frame
 */
export function lossWords({ lost, up }, { nodes }) {
  if (!lost) return "";

  const [first, ...others] = lost.cells;
  const what = others.length ? `${lost.cells.length} entries` : first.text;
  if (!lost.by && up) return `${what} lost`;
  if (!lost.by) {
    const wasOnDisk = lost.cells.every(({ durable }) => durable);
    return wasOnDisk ? `${what} lost with the disk` : `${what} lost: not on disk yet`;
  }

  const theirs =
    nodes.find(({ name }) => name === lost.by)?.cells.filter(({ index }) => index >= first.index) ?? [];
  const there = theirs.find(({ index }) => index === first.index);
  if (!there) return `${what} lost: not in ${lost.by}'s log`;
  const same = there.term === first.term && there.text === first.text;
  if (same) return `${what} lost, though ${lost.by} has ${others.length ? "them" : "it"}`;
  // The command survives, in an entry from another term. A client's retry may have put it at a later index.
  const copies = first.plain ? [there] : theirs;
  if (copies.some(({ text }) => text === first.text)) return `${what} lost, but ${lost.by} has its own copy`;
  return isRead(there) ? `${what} was overwritten` : `${what} lost: ${lost.by} has ${there.text} there`;
}
