// Lists the marks that a log grid uses, for its legend. The page (footer.js) and exported pictures draw the same list.

import { entryClasses } from "../draw/entry.js";
import { SHORT_NO_OP } from "./cells.js";

/** @import { EntryState } from "../draw/entry.js" */
/** @import { GridCell } from "./cells.js" */

/**
 * `samples` has the CSS classes of each box that is drawn before the words, and the first box contains `text`.
 * @typedef {object} LegendItem
 * @property {string} words
 * @property {string[]} samples
 * @property {string} [text]
 * @property {EntryState} [state] if it explains an entry's state
 * @property {GridCell["tab"]} [tab] if it explains the tags
 */

/**
 * Explains the states of some cells. A state has a sample of its gold and its neutral form, if they are on screen.
 * @param {Pick<GridCell, "state" | "isNeutral">[]} cells
 * @param {Record<EntryState, string>} wordsOfState
 * @returns {LegendItem[]}
 */
export function stateItems(cells, wordsOfState) {
  const states = /** @type {[EntryState, string][]} */ (Object.entries(wordsOfState));
  return states.flatMap(([state, words]) => {
    const shown = cells
      .filter((cell) => cell.state === state)
      .map(({ isNeutral }) => entryClasses({ state, isNeutral: isNeutral && state !== "conflicts" }));
    return shown.length > 0 ? { state, words, samples: [...new Set(shown)].sort() } : [];
  });
}

/**
 * Explains everything else that can be on a cell, apart from the commit bar.
 * @param {GridCell[]} cells
 * @param {string} term the protocol's word for a term
 * @returns {LegendItem[]}
 */
export function markItems(cells, term) {
  const tagged = cells.find(({ mark }) => mark);
  const has = (/** @type {string} */ flag) => cells.some(({ flags }) => flags?.includes(flag));
  const isShrunk = cells.some(({ noOp, text }) => noOp && text === SHORT_NO_OP);

  const items = [
    tagged && {
      words: tagged.isCounted ? `${term}, counter` : term,
      samples: ["tag"],
      text: tagged.mark,
      tab: tagged.tab,
    },
    isShrunk && { words: "no-op", samples: ["entry committed neutral"], text: SHORT_NO_OP },
    has("unsaved") && { words: "not on disk yet", samples: ["unsaved"], text: "italics:" },
    has("damaged") && { words: "damaged on disk", samples: ["damaged"] },
  ];
  return items.flatMap((item) => item || []);
}

/**
 * Explains the servers that start the rows, if there is no room for each one's role and term.
 * @param {import("./model.js").GridRow[]} rows
 * @param {import("../../engine/types").Frame} frame
 * @param {string} term the protocol's word for a term
 * @returns {LegendItem[]}
 */
export function serverItems(rows, { nodes }, term) {
  const roles = new Map(rows.flatMap(({ badge, role }) => (badge ? [[badge, role]] : [])));
  const items = [...roles].map(([badge, words]) => ({ words, samples: [badge] }));

  const isShared = nodes.every((node) => node.term === nodes[0].term);
  return isShared ? [...items, { words: `all in ${term} ${nodes[0].term}`, samples: [] }] : items;
}
