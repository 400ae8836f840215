// Draws the sequence diagram without a browser: all of it as one picture, or its last rows on a story's card.

import { withNames } from "../../ui/names.js";
import { rowText } from "../diagram/labels.js";
import { layoutOf } from "../diagram/layout.js";
import { emphasisOf, HEADER, nameShapes, rowShapes } from "../diagram/shapes.js";
import { RECENT_EVENTS } from "../diagram/source.js";
import { ENTRY_SVG_CSS } from "../draw/entry.js";
import { rulesOf, styled } from "./cascade.js";
import { svgImage } from "./image.js";

/** @import { Call } from "../../engine/worker-host.js" */
/** @import { History, Layout, View } from "../diagram/types" */
/** @import { Shape } from "../stage/scene.js" */
/** @import { PictureInput } from "./image.js" */
/** @import { Appearance } from "./story.js" */

/** @typedef {{ all: (calls: Call[]) => Promise<unknown[]> }} Engine */

/** How many events other than heartbeats a whole diagram has. With more, a browser couldn't make its PNG. */
const MAX_EVENTS = 400;

/**
 * Returns the whole diagram up to a moment. The engine must be in that moment's run.
 * @param {Engine} engine
 * @param {PictureInput} moment
 * @param {Appearance} appearance
 * @returns {Promise<Shape>} an `svg`
 */
export async function wholeDiagram(engine, moment, { width = 640, colours = "auto" }) {
  const { frame, info } = moment;
  const [history] = /** @type {History[]} */ (
    await engine.all([["diagramEvents", [frame.position, MAX_EVENTS, ""]]])
  );
  const layout = layoutOf(history, info, width);
  const view = {
    ...emphasisOf(history, frame, info),
    since: frame.position,
    looked: [],
    top: 0,
    bottom: layout.height,
  };

  const rows = layout.rows.filter(({ arrows, note }) => note || arrows.length > 0);
  const description = {
    key: "rows",
    tag: "desc",
    attrs: {},
    text: rows.map((row) => rowText(row, info, view.stalled)).join("\n"),
  };
  const title = withNames(info.title, info) || "Sequence diagram";
  return svgImage(
    width,
    HEADER + layout.height,
    title,
    [description, ...boxShapes(layout, moment, view, { isPlain: true })],
    colours,
  );
}

/**
 * Completes an appearance that asks for the diagram. This moves the engine's cursor if the story has a restored ending.
 * @param {Appearance} appearance
 * @param {Engine} engine
 * @param {{ moment: PictureInput }[]} steps a story's steps, or just the engine's moment
 * @returns {Promise<Appearance>}
 */
export async function withDiagram(appearance, engine, steps) {
  if (!appearance.messages) return appearance;

  const frames = steps.map(({ moment }) => moment.frame);
  const hasTwoRuns = new Set(frames.map((frame) => frame.inEnding)).size > 1;
  /** @type {Call[]} */
  const calls = [];
  for (const { line, position } of frames) {
    if (hasTwoRuns) calls.push(["seekLine", [line]]);
    calls.push(["diagramEvents", [position, RECENT_EVENTS, ""]]);
  }
  const results = await engine.all(calls);
  const histories = /** @type {History[]} */ (results.filter((_, n) => calls[n][0] === "diagramEvents"));

  /** @param {PictureInput} moment */
  const historyOf = ({ frame }) =>
    histories.find((_, n) => frames[n].position >= frame.position && frames[n].inEnding === frame.inEnding);
  return { ...appearance, diagram: (moment, box) => lastRows(historyOf(moment), moment, box) };
}

/**
 * Draws as many of the rows up to a moment as fit in a box.
 * @param {History | null | undefined} history
 * @param {PictureInput} moment
 * @param {{ w: number, h: number }} box
 */
export function lastRows(history, moment, { w, h }) {
  if (!history) return null;

  const { frame, info } = moment;
  const events = history.events.filter(({ position }, n) => n === 0 || position <= frame.position);
  const layout = layoutOf({ ...history, events }, info, w);

  // The box starts with a whole row.
  const excess = layout.height - (h - HEADER);
  const top = excess > 0 ? (layout.rows.find((row) => row.top >= excess)?.top ?? excess) : 0;
  return boxShapes(layout, moment, { ...emphasisOf(history, frame, info), top, bottom: top + h - HEADER });
}

/**
 * @param {Layout} layout
 * @param {PictureInput} moment
 * @param {View} view
 * @param {{ isPlain?: boolean }} [names] plain names suit a whole diagram, whose top is far from the frame's moment
 */
function boxShapes(layout, { frame, info }, view, names) {
  const [width, height] = [layout.width, view.bottom - view.top];
  const attrs = { y: HEADER, width, height, viewBox: `0 ${view.top} ${width} ${height}` };
  const rows = { key: "window", tag: "svg", attrs, children: rowShapes(layout, view) };
  const rule = {
    key: "rule",
    tag: "path",
    attrs: { d: `M0 ${HEADER - 0.5}H${width}`, stroke: "var(--line)" },
  };
  return styled([rows, rule, ...nameShapes(layout, frame, info, names)], rulesOf(ENTRY_SVG_CSS));
}
