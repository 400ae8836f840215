// How a log entry looks, wherever it appears: in a log, on a message, in a sentence or in an exported picture.
// Its colours only ever show its state.

/**
 * - `committed`: it is the committed entry at its index.
 * - `unlearned`: it is committed, but the server that holds this copy doesn't know that.
 * - `uncommitted`: it isn't committed, but still could be.
 * - `conflicts`: a different entry is committed at its index.
 * - `discarded`: the server has removed it.
 * @typedef {"committed" | "unlearned" | "uncommitted" | "conflicts" | "discarded"} EntryState
 */

/**
 * The colours are names in the palette.
 * @typedef {{ fill: string, edge: string, ink: string, isDashed?: boolean, isStruck?: boolean }} EntryLook
 */

/** @type {Record<EntryState, EntryLook>} */
const LOOKS = {
  committed: { fill: "data", edge: "data-edge", ink: "on-data" },
  unlearned: { fill: "data-pale", edge: "data-edge", ink: "ink" },
  uncommitted: { fill: "raised", edge: "data-edge", ink: "ink", isDashed: true },
  conflicts: { fill: "red-pale", edge: "red", ink: "red", isDashed: true },
  discarded: { fill: "red-pale", edge: "red", ink: "red", isStruck: true },
};

/** The CSS for HTML elements whose classes are `entry` and a state. */
export const ENTRY_CSS = rules(
  (entry, { fill, edge, ink, isDashed, isStruck }) => `
    ${entry} {
      border: 1px ${isDashed ? "dashed" : "solid"} var(--${edge});
      background: var(--${fill});
      color: var(--${ink});
      text-decoration-line: ${isStruck ? "line-through" : "none"};
    }`,
);

/** The CSS for SVG groups whose classes are `entry` and a state, and which contain a `rect` and `text`. */
export const ENTRY_SVG_CSS = rules(
  (entry, { fill, edge, ink, isDashed, isStruck }) => `
    ${entry} rect {
      fill: var(--${fill});
      stroke: var(--${edge});
      stroke-dasharray: ${isDashed ? "3 2" : "none"};
    }
    ${entry} text {
      fill: var(--${ink});
      ${isStruck ? "text-decoration: line-through;" : ""}
    }`,
);

/** @param {(selector: string, look: EntryLook) => string} rule */
function rules(rule) {
  return Object.entries(LOOKS)
    .map(([state, look]) => rule(`.entry.${state}`, look))
    .join("\n");
}

/**
 * Returns the state of an entry in a message, or of any entry regardless of who holds it.
 * @param {{ chosen?: boolean, conflicts?: boolean }} entry
 * @returns {EntryState}
 */
export function stateOfEntry({ chosen, conflicts }) {
  if (conflicts) return "conflicts";
  return chosen ? "committed" : "uncommitted";
}

/**
 * Returns the state of one server's copy of an entry. The engine decides which entry is the committed one, so
 * a server's own belief is never enough to make an entry gold.
 * @param {{ committed: boolean, chosen?: boolean, conflicts?: boolean }} copy
 * @param {{ up: boolean }} server
 * @returns {EntryState}
 */
export function stateOfCopy(copy, { up }) {
  const state = stateOfEntry(copy);
  return state === "committed" && !(copy.committed && up) ? "unlearned" : state;
}

/**
 * Returns the words for each state, in the protocol's terminology.
 * @param {{ protocol: { committed: string, slots: boolean } }} info
 * @param {{ harm?: object }} frame
 * @returns {Record<EntryState, string>}
 */
export function stateWords({ protocol: { committed, slots } }, { harm }) {
  return {
    committed,
    unlearned: slots ? "not learned here" : "not known here",
    uncommitted: slots ? "accepted" : "uncommitted",
    // Once an invariant is violated, the committed entry may be the one that disappears.
    conflicts: harm ? "conflicting" : `can't be ${committed}`,
    discarded: "discarded",
  };
}
