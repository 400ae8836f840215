// Renders a static image of a side-by-side comparison: the caption, and a column for each protocol at the
// same time.

import { formatTime } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";
import { commandStates } from "../player/commands.js";
import { logShapes } from "./logs.js";
import { stageShapes } from "./stage.js";
import { EDGE, heading, laneShapes, placed, sheet } from "./still.js";
import { paragraph, TEXT } from "./words.js";

/** @import { Frame, TimelineWindow } from "../../engine/types" */
/** @import { Shape } from "../stage/scene.js" */
/** @import { Colours } from "./paint.js" */
/** @import { PictureInput } from "./still.js" */

/** @typedef {PictureInput & { name: string }} Side one protocol's moment */

/** Dimensions in pixels. */
const COLUMN = 380;
const NAME = 30;
const STAGE = 290;

/**
 * @param {PictureInput} moment a moment of a side-by-side comparison
 * @param {string} text
 * @param {Colours} [colours]
 * @returns {Shape} an `svg`
 */
export function comparisonStill({ frame, info, window }, text, colours = "auto") {
  const { title } = info;
  const { at, sides: frames = [] } = frame;
  const sides = (info.comparison?.sides ?? []).map(({ name }, n) => {
    const sideInfo = info.sides?.[n] ?? info;
    const timeline = window?.sides?.[n];
    return { name, info: sideInfo, frame: frames[n], window: timeline && upTo(timeline, at) };
  });

  const width = sides.length * COLUMN;
  const head = heading(info, formatTime(at), width, commandStates(frame), [[text, "ink"]]);
  const top = head.height;

  const columns = sides.map((side) => columnOf(side));
  // The logs start at the same height in every column, and so do the lanes.
  const logs = Math.max(...columns.map((column) => column.logs.height));
  const lanes = Math.max(...columns.map((column) => column.lanes.height));
  const shapes = columns.map(({ name, stage, ...below }, n) =>
    placed(name, n * COLUMN, top, [
      ...paragraph(name, EDGE, 0, { size: TEXT, width: COLUMN, colour: "ink", bold: true }).shapes,
      placed("stage", 0, NAME, stage.shapes),
      placed("logs", EDGE, NAME + STAGE + 6, below.logs.shapes),
      placed("lanes", EDGE, NAME + STAGE + logs + 18, below.lanes.shapes),
    ]),
  );

  const height = top + NAME + STAGE + logs + lanes + 30;
  return sheet(width, height, withNames(`${title}: ${text}`, info), [...head.shapes, ...shapes], colours);
}

/**
 * Returns a timeline as it looked at time `seen`, without the outcomes that clients learn later.
 * @param {TimelineWindow} window
 * @param {number} seen
 * @returns {TimelineWindow}
 */
export function upTo(window, seen) {
  const isLate = (/** @type {number | null} */ to) => to !== null && to > seen;
  const ops = window.ops.map((op) =>
    isLate(op.to) ? { ...op, outcome: /** @type {const} */ ("pending") } : op,
  );
  return { ...window, ops };
}

/**
 * Removes the clients to make room on the small stage. The lanes already show what they do.
 * @param {Frame} frame
 * @returns {Frame}
 */
function withoutClients(frame) {
  const servers = new Set(frame.nodes.map(({ name }) => name));
  const messages = frame.messages.filter(({ from, to }) => servers.has(from) && servers.has(to));
  return { ...frame, clients: [], messages };
}

/** @param {Side} side */
function columnOf(side) {
  const width = COLUMN - 2 * EDGE;
  const logs = logShapes(side, width);
  return {
    name: side.name,
    stage: stageShapes({ ...side, frame: withoutClients(side.frame) }, COLUMN, STAGE, logs.height > 0),
    logs,
    lanes: laneShapes(side, width),
  };
}
