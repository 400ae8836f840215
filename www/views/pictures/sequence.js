// Draws the message diagram of a figure and of its exports, with the strokes of the page's own diagram.

import { CLIENT_KINDS, MESSAGE, WIDTHS } from "../../engine/window-format.js";
import { withNames } from "../../ui/names.js";
import { overlap } from "../draw/geometry.js";
import { textWidth } from "../draw/labels.js";
import { line } from "../draw/strokes.js";
import { SIZE } from "../timeline/axis.js";
import { actionStrokes, eventStrokes } from "../timeline/diagram.js";
import { pathOf, remainingPathStrokes } from "../timeline/messages.js";
import { windowAt } from "../timeline/sequence.js";
import { bottomOf, yOf } from "../timeline/view.js";
import { rows } from "../timeline/window.js";
import { strokeShapes } from "./strokes.js";

/** @import { Frame, Info } from "../../engine/types" */
/** @import { Stroke, Text } from "../draw/strokes.js" */
/** @import { Shape } from "../stage/scene.js" */
/** @import { Chart } from "../timeline/diagram.js" */
/** @import { Sequence } from "../timeline/sequence.js" */

/** The room around the lanes, the gap after their names, and the height of a lane at most. In pixels. */
const MARGIN = { top: 22, side: 14, bottom: 6 };
const NAME_GAP = 12;
const MAX_ROW = 90;
/** The limits on the width of a slot, in pixels. A sequence that needs narrower ones scrolls with the run. */
const SLOT = { min: 9, max: 80 };
/** A kind of message isn't named again within this many pixels. */
const REPEAT_DISTANCE = 170;
/** How far a message's label is above the middle of its gap, because the terms are below it. In pixels. */
const LIFT = 4;

/**
 * @param {{ frame: Frame, info: Info }} moment
 * @param {Sequence} sequence
 * @param {number} width
 * @param {number} height
 * @returns {Shape[]}
 */
export function sequenceShapes({ frame, info }, sequence, width, height) {
  // Later clients have no operations to show.
  const clients = Math.max(0, ...sequence.window.ops.map(({ client }) => client));
  const names = [...frame.nodes, ...frame.clients.slice(0, clients)].map(({ name }) => withNames(name, info));
  const left = MARGIN.side + Math.max(...names.map((name) => textWidth(name, SIZE))) + NAME_GAP;
  const room = {
    width: Math.max(1, width - left - MARGIN.side),
    height: height - MARGIN.top - MARGIN.bottom,
  };

  const window = windowAt(sequence, frame.position);
  const row = Math.min(MAX_ROW, room.height / names.length);
  /** @type {Chart} */
  const chart = {
    ...rangeOf(sequence.slots.length, window.to, room.width),
    window,
    info: { ...info, clients },
    width: room.width,
    top: MARGIN.top + (room.height - names.length * row) / 2,
    row,
    at: window.to,
    scale: "steps",
    wrong: frame.harm?.falseAnswers,
  };

  const guides = names.map((_, n) =>
    line(0, yOf(chart, n), room.width, yOf(chart, n), { colour: "line", width: 1 }),
  );
  const events = [
    ...actionStrokes(chart, bottomOf(chart)),
    ...remainingPathStrokes(chart),
    ...eventStrokes(chart),
  ];
  const children = strokeShapes([...guides, ...events, ...kindLabels(chart, events)], frame.nodes);
  const labels = names.map((text, n) => ({ ...textAt(MARGIN.side, yOf(chart, n), text), bold: true }));

  const size = { x: left, y: 0, width: room.width + MARGIN.side, height };
  return [...strokeShapes(labels), { key: "lanes", tag: "svg", attrs: size, children }];
}

/**
 * Returns the slots at the two edges of the lanes.
 * @param {number} count the number of slots
 * @param {number} now
 * @param {number} width
 */
function rangeOf(count, now, width) {
  const span = Math.max(width / SLOT.max, Math.min(count, width / SLOT.min));
  const from = Math.max(0, Math.min(count - span, now - span * 0.9));
  return { from, to: from + span };
}

/**
 * @param {number} x
 * @param {number} middle the height of the text's middle
 * @param {string} text
 * @returns {Text}
 */
const textAt = (x, middle, text) => ({
  kind: "text",
  x,
  y: middle + SIZE * 0.36,
  text,
  colour: "ink",
  size: SIZE,
});

/** @type {typeof textAt} */
const centredAt = (x, middle, text) => ({ ...textAt(x, middle, text), align: "center" });

/** @param {Text} text */
function boxOf({ x, y, text, align }) {
  const w = textWidth(text, SIZE);
  const left = x - (align === "center" ? w / 2 : align === "right" ? w : 0);
  return { x: left - 2, y: y - SIZE + 2, w: w + 2, h: SIZE };
}

/**
 * Returns the points at which the servers' messages cross the gaps between the lanes, in the order of sending.
 * @param {Chart} chart
 */
function crossingsOf(chart) {
  const messages = rows(chart.window.messages, WIDTHS.messages).toSorted((a, b) => a[3] - b[3]);
  return messages.flatMap((message) => {
    const [, from, to, , , flags, , kind] = message;
    const { x1, y1, x3, y3 } = pathOf(message, chart);
    const text = kind in CLIENT_KINDS ? "" : chart.info.kinds[kind].name;

    return Array.from({ length: Math.abs(to - from) }, (_, n) => {
      const y = yOf(chart, from + Math.sign(to - from) * (n + 0.5)) - LIFT;
      return { x: x1 + ((x3 - x1) * (y - y1)) / (y3 - y1), y, text, isReply: (flags & MESSAGE.reply) !== 0 };
    });
  });
}

/**
 * Names the servers' messages, beside their lines or on them, wherever it's clear which line is meant. Earlier ones
 * come first, so that a label stays where it is as the run goes on.
 * @param {Chart} chart
 * @param {Stroke[]} drawn
 */
function kindLabels(chart, drawn) {
  const taken = drawn.flatMap((stroke) => (stroke.kind === "text" ? [boxOf(stroke)] : []));
  const crossings = crossingsOf(chart).filter(({ x }) => x >= 0);
  /** @type {Text[]} */
  const labels = [];

  for (const { x, y, text, isReply } of crossings) {
    if (!text || labels.some((label) => label.text === text && x - label.x < REPEAT_DISTANCE)) continue;

    const half = textWidth(text, SIZE) / 2;
    const others = crossings.filter((other) => other.y === y && other.text && other.text !== text);
    /** @param {Text} spot */
    const isClear = (spot) =>
      others.every((other) => Math.abs(other.x - spot.x) > Math.min(half, Math.abs(x - spot.x) + half / 2)) &&
      taken.every((box) => !overlap(box, boxOf(spot)));

    const label = (isReply ? [0, half] : [-half, 0, half])
      .map((shift) => centredAt(Math.max(half, Math.min(x + shift, chart.width - half)), y, text))
      .find(isClear);
    if (!label) continue;
    labels.push(label);
    taken.push(boxOf(label));
  }
  return labels;
}
