// Draws the rows of a sequence diagram, and the names above them.

import { termsOf } from "../../engine/terms.js";
import { nameOf } from "../../ui/names.js";
import { round } from "../draw/geometry.js";
import { textWidth } from "../draw/labels.js";
import { shortened } from "../draw/shorten.js";
import { entryHeight, entryShape, entryWidth } from "../stage/entry-shape.js";
import { group, pressable, textShape } from "../stage/scene.js";
import { CHIP_GAP, SIZE, SMALL } from "./columns.js";
import { isActive, isClient, stalledIn } from "./labels.js";

/** @import { Frame, Info } from "../../engine/types" */
/** @import { Shape } from "../stage/scene.js" */
/** @import { Arrow, Columns, History, LabelBox, Layout, Row, View } from "./types" */

/** The height of the names, in pixels. */
export const HEADER = 36;
/** The opacity of what hasn't happened yet or can't be known. */
const FAINT = 0.22;
const FAINT_LABEL = { opacity: 0.45 };
/** The distance from a line of text's middle to its baseline, in pixels. */
const BASELINE = 4.6;
const VERDICTS = { yes: "m-3 0l2.1 2.4l3.9 -4.7", no: "m-2.4 -2.4l4.8 4.8m0 -4.8l-4.8 4.8" };

/** @param {string} [name] a colour in the palette, or a mix of two */
const paint = (name) => (name?.includes("(") ? name : name ? `var(--${name})` : "none");

/**
 * Mixes a colour with the background. With opacity instead, the arrows of a broadcast would darken each other.
 * @param {string} colour
 * @param {number} share
 */
const paled = (colour, share) => `color-mix(in srgb, var(--${colour}) ${share * 100}%, var(--ground))`;

/** @type {(key: string, d: string, stroke: string, width: number, more?: Shape["attrs"]) => Shape} */
const path = (key, d, stroke, width, more) => ({
  key,
  tag: "path",
  attrs: { d, fill: "none", stroke: paint(stroke), "stroke-width": width, ...more },
});

/** @type {(key: string, box: number[], rx: number, fill: string, stroke?: string) => Shape} */
const rect = (key, [x, y, width, height], rx, fill, stroke) => ({
  key,
  tag: "rect",
  attrs: { x: round(x), y, width: round(width), height, rx, fill: paint(fill), stroke: paint(stroke) },
});

/** @type {(term: string | null | undefined, view: Pick<View, "current">) => string} */
const toneOf = (term, { current }) => (current.has(term ?? "") ? "now" : "past");

/**
 * Returns the emphasis for a moment. In a story, everything since the previous step is bold.
 * @param {History} history
 * @param {Frame} frame
 * @param {Info} info
 */
export function emphasisOf({ events }, frame, info) {
  const { position, looks, onStory, scriptDone, caption } = frame;
  const isInStory = onStory && info.story.length > 1 && (!scriptDone || caption?.position === position);
  const previous = isInStory ? events.findLast((event) => event.step && event.position < position) : frame;
  const looked = looks.flatMap((look) => (look.kind === "message" ? look.id : []));
  const since = previous?.position ?? 0;
  return { position, since, looked, stalled: stalledIn(frame), current: termsOf(frame).current };
}

/**
 * @param {Layout} layout
 * @param {View} view
 * @returns {Shape[]}
 */
export function rowShapes(layout, view) {
  const rows = layout.rows.filter(({ top, bottom }) => bottom > view.top && top < view.bottom);
  const arrows = layout.arrows
    .filter(({ row, y }) => row && (y ?? row.y) > view.top && row.top < view.bottom)
    .sort((a, b) => strengthOf(a, view) - strengthOf(b, view))
    .map((arrow) => arrowShapes(arrow, layout, view));

  const layers = {
    partitions: partitionShapes(layout, view),
    lifelines: Object.keys(layout.x).flatMap((place) => lifelineShapes(place, layout, view)),
    veil: veilShapes(layout, view),
    lines: arrows.map(({ line }) => line),
    labels: rows.flatMap((row) => (row.box ? labelShape(row, row.box, layout, view) : [])),
    ends: arrows.map(({ ends }) => ends),
  };
  return Object.entries(layers).map(([key, shapes]) => group(key, { "stroke-linejoin": "round" }, shapes));
}

