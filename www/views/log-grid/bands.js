// Describes the groups of servers that a step names, as bands across the rows of the log grid.

import { withNames } from "../../ui/names.js";
import { textWidth } from "../draw/labels.js";
import { NOTE_GAP } from "./removed.js";
import { sum } from "./widths.js";

/** @import { Frame } from "../../engine/types" */

/**
 * A run of neighbouring rows in one group. A group whose servers aren't neighbours has several.
 * @typedef {object} Band
 * @property {number} group the group's number, starting at 0
 * @property {number} top the first row
 * @property {number} bottom the last row
 * @property {string} text the group's label, if `row` is in this band
 * @property {number} row the row that the label belongs to
 * @property {number} [room] the free width for the label at the end of that row, if it fits
 */

/** The space after a row's last value, which keeps it clear of a band's edge. In pixels. */
export const BAND_INSET = 12;
/** A wider label is broken into two lines. In ems. */
const MAX_LABEL = 8;
/** The width of bold text relative to regular text. */
const BOLD = 1.08;

/**
 * @param {Pick<Frame, "looks" | "nodes">} frame
 * @param {import("../../ui/names.js").Naming} [naming]
 * @returns {Band[]}
 */
export function bandsOf({ looks, nodes }, naming) {
  const groups = looks.flatMap((look) => (look.kind === "group" ? look : []));
  const members = groups.map(({ places }) =>
    nodes.flatMap(({ name }, row) => (places.includes(name) ? row : [])),
  );
  /** @type {number[]} */
  const labelled = [];

  return members.flatMap((rows, group) => {
    // A label is clearest in a row that no other group has.
    const free = (group % 2 ? rows.toReversed() : rows).filter((row) => !labelled.includes(row));
    const row =
      free.find((one) => members.every((other) => other === rows || !other.includes(one))) ??
      free[0] ??
      rows[0];
    labelled.push(row);

    const bottoms = rows.filter((one) => !rows.includes(one + 1));
    const tops = rows.filter((one) => !rows.includes(one - 1));
    return tops.map((top, n) => {
      const text = row >= top && row <= bottoms[n] ? withNames(groups[group].text, naming) : "";
      return { group, top, bottom: bottoms[n], text, row };
    });
  });
}

/**
 * Returns the width that a band's label needs to the right of the numbered columns, in pixels.
 * @param {Pick<Band, "text">} band
 * @param {number} size the font size
 */
export function labelWidth({ text }, size) {
  if (!text) return 0;

  const whole = textWidth(text, size) * BOLD;
  const halves = [...text.matchAll(/ /g)].map(
    ({ index }) =>
      Math.max(textWidth(text.slice(0, index), size), textWidth(text.slice(index + 1), size)) * BOLD,
  );
  return Math.ceil(whole <= MAX_LABEL * size ? whole : Math.min(whole, ...halves)) + 3 * NOTE_GAP;
}

/**
 * Returns the width that the widest label in some frames needs, or 0 for a grid that doesn't draw groups.
 * @param {Frame[]} frames
 * @param {Pick<import("./model.js").Input, "info" | "size" | "showsGroups">} grid
 */
export function labelsWidth(frames, { info, size, showsGroups }) {
  const bands = showsGroups ? frames.flatMap((frame) => bandsOf(frame, info)) : [];
  return Math.max(0, ...bands.map((band) => labelWidth(band, size)));
}

/**
 * Puts each band's label in the space after the numbered columns, or else in the empty end of one of its rows.
 * @param {Band[]} bands
 * @param {Pick<import("./model.js").Grid, "rows" | "columns" | "sideWidth" | "values">} grid
 * @param {number} size the font size
 * @returns {Band[]}
 */
export function placeLabels(bands, { rows, columns, sideWidth, values }, size) {
  const taken = new Set();
  const room = rows.map(({ cells }) => {
    const empty = cells.length - 1 - cells.findLastIndex(({ kind }) => kind !== "empty");
    const widths = columns.slice(columns.length - empty).map(({ width }) => width);
    return values.length > 0 ? 0 : sideWidth + sum(widths);
  });

  return bands.map((band) => {
    const { text, top, bottom } = band;
    if (!text) return band;

    const fitsAfterColumns = labelWidth(band, size) <= sideWidth;
    const width = textWidth(text, size) * BOLD + 3 * NOTE_GAP;
    /** @param {number} n */
    const hasRoom = (n) =>
      n >= top &&
      n <= bottom &&
      !taken.has(n) &&
      !rows[n].removed?.text &&
      (fitsAfterColumns || room[n] >= width);
    const row = [band.row, top, bottom, ...rows.keys()].find(hasRoom);
    if (row === undefined) return band;

    taken.add(row);
    return { ...band, row, room: fitsAfterColumns ? sideWidth : room[row] };
  });
}
