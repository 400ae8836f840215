// Renders a static image of one moment, without a browser. It shows what the page would show: the title,
// caption, servers, messages in flight, logs and timeline lanes. The shapes are self-contained, so any SVG
// viewer can display them.

import { FREE } from "../../content/titles.js";
import { formatMoment } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";
import { textWidth } from "../draw/labels.js";
import { changedRules } from "../player/captions.js";
import { commandStates, partsOf, withTerms } from "../player/commands.js";
import { explainViolation } from "../player/violation.js";
import { group, movedTo } from "../stage/scene.js";
import { playheadStrokes } from "../timeline/axis.js";
import { timelineStrokes } from "../timeline/diagram.js";
import { playheadAt } from "../timeline/view.js";
import { logShapes } from "./logs.js";
import { painted } from "./paint.js";
import { stageShapes } from "./stage.js";
import { strokeShapes } from "./strokes.js";
import { note, paragraph, SMALL, STRONG } from "./words.js";

/** @import { Frame, Headline, Info, TimelineWindow } from "../../engine/types" */
/** @import { Preset } from "../stage/presets.js" */
/** @import { Shape } from "../stage/scene.js" */
/** @import { Colours } from "./paint.js" */

/**
 * What a picture of one moment is drawn from.
 * @typedef {object} PictureInput
 * @property {Frame} frame
 * @property {Info} info
 * @property {TimelineWindow} [window] covers the range given by `stretchBefore`
 * @property {Headline | null} [headline] shown instead of the frame's caption
 * @property {import("../log-grid/model.js").Input["losses"]} [losses] the entries to strike out
 * @property {boolean} [isQuiet] true to leave out idle clients
 * @property {Preset} [preset] the detail of the picture. Unless set, it's the sandbox's, with the protocol's own
 *   message names
 */
/** @typedef {"caption" | "stage" | "logs" | "lanes"} Part */
/**
 * @typedef {{ width?: number, height?: number, colours?: Colours, parts?: readonly Part[] }} Appearance if `height`
 *   is set, the stage takes the space that the other parts leave
 */

export const PARTS = /** @type {const} */ (["caption", "stage", "logs", "lanes"]);
const FONT =
  'Inter, -apple-system, "Segoe UI", Roboto, "Noto Sans", "Liberation Sans", system-ui, sans-serif';
export const EDGE = 18;
/** The place of the time in the top right corner. */
const TIME = { width: 90, baseline: 26 };
const STAGE = { height: 320, minHeight: 170 };
const LANES = { names: 32, gap: 12, head: 20, row: 24, foot: 26 };
/** The maximum and minimum span of the lanes, in microseconds or, in manual mode, in events. */
const STRETCH = { time: [1_500_000, 60_000], steps: [30, 10] };
/** The horizontal position of the current moment, as a fraction of the width. */
const NOW = 0.94;
/** An omitted part. */
const NONE = { shapes: [], height: 0 };

/**
 * Returns the range that the lanes show, as arguments for the engine's `window` method.
 * @param {Pick<Frame, "at" | "position">} frame
 * @param {Pick<Info, "byHand">} info
 * @param {number} [width]
 * @returns {[from: number, to: number, pixels: number, scale: "time" | "steps"]}
 */
export function stretchBefore({ at, position }, { byHand }, width = 640) {
  const scale = byHand ? "steps" : "time";
  const now = byHand ? position : at;
  const [maxSpan, minSpan] = STRETCH[scale];
  const span = Math.ceil(Math.min(maxSpan, Math.max(minSpan, now / NOW)));
  const from = Math.max(0, Math.floor(now - span * NOW));
  return [from, from + span, width, scale];
}

/**
 * Returns the parts for a figure's choice of picture. A single moment always has its lanes, which are the message
 * diagram, because nothing else shows how the run got there.
 * @param {{ servers?: boolean, logs?: boolean, messages?: boolean }} [choice]
 */
export function partsFor({ servers = true, logs = true, messages = false } = {}) {
  return PARTS.filter((part) => (part === "stage" ? servers && !messages : part !== "logs" || logs));
}

/**
 * @param {PictureInput} moment
 * @param {Appearance} [appearance]
 * @returns {Shape} an `svg`
 */
export function still(moment, { width = 640, height, colours = "auto", parts = PARTS } = {}) {
  const has = (/** @type {Part} */ part) => parts.includes(part);
  const head = has("caption") ? headShapes(moment, width, has("lanes")) : NONE;
  const logs = has("logs") ? logShapes(moment, width - 2 * EDGE) : NONE;
  const lanes = has("lanes") && moment.window ? laneShapes(moment, width - 2 * EDGE) : NONE;
  const below = [logs, lanes].filter((part) => part.height > 0);

  const others = head.height + below.reduce((sum, part) => sum + part.height + 12, 0);
  const room = height ? Math.max(STAGE.minHeight, height - others) : STAGE.height;
  const stage = has("stage") ? stageShapes(moment, width, room, logs.height > 0) : NONE;

  let top = head.height + stage.height;
  const rest = below.map((part, n) => {
    const shape = placed(`below ${n}`, EDGE, top + 6, part.shapes);
    top += part.height + 12;
    return shape;
  });

  const shapes = [...head.shapes, placed("stage", 0, head.height, stage.shapes), ...rest];
  return sheet(width, height ?? top, nameOf(moment), shapes, colours);
}

/**
 * Wraps shapes in a complete image.
 * @param {number} width
 * @param {number} height
 * @param {string} name
 * @param {Shape[]} shapes
 * @param {Colours} colours
 * @returns {Shape} an `svg`
 */