/**
 * Fades the servers' lines and the partitions behind the rows that haven't happened yet.
 * @param {Layout} layout
 * @param {View} view
 */
function veilShapes({ rows, width }, { position, bottom }) {
  const next = rows[rows.findLastIndex((row) => row.position <= position) + 1];
  if (!next || next.top >= bottom) return [];
  return [
    group("later", { opacity: 0.65 }, [rect("veil", [0, next.top, width, bottom - next.top], 0, "ground")]),
  ];
}

/**
 * Tints the columns that are cut off from the largest side.
 * @param {Layout} layout
 * @param {View} view
 */
function partitionShapes({ partitions, x, gap }, view) {
  const width = Math.min(40, gap * 0.6);
  return partitions.flatMap(({ y, groups }, n) => {
    const end = partitions[n + 1]?.y ?? view.bottom;
    if (end < view.top || y > view.bottom) return [];

    const [, ...smaller] = groups.toSorted((a, b) => b.length - a.length);
    return smaller
      .flat()
      .map((place) => rect(`${n} ${place}`, [x[place] - width / 2, y, width, end - y], 0, "red-pale"));
  });
}

/**
 * @param {string} place
 * @param {Layout} layout
 * @param {View} view
 */
function lifelineShapes(place, { lifelines, x }, view) {
  const changes = (!view.seenAs || view.seenAs === place ? lifelines[place] : null) ?? [];
  const plain = path(place, `M${x[place]} 0V${changes[0]?.start.y ?? view.bottom}`, "line", 2);

  const stretches = changes.flatMap(({ server, start: { y = 0 } }, n) => {
    const end = changes[n + 1]?.start.y ?? view.bottom;
    if (end <= Math.max(y, view.top) || y > view.bottom) return [];

    const [key, d] = [`${place} ${n}`, `M${x[place]} ${y}V${end}`];
    if (server.state !== "up")
      return path(key, d, server.state === "down" ? "red" : "edge", 1, { "stroke-dasharray": "2 5" });
    if (!isActive(server)) return path(key, d, "line", 2);
    return path(key, d, paled(toneOf(server.term, view), server.kind === "leading" ? 1 : 0.28), 5);
  });
  return [plain, ...stretches];
}

/**
 * Returns how much of its colour an arrow has. It's bold if that is 1.
 * @param {Arrow} arrow
 * @param {View} view
 */
function strengthOf({ message, start, end, isLost, hasEffect, track }, { since, position, looked, seenAs }) {
  const hasArrived = end <= position && !isLost;
  const isKnown = !seenAs || message.from === seenAs || (message.to === seenAs && hasArrived);
  if (start > position || !isKnown) return FAINT;
  if (looked.includes(message.id) || (end === position && since < position)) return 1;

  // Most of the bends in a contested election change nothing, so they recede.
  const isIdleBend = track !== undefined && !hasEffect && !isLost && message.verdict !== "yes";
  if (isIdleBend) return 0.6;
  if (since === position) return 0.95;
  return (hasArrived ? end : start) > since ? 1 : 0.8;
}

/**
 * Returns an arrow's line, which goes below the labels, and its ends, which go above them.
 * @param {Arrow} arrow
 * @param {Layout} layout
 * @param {View} view
 */
