// The log grid's cells for a protocol that decides one value: what each server has promised, accepted and learned.

import { stateOfCopy } from "../draw/entry.js";
import { EMPTY, entryCell } from "./cells.js";

/** @import { Cell } from "../../engine/types" */
/** @import { GridCell } from "./cells.js" */
/** @import { Input } from "./model.js" */
/** @import { Row } from "./rows.js" */

/**
 * Returns the columns' titles. A frame has one value for each server, so telling the accepted value from the
 * learned one takes the servers' variables.
 * @param {Input} input
 */
export function proposalTitles({ insides }) {
  return insides ? ["promised", "accepted", "learned"] : ["promised", "value"];
}

/**
 * @param {Row} row
 * @param {Input} input
 * @returns {GridCell[]}
 */
export function proposalCells({ node, cells, isSeen }, input) {
  const { info, insides } = input;
  if (!isSeen) return proposalTitles(input).map(() => ({ kind: "unknown", text: "?", label: "unknown" }));

  const entry = (/** @type {Cell} */ cell) => entryCell(cell, stateOfCopy(cell, node), node, input);
  const held = cells.get(1);
  const label = `${info.protocol.term} ${node.promised}`;
  /** @type {GridCell} */
  const promise = node.promised ? { kind: "promise", flags: ["plain"], text: label, label: label } : EMPTY;
  if (!insides) return [promise, held ? entry(held) : EMPTY];
  if (!held?.committed) return [promise, held ? entry(held) : EMPTY, EMPTY];

  // The engine lists a server's promise first, followed by the term and value that it has accepted.
  const facts = insides.find(({ name }) => name === node.name)?.facts ?? [];
  const [, term, text] = facts.map(({ value }) => (value === "none" ? "" : value));
  return [
    promise,
    term ? entry(acceptedBefore(held, term, text)) : EMPTY,
    node.up ? { ...entry({ ...held, durable: true }), mark: "" } : EMPTY,
  ];
}

/**
 * Returns the proposal that a server accepted. Once it has learned the decision, the frame shows that instead.
 * @param {Cell} decision
 * @param {string} term the accepted proposal's term
 * @param {string} text its value
 * @returns {Cell}
 */
function acceptedBefore(decision, term, text) {
  if (decision.term === term && decision.text === text) return decision;

  // A chosen value stays chosen, whichever ballot carries it.
  const accepted = { ...decision, term, mark: term, durable: true };
  if (decision.text === text) return accepted;

  const chip = text.replace(/^set /, "");
  return { ...accepted, text, chip, committed: false, chosen: false, conflicts: true };
}
