// Chooses the one entry of a server's log that the ring shows. A picture that needs more has the log grid.

/** @import { Cell, Frame, NodeFrame } from "../../engine/types" */

/**
 * Whether an entry is a read. Reads don't change any data, so they aren't drawn next to the servers.
 * @param {Pick<Cell, "kind">} cell
 */
export const isRead = ({ kind }) => kind === "get";

/**
 * Whether an entry is a client's command that changes data.
 * @param {Pick<Cell, "kind" | "plain">} cell
 */
export const isWrite = (cell) => !cell.plain && !isRead(cell);

/**
 * Returns the last write among some entries. If there is none, it returns the last entry that isn't a read.
 * @param {Cell[]} cells
 */
export const lastOf = (cells) => cells.findLast(isWrite) ?? cells.findLast((cell) => !isRead(cell));

/**
 * Returns the entry to show next to a server. If a violation has made the logs conflict over a write, every server
 * shows its entry at that index, so that they can be compared.
 * @param {Pick<NodeFrame, "cells">} node
 * @param {Pick<Frame, "nodes" | "harm">} frame
 */
export function entryOnRing({ cells }, { nodes, harm }) {
  const all = harm ? nodes.flatMap((node) => node.cells) : [];
  const hasWrite = (/** @type {number} */ index) => all.some((cell) => cell.index === index && isWrite(cell));
  const disputed = Math.min(
    ...all.flatMap(({ conflicts, index }) => (conflicts && hasWrite(index) ? index : [])),
  );
  return cells.find((cell) => cell.index === disputed && !isRead(cell)) ?? lastOf(cells);
}
