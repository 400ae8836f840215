// Renders a static image of a side-by-side comparison: a column for each protocol at the same time, above the caption.

import { withNames } from "../../ui/names.js";
import { BAND_PADDING, bandShapes } from "./band.js";
import { EDGE, placed, svgImage } from "./image.js";
import { logShapes } from "./logs.js";
import { stageShapes } from "./stage.js";
import { paragraph, TEXT } from "./text-layout.js";

/** @import { Shape } from "../stage/scene.js" */
/** @import { Colours } from "./paint.js" */
/** @import { PictureInput } from "./image.js" */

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
export function comparisonImage({ frame, info }, text, colours = "auto") {
  const { sides: frames = [] } = frame;
  const columns = (info.comparison?.sides ?? []).map(({ name }, n) =>
    columnOf(name, { frame: frames[n], info: info.sides?.[n] ?? info, isQuiet: true }),
  );
  const width = columns.length * COLUMN;
  const bottom = Math.max(...columns.map(({ height }) => height)) + 2 * BAND_PADDING;

  const caption = withNames(text, info);
  const band = bandShapes({ caption, moment: { frame, info } }, width);
  const shapes = [
    ...columns.map((column, n) => placed(`side ${n}`, n * COLUMN, BAND_PADDING, column.shapes)),
    placed("band", 0, bottom, band.shapes),
  ];
  return svgImage(width, bottom + band.height, caption, shapes, colours);
}

/**
 * @param {string} name
 * @param {PictureInput} side one protocol's moment
 */
function columnOf(name, side) {
  const logs = logShapes(side, COLUMN - 2 * EDGE);
  const logsTop = NAME + STAGE + 6;
  const shapes = [
    ...paragraph(name, EDGE, 0, { size: TEXT, width: COLUMN, colour: "ink", bold: true }).shapes,
    placed("stage", 0, NAME, stageShapes(side, COLUMN, STAGE, logs.height > 0).shapes),
    placed("logs", EDGE, logsTop, logs.shapes),
  ];
  return { shapes, height: logsTop + logs.height };
}
