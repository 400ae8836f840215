// Draws a story without a browser: each step as a card like the embedded figure, all steps as a strip, and the
// frames of its animation.

import { counted, sentencesOf } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";
import { readingTime } from "../player/captions.js";
import { commandStates, partsOf } from "../player/commands.js";
import { explainViolation } from "../player/violation.js";
import { group } from "../stage/scene.js";
import { columnsFor, logShapes } from "./logs.js";
import { stageShapes } from "./stage.js";
import { EDGE, placed, sheet } from "./still.js";
import { note, paragraph, SMALL, STRONG, TEXT } from "./words.js";

/** @import { Preset } from "../stage/presets.js" */
/** @import { Shape } from "../stage/scene.js" */
/** @import { Colours } from "./paint.js" */
/** @import { Moment } from "./still.js" */
/** @import { StepMoments } from "./story-moments.js" */

/**
 * @typedef {object} Look
 * @property {number} [width] of one card
 * @property {Colours} [colours]
 * @property {Preset} [preset] the sandbox's, with the protocol's own message names, unless it is set
 * @property {boolean} [servers] false to leave out the servers
 * @property {boolean} [logs] false to leave out the logs
 */

/**
 * What all of a story's cards share, so that nothing moves between them. The sizes are in pixels.
 * @typedef {object} Card
 * @property {number} width
 * @property {number} height
 * @property {number} picture the height above the caption
 * @property {number} stage the width of the servers' part
 * @property {number} logs the width of the logs' part
 * @property {number} pitch the distance between log rows
 * @property {import("./logs.js").Columns} columns
 * @property {Preset | undefined} preset
 */

/** The share of a card's width that the servers get beside the logs. */
const STAGE_SHARE = 0.57;
const MIN_PICTURE = 310;
/** The limits on the distance between log rows, and the room for their heading and legend. In pixels. */
const PITCH = { min: 26, max: 42 };
const AROUND_ROWS = 118;
/** The room for a step's number, and the padding above and below a caption. In pixels. */
const NUMBER = 56;
const BAND_PADDING = 12;
const STRIP = { columns: 2, gap: 20 };

/** The number of frames that lead up to each step, and how long each is shown in milliseconds. */
export const APPROACH_FRAMES = 5;
const APPROACH_MS = 140;
/** The extra time for taking in a step's picture, and the pause before the animation loops. In milliseconds. */
const LOOK_MS = 700;
const END_MS = 1_500;

/**
 * Returns the frames of a story's animation.
 * @param {StepMoments[]} steps
 * @param {Look} [look]
 * @returns {{ draw: () => Shape, delay: number, isKey: boolean }[]} the delays are in milliseconds
 */
export function animationOf(steps, look = {}) {
  const card = cardOf(steps, look);
  /** @type {(moment: Moment, n: number, isDimmed: boolean) => () => Shape} */
  const drawing = (moment, n, isDimmed) => () => {
    const shapes = [...pictureShapes(moment, card), bandShape(steps, n, card, isDimmed)];
    return sheet(card.width, card.height, steps[n].caption, shapes, look.colours ?? "light");
  };

  return steps.flatMap(({ caption, moment, approach }, n) => [
    // The previous caption stays, dimmed, until the step has happened.
    ...approach.map((before) => ({ draw: drawing(before, n - 1, true), delay: APPROACH_MS, isKey: false })),
    {
      draw: drawing(moment, n, false),
      delay: readingTime(caption) + LOOK_MS + (n === steps.length - 1 ? END_MS : 0),
      isKey: true,
    },
  ]);
}

/**
 * Returns each step as a picture of its own.
 * @param {StepMoments[]} steps
 * @param {Look} [look]
 * @returns {Shape[]} an `svg` for each
 */
export function cardsOf(steps, look = {}) {
  const card = cardOf(steps, look);
  return steps.map(({ caption }, n) =>
    sheet(card.width, card.height, caption, cardShapes(steps, n, card), look.colours ?? "auto"),
  );
}

/**
 * Returns one picture of all the steps, below the story's title.
 * @param {StepMoments[]} steps
 * @param {Look} [look]
 * @returns {Shape} an `svg`
 */
export function stripOf(steps, look = {}) {
  const card = cardOf(steps, look);
  const { columns, gap } = STRIP;
  const width = columns * (card.width + gap) + gap;

  const { info } = steps[0].moment;
  const face = { width: width - 2 * gap, size: STRONG, colour: "ink", bold: true };
  const name = withNames(info.title, info);
  const title = paragraph(name, gap, gap, face);
  const about = `${info.protocol.name}, ${counted(info.servers, "server")}, ${counted(steps.length, "step")}`;
  const top = title.bottom + SMALL + gap;

  const cards = steps.map((_, n) => {
    const x = gap + (n % columns) * (card.width + gap);
    const y = top + Math.floor(n / columns) * (card.height + gap);
    return placed(`step ${n}`, x, y, cardShapes(steps, n, card));
  });

  const height = top + Math.ceil(steps.length / columns) * (card.height + gap);
  const shapes = [...title.shapes, note("about", gap, title.bottom + SMALL, about, "dim"), ...cards];
  return sheet(width, height, name, shapes, look.colours ?? "auto");
}

