// The horizontal layout of a sequence diagram: where its columns are, and where a label fits between them.

import { withNames } from "../../ui/names.js";
import { textWidth } from "../draw/labels.js";
import { shortened } from "../draw/shorten.js";
import { entryWidth } from "../stage/entry-shape.js";
import { isClient, spaced } from "./labels.js";

/** @import { Info } from "../../engine/types" */
/** @import { Columns, History, Label, LabelBox } from "./types" */

/** The font sizes of a label's name and of the rest, and the space before a chip. In pixels. */
export const SIZE = 13;
export const SMALL = 12;
export const CHIP_GAP = 4;
/** Every label has room to turn bold. */
const BOLD = 1.05;
/** The widest gap between two servers, the least margin beside a column, and that beside a label. In pixels. */
const MAX_GAP = 230;
const COLUMN_MARGIN = 22;
const LABEL_MARGIN = 10;
/** A client's messages have shorter labels, so its gap is this much of a server's. */
const CLIENT_SHARE = 0.75;
/** With less width than this for each column, none can be spared for margins or for the servers. In pixels. */
const CRAMPED = 50;

/**
 * Returns the columns from left to right. Servers keep their order. A client is on the side of the first server that it asks.
 * @param {History} history
 */
export function endpointsInOrder({ events, clients }) {
  const servers = events[0].servers.map(({ name }) => name);
  const middle = (servers.length + 1) / 2;
  const onLeft = clients.filter(([, server]) => server <= middle).map(([name]) => name);
  const onRight = clients.filter(([, server]) => server > middle).map(([name]) => name);
  return [...onLeft, ...servers, ...onRight];
}

/**
 * @param {History} history
 * @param {number} width
 * @returns {Columns}
 */
export function columnsOf(history, width) {
  const places = endpointsInOrder(history);
  const isCramped = width / places.length < CRAMPED;
  const offsets = [0];
  for (const [n, place] of places.slice(1).entries())
    offsets.push(offsets[n] + (!isCramped && (isClient(place) || isClient(places[n])) ? CLIENT_SHARE : 1));
  const total = Math.max(...offsets);

  const margin = width / Math.max(10, 2 * places.length);
  const [left, right] = [places[0], places[places.length - 1]].map((place) =>
    isClient(place) ? COLUMN_MARGIN : margin,
  );
  const gap = Math.min(MAX_GAP, (width - left - right) / (total || 1));
  const start = (width - gap * total + left - right) / 2;
  const x = Object.fromEntries(places.map((place, n) => [place, Math.round(start + offsets[n] * gap)]));
  return { width, gap, x };
}

/**
 * Fits a label into the diagram's width.
 * @param {Label} label
 * @param {{ info: Info, columns: Columns, commands: string[] }} diagram with the commands on all its messages
 * @param {(width: number) => number} leftOf returns the preferred left edge for a label of that width
 * @returns {LabelBox}
 */
export function boxOf(label, diagram, leftOf) {
  const { info, columns, commands } = diagram;
  const room = columns.width - 2 * LABEL_MARGIN;
  const chips = (label.chips ?? []).map(({ prefix = "", ...chip }, _, { length }) => {
    const share = (0.4 * room) / length - textWidth(prefix, SIZE);
    return { ...chip, text: prefix + shortened(withNames(chip.text, info), share, SIZE, commands) };
  });
  const chipsWidth = chips.reduce((sum, chip) => sum + CHIP_GAP + entryWidth(chip, SMALL), 0);

  const aside = shortened(label.aside ?? "", (room - chipsWidth) / 2, SIZE);
  const asideWidth = aside ? textWidth(` ${aside}`, SMALL) : 0;
  const whole = withNames(label.text, info);
  const short = shortened(whole, (room - chipsWidth - asideWidth) / BOLD, SIZE, commands);
  const text = short === whole ? whole : (label.brief ?? short);

  // The indexes in the text matter more than a second chip.
  if (chips.length > 1 && text !== whole) {
    const more = label.aside?.includes("…") ? label.aside : spaced(label.aside, "…");
    return boxOf({ ...label, aside: more, chips: label.chips?.slice(-1) }, diagram, leftOf);
  }

  const width = textWidth(text, SIZE) * BOLD + asideWidth + chipsWidth;
  const left = LABEL_MARGIN + Math.max(0, Math.min(room - width, leftOf(width) - LABEL_MARGIN));
  return { text, aside, chips, left, width, textWidth: width - chipsWidth };
}
