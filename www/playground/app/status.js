// Names whatever is switched on that changes the run or its picture, each on a button that switches it off.

import { css, html } from "../../ui/element.js";
import { nameOf } from "../../ui/names.js";

/**
 * Returns the buttons for random faults and for a point of view, if they are on.
 * @param {import("../modes/types").Page} page
 */
export function statusButtons({ modes, run, reportErrors }) {
  const [faults] = modes.menuItems("faults");
  const viewer = run.pointOfView && nameOf(run.pointOfView.place, run.info);
  const showEveryone = () => reportErrors(run.setPointOfView(""));

  return [
    ...(faults.isOpen ? [renderStatus("Random faults", faults.name, faults.open)] : []),
    ...(viewer ? [renderStatus(`${viewer}’s point of view`, "Press 0 to see everything", showEveryone)] : []),
  ];
}

/** @type {(label: string, wayOut: string, end: () => unknown) => unknown} */
const renderStatus = (label, wayOut, end) => html`
  <button class="status" title=${wayOut} aria-label="${label}. ${wayOut}" @click=${() => end()}>
    <b>${label}</b><small>${wayOut}</small>✕
  </button>`;

export const statusStyles = css`
  .statuses {
    display: flex;
    justify-content: center;
    gap: 6px;
    min-width: 0;
  }
  main > .statuses {
    grid-row: 3;
    margin: 4px 8px 8px;
  }
  button.status {
    display: flex;
    align-items: center;
    gap: 8px;
    min-width: 0;
    min-height: 28px;
    padding: 0 10px;
    border-color: var(--edge);
    border-radius: 1em;
    font-size: var(--s1);
    white-space: nowrap;
  }
  .status b {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .status small {
    display: none;
    color: var(--dim);
    font-size: inherit;
  }
  /* A presenter has no pointer to show a tooltip with. */
  @media (width >= 600px) {
    :host([projected]) main > .statuses small {
      display: block;
    }
  }
`;