/**
 * @param {StepMoments[]} steps
 * @param {Look} look
 * @returns {Card}
 */
function cardOf(steps, { width = 640, servers = true, logs = true, preset }) {
  const rows = Math.max(...steps.map(({ moment }) => moment.frame.nodes.length));
  const pitch = Math.max(PITCH.min, Math.min(PITCH.max, Math.floor((MIN_PICTURE - AROUND_ROWS) / rows)));
  const picture = Math.max(MIN_PICTURE, logs ? rows * pitch + AROUND_ROWS : 0);

  const hasLogs =
    logs && steps.some(({ moment }) => moment.frame.nodes.some(({ cells }) => cells.length > 0));
  const besideLogs = servers ? Math.round(width * STAGE_SHARE) : 0;
  const stage = hasLogs ? besideLogs : width;

  const band = Math.max(...steps.map((step) => captionShapes(step, width).bottom)) + BAND_PADDING;
  const columns = columnsFor(
    steps.map(({ moment }) => moment),
    gridBox(stage, width - stage).width,
  );
  return { width, picture, height: picture + band, stage, logs: width - stage, pitch, columns, preset };
}

/**
 * @param {StepMoments[]} steps
 * @param {number} n
 * @param {Card} card
 * @returns {Shape[]}
 */
function cardShapes(steps, n, card) {
  const size = { x: 0.5, y: 0.5, width: card.width - 1, height: card.height - 1 };
  const border = { key: "border", tag: "rect", attrs: { ...size, fill: "none", stroke: "var(--line)" } };
  return [...pictureShapes(steps[n].moment, card), bandShape(steps, n, card, false), border];
}

/**
 * Returns where the log grid goes, given the widths of a card's two parts.
 * @param {number} stage
 * @param {number} logs
 */
function gridBox(stage, logs) {
  const left = stage > 0 ? stage + 4 : EDGE;
  return { left, width: stage + logs - left - BAND_PADDING };
}

/**
 * @param {Moment} moment
 * @param {Card} card
 * @returns {Shape[]}
 */
function pictureShapes(moment, { picture, stage, logs, pitch, columns, preset }) {
  const shapes = [];
  if (stage > 0)
    shapes.push(placed("stage", 0, 4, stageShapes({ ...moment, preset }, stage, picture - 8, true).shapes));
  if (logs > 0) {
    const { left, width } = gridBox(stage, logs);
    const grid = logShapes(moment, width, { pitch, columns, showsEmpty: true });
    shapes.push(placed("logs", left, BAND_PADDING, grid.shapes));
  }
  return shapes;
}

/**
 * Draws the band below the picture, with a step's caption and number.
 * @param {StepMoments[]} steps
 * @param {number} n
 * @param {Card} card
 * @param {boolean} isDimmed
 */
function bandShape(steps, n, { width, picture, height }, isDimmed) {
  const number = `${n + 1} of ${steps.length}`;
  return placed("band", 0, picture, [
    { key: "paper", tag: "rect", attrs: { width, height: height - picture, fill: "var(--raised)" } },
    { key: "rule", tag: "line", attrs: { x2: width, stroke: "var(--line)" } },
    group("caption", isDimmed ? { opacity: 0.4 } : {}, captionShapes(steps[n], width).shapes),
    note("number", width - BAND_PADDING, BAND_PADDING + TEXT, number, "dim", { "text-anchor": "end" }),
  ]);
}

/**
 * Lays out a caption with its first sentence in bold.
 * @param {StepMoments} step
 * @param {number} cardWidth
 */
function captionShapes({ caption, moment: { frame } }, cardWidth) {
  const [first = "", ...rest] = sentencesOf(caption);
  const stateOf = commandStates(explainViolation({ frame })?.picture ?? frame);
  const width = cardWidth - EDGE - NUMBER - BAND_PADDING;

  const lead = paragraph(partsOf(first, stateOf), EDGE, BAND_PADDING, {
    width,
    size: TEXT,
    colour: "ink",
    bold: true,
  });
  const detail = paragraph(partsOf(rest.join(" "), stateOf), EDGE, lead.bottom + 2, {
    width,
    size: SMALL + 1,
    colour: "dim",
  });
  return { shapes: [...lead.shapes, ...detail.shapes], bottom: detail.bottom };
}
