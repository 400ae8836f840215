// Stands in for the sandbox until a program is running. It has the same grid, so that the task doesn't move.

import { css, html } from "../../ui/element.js";

/** @import { Sandbox } from "../../playground/sandbox/sandbox.js" */

export const placeholderStyles = css`
  .sandbox > .placeholder {
    display: grid;
    grid-area: head / head / stage / stage;
    place-content: center;
    justify-items: center;
    gap: 28px;
    color: var(--dim);
    text-align: center;
  }
  .placeholder div {
    display: grid;
    grid-template-columns: auto auto;
    justify-items: center;
    gap: 8cqh 72px;
  }
  .placeholder i {
    display: grid;
    place-items: center;
    width: min(80px, 16cqh);
    aspect-ratio: 1;
    border: 2px dashed var(--line);
    border-radius: 50%;
    font-size: var(--s3);
    font-style: normal;
    font-weight: 700;
  }
  .placeholder i:first-child {
    grid-column: span 2;
  }
  .sandbox > .tabs.waiting {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
  }
  .waiting > b {
    padding: 0 var(--inset);
    border-bottom: 1px solid var(--line);
    font-size: var(--s1);
    font-weight: 600;
    line-height: 40px;
  }
  .waiting > div {
    padding: 12px var(--inset);
    overflow: auto;
    outline-offset: -3px;
    container-type: inline-size;
    scrollbar-width: thin;
  }
`;

/** @param {Sandbox} sandbox */
export function renderPlaceholder({ room, size, logRows }) {
  return html`
    <div class="sandbox-room" ${room.target}>
      <div class="sandbox" data-size=${size} .style=${`--servers: ${logRows}`}>
        <div class="placeholder">
          <div aria-hidden="true"><i>n1</i><i>n3</i><i>n2</i></div>
          <slot name="status"></slot>
        </div>
        <section class="tabs waiting" aria-label="Task">
          <b>Task</b>
          <div tabindex="0"><slot name="task"></slot></div>
        </section>
      </div>
    </div>`;
}
