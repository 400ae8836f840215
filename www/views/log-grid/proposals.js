// The log grid's cells for a protocol that decides one value: what each server has promised, accepted and learned.

import { stateOfCopy } from "../draw/entry.js";
import { EMPTY, entryCell } from "./cells.js";
import { cellWidth, namesWidth } from "./widths.js";

/** @import { Cell } from "../../engine/types" */
/** @import { GridCell } from "./cells.js" */
/** @import { Input } from "./model.js" */
/** @import { Row } from "./rows.js" */

const TITLES = ["promised", "accepted", "learned"];
/** The least width of the promises, the width of an accepted value's ballot, and the most for any column. In ems. */
const WIDTH = { promise: 4.8, term: 2.5, max: 12 };

/**
 * Returns the columns, whose widths don't depend on the run. A promise is only a number, so it needs the least.
 * @param {number} room in pixels
 * @param {number} size the font size
 */
export function proposalColumns(room, size) {
  const promised = Math.max(WIDTH.promise * size, room / 4);
  const learned = (room - promised - WIDTH.term * size) / 2;
  const widths = [promised, room - promised - learned, learned];
  return TITLES.map((title, n) => ({
    from: 1,
    to: 1,
    title,
    width: Math.floor(Math.min(WIDTH.max * size, widths[n])),
  }));
}

/**
 * Returns the width of a grid whose columns hold all of a story's values whole, in pixels.
 * @param {Pick<Input, "frame">[]} steps
 * @param {Pick<Input, "info" | "size">} grid
 */
export function wholeProposalWidth(steps, { info, size }) {
  const values = steps.flatMap(({ frame }) => frame.nodes.flatMap(({ accepted }) => accepted?.chip ?? []));
  const widest = Math.max(0, ...values.map((text) => Math.ceil(cellWidth({ text }, size))));
  const both = 2 * Math.min(widest, WIDTH.max * size) + WIDTH.term * size;
  return namesWidth({ info, size }) + Math.ceil(both + Math.max(WIDTH.promise * size, both / 3));
}

/**
 * @param {Row} row
 * @param {Input} input
 * @returns {GridCell[]}
 */
export function proposalCells({ node, cells, accepted, isSeen }, input) {
  if (!isSeen) return TITLES.map(() => ({ kind: "unknown", text: "?", label: "unknown" }));

  /** @param {Cell} cell */
  const entry = (cell) => entryCell(cell, stateOfCopy(cell, node), node, input);
  const label = `${input.info.protocol.term} ${node.promised}`;
  const held = cells.get(1);

  return [
    node.promised ? { kind: "promise", flags: ["plain"], text: node.promised, label } : EMPTY,
    accepted ? entry(accepted) : EMPTY,
    held?.committed && node.up ? { ...entry({ ...held, durable: true }), mark: "", tab: undefined } : EMPTY,
  ];
}
