// Lists the marks that a log grid uses, for its legend. The page (footer.js) and exported pictures draw the same list.

import { entryClasses } from "../draw/entry.js";
import { SHORT_NO_OP } from "./cells.js";

/** @import { EntryState } from "../draw/entry.js" */
/** @import { GridCell } from "./cells.js" */

/**
 * @typedef {object} LegendItem
 * @property {string} words
 * @property {string} [sample] the CSS classes of the box before the words. A remark has none
 * @property {string} [text] what the box contains
 * @property {EntryState} [state] if it explains an entry's state
 * @property {GridCell["tab"]} [tab] if it explains the tags
 */

/**
 * Explains the states of some cells. A state is shown in its gold form, unless only neutral entries are in it.
 * @param {Pick<GridCell, "state" | "isNeutral">[]} cells
 * @param {Record<EntryState, string>} wordsOfState
 * @returns {LegendItem[]}
 */
export function stateItems(cells, wordsOfState) {
  const states = /** @type {[EntryState, string][]} */ (Object.entries(wordsOfState));
  return states.flatMap(([state, words]) => {
    const shown = cells.filter((cell) => cell.state === state);
    const isNeutral = shown.every((cell) => cell.isNeutral);
    return shown.length > 0 ? { state, words, sample: entryClasses({ state, isNeutral }) } : [];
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
  const striped = cells.find(({ mark, tab }) => tab && !mark);
  const has = (/** @type {string} */ flag) => cells.some(({ flags }) => flags?.includes(flag));

  const items = [
    neutralItem(cells),
    tagged && {
      words: tagged.isCounted ? `${term}, counter` : term,
      sample: "tag",
      text: tagged.mark,
      tab: tagged.tab,
    },
    striped && { words: `same ${term}`, sample: "stripe tag", tab: striped.tab },
    has("looked") && { words: "highlighted", sample: "highlight" },
    has("unsaved") && { words: "not on disk yet", sample: "unsaved", text: "italics:" },
    has("damaged") && { words: "damaged on disk", sample: "damaged" },
  ];
  return items.flatMap((item) => item || []);
}

/**
 * Explains grey entries if there are also writes to tell them from, or if a no-op has shrunk to a dash.
 * @param {GridCell[]} cells
 * @returns {LegendItem | null}
 */
function neutralItem(cells) {
  // A conflicting entry is red, whether or not it's a write.
  const entries = cells.filter(({ state }) => state && state !== "conflicts");
  const neutral = entries.filter(({ isNeutral }) => isNeutral);
  const { state } = neutral.find((cell) => cell.state === "committed") ?? neutral.at(0) ?? {};
  if (!state) return null;

  const sample = entryClasses({ state, isNeutral: true });
  if (cells.some(({ noOp, text }) => noOp && text === SHORT_NO_OP))
    return { words: "no-op, not a write", sample, text: SHORT_NO_OP };
  return neutral.length < entries.length ? { words: "not a write", sample } : null;
}

/**
 * Explains the servers that start the rows, if there is no room for each one's role and term.
 * @param {import("./model.js").GridRow[]} rows
 * @param {import("../../engine/types").Frame} frame
 * @param {string} term the protocol's word for a term
 * @returns {LegendItem[]}
 */
export function serverItems(rows, { nodes }, term) {
  const roles = new Map(
    rows.flatMap(({ badge, role }) => (badge ? [[badge, badge === "stale" ? "stale leader" : role]] : [])),
  );
  const items = [...roles].map(([badge, words]) => ({ words, sample: badge }));

  const isShared = nodes.every((node) => node.term === nodes[0].term);
  return isShared ? [...items, { words: `all in ${term} ${nodes[0].term}` }] : items;
}

/**
 * Merges the legends of grids that are side by side. A mark is explained in the first grid's words, except where the
 * protocols mean different things by it: an entry that Paxos has only accepted may have been chosen in a later ballot.
 * @param {LegendItem[][]} legends
 * @returns {LegendItem[]}
 */
export function mergedLegend(legends) {
  // A remark is only true of its own grid.
  const all = legends.flat().filter(({ sample }) => sample);
  /** @param {LegendItem} item */
  const keyOf = ({ state, sample, words }) => state ?? (sample === "tag" ? words : sample?.split(" ")[0]);

  const merged = [...new Set(all.map(keyOf))].map((key) => {
    // The fullest sample is the one that contains text, or else the gold one.
    const same = all.filter((item) => keyOf(item) === key);
    const fullest = same.find(({ text }) => text) ?? same.find(({ sample }) => !sample?.includes("neutral"));
    const wordings = [...new Set(same.map(({ words }) => words))];
    const item = fullest ?? same[0];
    return item.state
      ? { ...item, words: key === "uncommitted" ? wordings.join(" or ") : wordings[0] }
      : item;
  });
  return [...merged.filter(({ state }) => state), ...merged.filter(({ state }) => !state)];
}
