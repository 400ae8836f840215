// The heading of one side in a branch comparison: the branch's name or a picker, and a button to continue
// with it.

import { html, nothing } from "../../ui/element.js";
import { readSelection } from "../../ui/lists.js";

/** @import { NamedBranch } from "../../engine/types" */

/**
 * All of a run's branches, and the IDs of the two on screen.
 * @typedef {{ all: NamedBranch[], shown: number[] }} ShownBranches
 */

const LETTERS = ["A", "B"];

/**
 * @param {ShownBranches} branches
 * @param {number} side
 * @param {(shown: number[]) => unknown} show compares a different pair
 * @param {(id: number) => unknown} take continues with one branch
 */
export function branchHeading({ all, shown }, side, show, take) {
  const id = shown[side];
  const other = shown[1 - side];
  const letter = LETTERS[side];
  const choices = all.filter((branch) => branch.id !== other);
  const isOnPage = all.some((branch) => branch.id === id && branch.current);
  const choose = (/** @type {Event} */ event) => show(shown.with(side, Number(readSelection(event))));

  const options = choices.map(
    (branch) => html`<option value=${branch.id} .selected=${branch.id === id}>${branch.name}</option>`,
  );
  const picker = html`<select aria-label="Branch ${letter}" @change=${choose}>${options}</select>`;
  const takeButton = html`<button @click=${() => take(id)}>Continue with this branch</button>`;

  const name = choices.length > 1 ? picker : choices.map((branch) => branch.name);
  return html`${letter}: ${name} ${isOnPage ? nothing : takeButton}`;
}
