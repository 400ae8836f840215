// Draws what is below an exported log grid: the state, unless it has a column, and the legend.

import { textWidth } from "../draw/labels.js";
import { PAIR_GAP, pairsWidth } from "../log-grid/states.js";
import { paddedWidth } from "../log-grid/widths.js";
import { hatchShapes } from "../stage/entry-shape.js";
import { group, movedTo } from "../stage/scene.js";
import { BADGES, BAR, BASELINE, box, CENTRED, commitBar, DAMAGED, divider, filled, ITALIC } from "./marks.js";
import { note, SMALL } from "./text-layout.js";

/** @import { LegendItem } from "../log-grid/legend-items.js" */
/** @import { Grid } from "../log-grid/model.js" */
/** @import { Shape } from "../stage/scene.js" */
/** @typedef {{ key: string, shapes: Shape[], width: number }} Item */

/** In pixels: the height of a line, the gap between two items, and a sample's size and the gap after it. */
const LINE = 20;
const ITEM_GAP = 14;
const SAMPLE = { width: 20, height: 15, gap: 4 };
/** @type {Record<string, Shape["attrs"]>} */
const OUTLINES = { damaged: DAMAGED, highlight: { fill: "none", stroke: "var(--mat)", "stroke-width": 3 } };
const TEXT_Y = SAMPLE.height / 2 + BASELINE;

/**
 * @param {Pick<Grid, "stateLine" | "legend">} grid
 * @param {number} top
 * @param {number} width
 * @returns {{ shapes: Shape[], bottom: number }}
 */
export function footerShapes({ stateLine, legend }, top, width) {
  const state = flowed(stateLine.map(stateItem), top, width);
  const marks = flowed(legend.map(legendItem), state.bottom, width);
  return {
    shapes: [group("state", {}, state.shapes), group("legend", {}, marks.shapes)],
    bottom: marks.bottom,
  };
}

/**
 * Lays out items from left to right, on as many lines as they need.
 * @param {Item[]} items
 * @param {number} top
 * @param {number} room
 */
function flowed(items, top, room) {
  let left = Number.POSITIVE_INFINITY;
  let bottom = top;
  const shapes = items.map(({ key, shapes, width }) => {
    if (left + width > room) [left, bottom] = [0, bottom + LINE];
    const item = group(key, movedTo(left, bottom - LINE), shapes);
    left += width + ITEM_GAP;
    return item;
  });
  return { shapes, bottom };
}

/**
 * @param {Grid["stateLine"][number]} part
 * @returns {Item}
 */
function stateItem({ label, pairs }) {
  const after = (/** @type {string[]} */ some) => textWidth(label, SMALL) + pairsWidth(some, SMALL);
  const values = pairs.map((pair, n) =>
    note(`pair ${n}`, after(pairs.slice(0, n)) + PAIR_GAP * SMALL, TEXT_Y, pair, "ink", {
      "font-weight": 600,
    }),
  );
  return { key: label, shapes: [note("label", 0, TEXT_Y, label, "dim"), ...values], width: after(pairs) };
}

/**
 * @param {LegendItem} item
 * @returns {Item}
 */
function legendItem(item) {
  const { words, sample = "", text = "" } = item;
  const isThin = sample === "commit-bar" || sample === "stripe tag";
  const width = isThin ? BAR : Math.max(SAMPLE.width, paddedWidth(text, SMALL));
  const drawn = sample ? [group("sample", { class: sample }, sampleShapes(sample, item, width))] : [];

  const indent = sample ? width + SAMPLE.gap : 0;
  const label = note("label", indent, TEXT_Y, words, "dim");
  return { key: words, shapes: [...drawn, label], width: indent + textWidth(words, SMALL) };
}

/**
 * @param {string} sample the classes that the page gives it
 * @param {LegendItem} item
 * @param {number} width
 * @returns {Shape[]}
 */
function sampleShapes(sample, { state, text = "", tab }, width) {
  const { height } = SAMPLE;
  if (sample === "commit-bar") return [commitBar(0, 0, height)];
  if (sample === "partition") return [divider("line", height / 2, width)];
  if (sample === "unsaved") return [note("text", width / 2, TEXT_Y, text, "dim", { ...CENTRED, ...ITALIC })];
  if (sample in BADGES) return [box("box", 0, 0, width, height, { rx: height / 2, ...BADGES[sample] })];

  const paint = tab ? filled(tab.fill) : OUTLINES[sample];
  return [
    box("box", 0, 0, width, height, { rx: 4, ...paint }),
    ...hatchShapes(state, { x: 0, y: 0, w: width, h: height }),
    ...(state === "discarded" ? [note("text", width / 2, TEXT_Y, "—", "red", CENTRED)] : []),
    ...(text ? [note("text", width / 2, TEXT_Y, text, tab?.ink ?? "ink", CENTRED)] : []),
  ];
}
