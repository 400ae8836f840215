// What the clients have been told, as a row above a log grid that has taken the ring's place. The difference between
// two endings or protocols is often a client's answer, which the grid doesn't show.

import { css, html } from "../../ui/element.js";
import { shownOp, statesOf } from "../stage/client-text.js";

/** The longest state for which two clients fit in a column, in characters. */
const MAX_STATE = 13;

/**
 * @param {import("../../engine/types").Frame} frame
 * @param {import("../../engine/types").Info} info
 */
export function renderClientRow(frame, info) {
  const cards = frame.clients.flatMap((client) => {
    const op = shownOp(client, frame);
    if (!op) return [];

    const states = statesOf(op, frame, info);
    const state = states.find(({ length }) => length <= MAX_STATE) ?? states.at(-1);
    return html`<li ?data-wrong=${op.isWrong}>${client.name} <b>${op.chip}:</b> <span>${state}</span></li>`;
  });
  return html`<ul class="client-row" aria-label="Clients" translate="no">${cards}</ul>`;
}

export const clientRowStyles = css`
  .client-row {
    display: flex;
    gap: 6px;
    height: 22px;
    padding: 0;
    color: var(--dim);
    font-size: var(--s1);
    white-space: nowrap;
  }
  .client-row li {
    display: flex;
    align-items: center;
    gap: 4px;
    min-width: 0;
    padding: 0 6px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: 7px;
    background: var(--raised);
  }
  .client-row :is(b, span) {
    color: var(--ink);
  }
  .client-row b {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .client-row [data-wrong] {
    border-color: var(--red);
  }
  .client-row [data-wrong] span {
    color: var(--red);
    font-weight: 650;
  }
`;