function arrowShapes(arrow, { x, gap }, view) {
  const { id, from, to, reply, verdict, family, term } = arrow.message;
  const top = arrow.row?.y ?? 0;
  const { track = 0, isCopy } = arrow;
  // A story knows how a stalled message will end, but for now it's only waiting.
  const isStalled = view.stalled.includes(id);
  const isLost = arrow.isLost && !isStalled;
  const y = isStalled ? top : (arrow.y ?? top);
  const strength = strengthOf(arrow, view);
  const colour = verdict === "no" || family === "client" ? "ink" : toneOf(term, view);
  const tone = paled(arrow.isWrong ? "red" : colour, strength);

  // A message to oneself leaves to the right, and comes back from there.
  const leaves = x[to] >= x[from] ? 1 : -1;
  const enters = from === to ? -1 : leaves;
  const gutter = round(x[to] - enters * Math.min(15 + Math.min(7, gap / 12) * track, gap * 0.7));
  const shortfall = isLost || isStalled || arrow.y === undefined ? Math.min(26, gap * 0.3) : 3;
  const tip = isLost && y > top ? gutter : round(x[to] - enters * shortfall);

  // The line starts at its head, so that the dashes of replies on one row coincide.
  const hook = isLost
    ? `M${gutter} ${y}`
    : `M${tip - enters * 6} ${y}H${gutter + enters * 5}q${-enters * 5} 0 ${-enters * 5} -5`;
  const start = y > top ? `${hook}V${top + 5}q0 -5 ${-leaves * 5} -5` : `M${tip - enters * 5} ${y}`;
  const tail = x[from] + (isCopy ? leaves * 10 : 0);
  const line = path(
    `${id}`,
    `${start}H${tail}`,
    tone,
    strength === 1 ? 2.2 : 1.3,
    reply ? { "stroke-dasharray": "5 3" } : {},
  );

  const hasEnded = arrow.end <= view.position && (!view.seenAs || (view.seenAs === to && !isLost));
  const radius = verdict ? 6.5 : 3.5;
  const head = isLost
    ? [
        rect("gap", [tip - 6, y - 3, 12, 6], 3, "ground"),
        path("cross", `M${tip - 4} ${y - 4}l8 8m0 -8l-8 8`, paled("red", hasEnded ? 1 : FAINT), 2),
      ]
    : [
        path("head", `M${tip} ${y}l${-enters * 8} -3.6v7.2z`, tone, 1.2, {
          fill: paint(hasEnded ? tone : "ground"),
        }),
      ];
  const bar = isStalled ? [path("stop", `M${tip + enters * 4} ${y - 5}v10`, "ink", 2.5)] : [];
  const disc = rect("tail", [tail - radius, top - radius, 2 * radius, 2 * radius], radius, tone);
  const sign = verdict ? [path("verdict", `M${tail} ${top}${VERDICTS[verdict]}`, "on-now", 1.5)] : [];
  return { line, ends: group(`${id}`, { "stroke-linecap": "round" }, [...head, ...bar, disc, ...sign]) };
}

/**
 * Returns the colours of a note or a name. Without an edge, it isn't a pill.
 * @param {string | undefined} style
 * @param {string} tone
 * @returns {{ fill: string, edge?: string, ink: string }}
 */
function coloursOf(style, tone) {
  if (style === "leading") return { fill: tone, edge: tone, ink: "on-now" };
  if (style === "seeking") return { fill: "raised", edge: tone, ink: tone };
  if (style === "fault") return { fill: "red-pale", edge: "red", ink: "red" };
  if (style === "plain") return { fill: "raised", edge: "edge", ink: "ink" };
  return { fill: "ground", ink: style === "fold" ? "dim" : "ink" };
}

/**
 * @param {Row} row
 * @param {LabelBox} box
 * @param {Layout} layout
 * @param {View} view
 */
