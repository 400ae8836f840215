// The log grid's cells for a protocol that decides one value: what each server has promised, accepted and learned.

import { stateOfCopy } from "../draw/entry.js";
import { EMPTY, entryCell } from "./cells.js";

/** @import { Cell } from "../../engine/types" */
/** @import { GridCell } from "./cells.js" */
/** @import { Input } from "./model.js" */
/** @import { Row } from "./rows.js" */

export const PROPOSAL_TITLES = ["promised", "accepted", "learned"];

/**
 * @param {Row} row
 * @param {Input} input
 * @returns {GridCell[]}
 */
export function proposalCells({ node, cells, accepted, isSeen }, input) {
  if (!isSeen) return PROPOSAL_TITLES.map(() => ({ kind: "unknown", text: "?", label: "unknown" }));

  /** @param {Cell} cell */
  const entry = (cell) => entryCell(cell, stateOfCopy(cell, node), node, input);
  const promised = `${input.info.protocol.term} ${node.promised}`;
  const held = cells.get(1);

  return [
    node.promised ? { kind: "promise", flags: ["plain"], text: promised, label: promised } : EMPTY,
    accepted ? entry(accepted) : EMPTY,
    held?.committed && node.up ? { ...entry({ ...held, durable: true }), mark: "" } : EMPTY,
  ];
}