export function sheet(width, height, name, shapes, colours) {
  const ground = { key: "ground", tag: "rect", attrs: { width, height, fill: "var(--ground)" } };
  return {
    key: "still",
    tag: "svg",
    attrs: {
      xmlns: "http://www.w3.org/2000/svg",
      direction: "ltr", // regardless of the host page's direction
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      "font-family": FONT,
      role: "img",
    },
    children: [
      { key: "title", tag: "title", attrs: {}, text: name },
      ...painted([ground, ...shapes], colours),
    ],
  };
}

/**
 * Returns a run's title, unless it is only the placeholder that the sandbox gives a new run.
 * @param {Info} info
 */
const titleOf = ({ title }) => (title === FREE ? "" : title);

/**
 * Returns the image's text description.
 * @param {PictureInput} moment
 */
export function nameOf({ frame, info, headline }) {
  const caption = headline?.title || frame.pause?.text || frame.caption?.text || "";
  return withNames([titleOf(info), caption].filter(Boolean).join(": "), info) || "A cluster";
}

/**
 * @param {string} key
 * @param {number} x
 * @param {number} y
 * @param {Shape[]} children
 */
export const placed = (key, x, y, children) => group(key, movedTo(x, y), children);

/**
 * Draws the caption and the notes about the run.
 * @param {PictureInput} moment
 * @param {number} width
 * @param {boolean} isTimed true to show the time
 */
function headShapes({ frame, info, headline }, width, isTimed) {
  const impact = explainViolation({ frame });
  const when = isTimed ? formatMoment(frame, info.byHand) : "";
  return heading({ ...info, title: titleOf(info) }, when, width, commandStates(impact?.picture ?? frame), [
    [headline?.titleParts ?? frame.caption?.text ?? "", "ink"],
    [headline?.body ?? "", "dim"],
    [frame.pause?.kind === "ask" ? frame.pause.text : "", "ink"],
    [impact ? `${impact.harm} ${impact.clients}` : "", "red"],
    [impact ? `${impact.how} That breaks ${impact.promise}.` : "", "dim"],
    [info.synthetic, "dim"],
    [changedRules(frame).join(" "), "dim"],
  ]);
}

/**
 * Draws an image's header: the title and time, with paragraphs below them. Dim paragraphs use small type.
 * @param {Info} info
 * @param {string} when
 * @param {number} width
 * @param {import("../player/commands.js").CommandStates} stateOf colours the commands in plain text
 * @param {[text: string | import("../../engine/types").SentencePart[], colour: string][]} paragraphs
 */
export function heading(info, when, width, stateOf, paragraphs) {
  const title = withNames(info.title, info);
  const room = width - 2 * EDGE;
  const face = { width: room - TIME.width, size: SMALL, colour: "dim", bold: true, maxLines: 2 };
  const { shapes, bottom } = paragraph(title, EDGE, 12, face);

  let top = title ? bottom + 4 : bottom;
  for (const [text, colour] of paragraphs.filter(([text]) => text.length > 0)) {
    const bold = colour !== "dim";
    // Without a title, the first paragraph shares its line with the time.
    const free = top < TIME.baseline && when ? room - TIME.width : room;
    const parts = typeof text === "string" ? partsOf(text, stateOf) : withTerms(text, stateOf);
    const next = paragraph(
      parts.map((part) => ({ ...part, text: withNames(part.text, info) })),
      EDGE,
      top,
      {
        width: free,
        size: bold ? STRONG : SMALL,
        colour,
        bold,
      },
    );
    shapes.push(...next.shapes);
    top = next.bottom + 4;
  }

  shapes.push(note("when", width - EDGE, TIME.baseline, when, "dim", { "text-anchor": "end" }));
  return { shapes, height: Math.max(top, 34) + 8 };
}

/**
 * @param {PictureInput} moment
 * @param {number} width
 * @returns {{ shapes: Shape[], height: number }}
 */
export function laneShapes({ frame, info, window }, width) {
  const { head, row, foot } = LANES;
  const names = Math.max(
    LANES.names,
    ...(info.labels ?? []).map((name) => textWidth(name, SMALL) + LANES.gap),
  );
  const room = width - names;
  const { byHand: inSteps } = info;
  const [from, to] = stretchBefore(frame, info);
  const scale = inSteps ? "steps" : "time";
  const now = playheadAt(scale, inSteps ? frame.position : frame.at);
  const seen = /** @type {TimelineWindow} */ (window);

  // Later clients have no operations to show.
  const clients = Math.max(0, ...seen.ops.map(({ client }) => client));
  const chartInfo = { ...info, clients };
  const wrong = frame.harm?.falseAnswers;
  /** @type {import("../timeline/diagram.js").Chart} */
  const chart = {
    wrong,
    window: seen,
    info: chartInfo,
    width: room,
    top: head,
    row,
    from,
    to,
    at: now,
    scale,
  };

  const endpoints = [...frame.nodes, ...frame.clients.slice(0, clients)];
  const bottom = head + endpoints.length * row;
  // The label may extend beyond the lanes.
  const when = placed("when", names, 0, strokeShapes(playheadStrokes(chart, bottom)));
  const height = bottom + foot;
  const size = { x: names, y: 0, width: room, height };
  const labels = endpoints.map(({ name }, n) =>
    note(name, 0, head + (n + 0.5) * row + 4, withNames(name, info), "ink", { "font-weight": 700 }),
  );

  const children = strokeShapes(timelineStrokes(chart), frame.nodes);
  return { shapes: [...labels, { key: "lanes", tag: "svg", attrs: size, children }, when], height };
}