function labelShape({ key, arrows, note, position, y }, box, { width }, view) {
  // Only future labels are faint. A label that a point of view can't know loses its colour, but stays legible.
  const isFaint = position > view.position;
  const isUnseen = note && view.seenAs && view.seenAs !== note.place;
  const { fill, edge, ink } = coloursOf(isUnseen ? "fold" : note?.style, toneOf(note?.server?.term, view));
  if (arrows.length > 0) {
    const strength = Math.max(...arrows.map((arrow) => strengthOf(arrow, view)));
    const middle = y - (box.chips.length > 0 ? 14.5 : 12.5);
    const ground = rect("ground", [box.left - 1, middle - 7, box.width + 2, 14], 3, fill);
    const colour = arrows[0].isWrong ? "red" : strength === FAINT && !isFaint ? "dim" : ink;
    const text = textShapes(box, middle, colour, strength === 1);
    return group(key, {}, [ground, group("label", isFaint ? FAINT_LABEL : {}, text)]);
  }

  const isBold = !isFaint && !isUnseen && position > view.since && note?.style !== "fold";
  const padding = note ? 7 : 1;
  const rule = path(
    "rule",
    `M8 ${y}H${width - 8}`,
    edge ?? "edge",
    1,
    edge ? {} : { "stroke-dasharray": "1 4" },
  );
  const bounds = [box.left - padding, y - 9, box.width + 2 * padding, 18];
  const label = group("label", isFaint ? FAINT_LABEL : {}, [
    ...(note && !note.place ? [rule] : []),
    rect("ground", bounds, edge ? 9 : 0, fill, edge),
    ...textShapes(box, y, ink, isBold),
  ]);
  // A server's line would show through a faint label.
  return group(key, {}, isFaint ? [rect("backing", bounds, edge ? 9 : 0, "ground"), label] : [label]);
}

/**
 * @param {LabelBox} box
 * @param {number} y the middle of the text
 * @param {string} ink
 * @param {boolean} isBold
 * @returns {Shape[]}
 */
function textShapes({ left, text, aside, chips, textWidth: room }, y, ink, isBold) {
  /** @type {Shape[]} */
  const spans = [
    { key: "name", tag: "tspan", attrs: { "font-weight": isBold ? 700 : 400, fill: paint(ink) }, text },
    {
      key: "aside",
      tag: "tspan",
      attrs: { "font-size": SMALL, fill: paint("dim") },
      text: aside && `\u00a0${aside}`,
    },
  ];
  const children = spans.filter((span) => span.text);

  // The text's width is only an estimate, so it's anchored at its chips.
  const [x, anchor] = chips.length > 0 ? [left + room, "end"] : [left + room / 2, "middle"];
  const name = { ...textShape("text", "", x, y + BASELINE, SIZE, { "text-anchor": anchor }), children };

  let right = left + room;
  const entries = chips.map((chip, n) => {
    const w = entryWidth(chip, SMALL);
    right += CHIP_GAP + w;
    return entryShape(`${n}`, chip, { x: right - w, y: y - entryHeight(SMALL) / 2, w }, SMALL);
  });
  return [name, group("chips", { "font-weight": 600 }, entries)];
}

/**
 * Draws the names above the columns, coloured by what each server is at this moment.
 * @param {Columns} columns
 * @param {Frame} frame
 * @param {Info} info
 * @param {{ hasMenus?: boolean, seenAs?: string, isPlain?: boolean }} [options]
 */
export function nameShapes({ x, gap, width }, frame, info, { hasMenus, seenAs, isPlain } = {}) {
  const terms = termsOf(frame);
  return Object.entries(x).map(([place, middle]) => {
    const node = frame.nodes.find(({ name }) => name === place && !isPlain && (!seenAs || seenAs === place));
    const role = node?.kind === "leading" || node?.kind === "seeking" ? node.kind : "plain";
    const { fill, edge, ink } = coloursOf(
      node?.up === false && !node.silent ? "fault" : role,
      toneOf(node?.term, terms),
    );

    const room = Math.min(gap, 2 * middle, 2 * (width - middle)) - 3;
    const name = shortened(nameOf(place, info), room - 4, SIZE);
    const w = Math.min(room, textWidth(name, SIZE) + (isClient(place) ? 11 : 18));
    return group(place, hasMenus ? pressable(place, "name", `${nameOf(place, info)}, actions`) : {}, [
      rect("pill", [middle - w / 2, 6.5, w, 24], isClient(place) ? 4 : 12, fill, edge),
      textShape("name", name, middle, 18.5 + BASELINE, SIZE, {
        "text-anchor": "middle",
        "font-weight": 700,
        fill: paint(ink),
      }),
    ]);
  });
}
