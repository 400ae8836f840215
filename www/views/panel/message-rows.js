// Orders the rows of the Messages tab, and words them so that the user can pick the right message to deliver.

import { fieldsTextOf } from "../stage/message-text.js";

/** @import { MessageFrame } from "../../engine/types" */

/**
 * A message, and what sets it apart from the others of its kind on its link. The note is empty if there are none.
 * @typedef {{ message: MessageFrame, note: string }} MessageRow
 */

/**
 * @param {MessageFrame[]} messages
 * @param {boolean} isTimed false with manual delivery, where the arrival times mean nothing
 * @param {string} term the protocol's word for a term
 * @returns {MessageRow[]}
 */
export function messageRows(messages, isTimed, term) {
  if (isTimed)
    return messages.toSorted((a, b) => a.dueAt - b.dueAt).map((message) => ({ message, note: "" }));

  /** @param {MessageFrame} message */
  const briefOf = (message) =>
    [message.family !== "client" && message.hue > 0 && `${term} ${message.term}`, message.detail]
      .filter(Boolean)
      .join(", ");

  return messages
    .toSorted((a, b) => a.id - b.id)
    .map((message) => {
      const { kind, from, to, says } = message;
      const rivals = messages.filter(
        (other) => other.kind === kind && other.from === from && other.to === to && other.says !== says,
      );
      if (rivals.length === 0) return { message, note: "" };

      const brief = briefOf(message);
      const isClear = brief && rivals.every((rival) => briefOf(rival) !== brief);
      return { message, note: isClear ? brief : fieldsTextOf(message) };
    });
}
