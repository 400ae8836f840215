// The words for a message: in everyday language for the plain picture, and in the protocol's own terms for the
// full one.

import { decidesOneValue } from "../../engine/terms.js";

/** @import { Info, MessageFrame } from "../../engine/types" */

/** The kinds of entries that change a client's data. */
const WRITES = new Set(["set", "append", "cas", "incr"]);
/** The families of messages that take entries to a server for storage. */
const CARRIERS = new Set(["propose", "commit", "client"]);

/**
 * Returns the clients' writes that a message takes to a server.
 * @param {Pick<MessageFrame, "family" | "reply" | "entries">} message
 */
export function cargoOf({ family, reply, entries }) {
  return reply || !CARRIERS.has(family) ? [] : entries.filter(({ kind }) => WRITES.has(kind));
}

/**
 * Returns a message's label in everyday words. A message that says more than those could keeps the engine's label.
 * @param {MessageFrame} message
 * @param {Pick<Info, "kinds" | "protocol">} info
 */
export function plainTextOf(message, { kinds, protocol }) {
  const { kind, label, detail, family, reply, refusal, entries, summary } = message;
  if (summary) return summary;
  if (family === "client") return detail || label;
  if (family === "propose" && !reply && entries.length > 0) return "store this";
  if (refusal || detail) return label;
  if (reply) return family === "acknowledge" ? "stored" : family === "support" ? protocol.support : label;

  // In the protocol's table of message kinds, a response follows its request.
  const answer = kinds[kinds.findIndex(({ name }) => name === kind) + 1];
  return answer?.reply && answer.family === "support" ? `may I ${protocol.leads.replace(/s$/, "")}?` : label;
}

/**
 * Returns the line below a message's name, which leaves out what the picture already shows.
 * @param {MessageFrame} message
 * @param {Pick<Info, "protocol">} info
 */
export function detailOf(message, info) {
  const { detail, term, lost, family } = message;
  if (lost) return "dropped";
  if (!detail) return term === "0" ? "" : `${info.protocol.term} ${term}`;
  // A client's request and a message of single-decree Paxos already have the command as their detail.
  const cargo = family === "client" || decidesOneValue(info) ? [] : cargoOf(message);
  return cargo.length === 1 && message.entries.length === 1 ? `${detail}: ${cargo[0].chip}` : detail;
}

/**
 * Describes a message, for its accessible name and its menu title.
 * @param {MessageFrame} message
 */
export function messageText(message) {
  const says = message.says ? `, ${message.says}` : "";
  const fate = message.lost ? ", will be lost" : message.waiting ? ", held at its recipient" : "";
  return `${message.kind} from ${message.from} to ${message.to}${says}${fate}`;
}
