// Draws the timeline as a space-time diagram, with one lane per server or client and time running from left
// to right.

import { MARK, MESSAGE, WIDTHS } from "../../engine/window-format.js";
import { hueName } from "../../ui/colour.js";
import { answerText, operationText } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";
import { textWidth } from "../draw/labels.js";
import { SmallCache } from "../draw/small-cache.js";
import { cross, groupedByStyle, line, textLast } from "../draw/strokes.js";
import { axisStrokes, SIZE } from "./axis.js";
import { heartbeatStrokes, isFolded } from "./heartbeats.js";
import { messageStrokes, messagesOf, remainingPathStrokes } from "./messages.js";
import { bottomOf, xOf, yOf } from "./view.js";
import { DOWN, LEADING, lanesOf, PAUSED, rows, SEEKING, termText } from "./window.js";

/** @import { Info, TimelineWindow, WhyStep } from "../../engine/types" */
/** @import { Stroke, Text } from "../draw/strokes.js" */

/**
 * @typedef {object} Chart
 * @property {TimelineWindow} window
 * @property {Info} info
 * @property {number} width of the lanes, in pixels
 * @property {number} top the top of the first lane's row
 * @property {number} row a row's height
 * @property {number} from the time or step at the left edge
 * @property {number} to the time or step at the right edge
 * @property {number} at the cursor
 * @property {"time" | "steps"} scale
 * @property {{ client: string, seq: number }[]} [wrong] the replies that can't be correct
 * @property {number | null} [hover] the pointer's x coordinate, near which routine messages are expanded
 * @property {import("../../engine/types").WhyStep | null} [why] the selected cause of a “why?”
 * @property {import("../../engine/point-of-view.js").PointOfView | null} [pointOfView] limits the diagram to
 *   what one server or client knows
 */

/** Lanes don't get any thicker in rows that are taller than this. */
const MAX_THICKNESS_ROW = 32;
/**
 * The shortest segment to draw, in pixels. A long imported log has thousands of shorter ones, which would
 * slow down the page.
 */
const MIN_SEGMENT_WIDTH = 0.3;
const DRAWN_MARKS = new Set([MARK.committed, MARK.crashed, MARK.restarted, MARK.truncated, MARK.compacted]);
/** Actions that don't get a marker, because their effects are already visible. */
const UNMARKED = {
  time: /^(submit|drop)\b/,
  steps: /^(submit|deliver|drop|fire|run|(hold|release) timers)\b/,
};
/**
 * Actions that are refused if their message doesn't exist. Nothing happens in that case, so there is no
 * marker.
 */
const FOR_A_MESSAGE = /^(deliver|drop|duplicate|delay)\b/;
const DASHES = { down: [2, 5], seeking: [6, 4], refused: [2, 3], open: [4, 3] };

/**
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
export function timelineStrokes(chart) {
  const now = xOf(chart, chart.at);
  const bottom = bottomOf(chart);
  const rest = Math.max(0, chart.width - now);
  return [
    ...axisStrokes(chart, bottom),
    ...eventStrokes(chart),
    { kind: "box", x: now, y: 0, w: rest, h: bottom + 2, fill: "ground", alpha: 0.72 },
    ...remainingPathStrokes(chart),
    ...actionStrokes(chart, bottom),
    line(now, 8, now, bottom + 4, { colour: "ink", width: 2 }),
    { kind: "dot", x: now, y: 6, r: 5, colour: "ink" },
  ];
}

/**
 * Draws everything that happened on and between the lanes.
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
export function eventStrokes(chart) {
  const { window } = chart;
  const room = new LabelRoom();
  const strokes = heartbeatStrokes(chart).concat(
    pastStrokes(chart),
    groupedByStyle(strokesOf(messagesOf(window).inFlight, chart)),
    laneStrokes(chart, room),
    groupedByStyle(markStrokes(chart, room)),
    window.ops.flatMap((op) => opStrokes(op, chart)),
  );
  return textLast(strokes).concat(unknownStrokes(chart), chart.why ? whyStrokes(chart.why, chart) : []);
}

/**
 * Caches the strokes for completed messages, with the inputs they were drawn from. They only change when the
 * chart moves.
 * @type {SmallCache<Float64Array, { inputs: unknown[], strokes: Stroke[] }>}
 */
const past = new SmallCache(4);

/**
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
function pastStrokes(chart) {
  const { window, info, from, to, width, top, row, hover, pointOfView } = chart;
  const inputs = [info.servers, from, to, width, top, row, hover, pointOfView];
  const known = past.get(window.messages, () => ({ inputs: [], strokes: [] }));
  if (inputs.some((input, n) => input !== known.inputs[n])) {
    known.inputs = inputs;
    known.strokes = groupedByStyle(strokesOf(messagesOf(window).over, chart));
  }
  return known.strokes;
}

/**
 * @param {number[][]} messages
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
function strokesOf(messages, chart) {
  return messages.flatMap((row) =>
    isFolded(row, chart) ? [] : fadeUnknown(messageStrokes(row, chart), row, chart),
  );
}

/**
 * Fades a message that was lost on its way to the selected server, since that server can't know about it.
 * @param {Stroke[]} strokes
 * @param {number[]} row
 * @param {Chart} chart
 */
function fadeUnknown(strokes, [, , to, , , flags], { pointOfView, info }) {
  const unknown = pointOfView && flags & MESSAGE.lost && nameOf(to, info) === pointOfView.place;
  return unknown ? strokes.map((stroke) => ({ ...stroke, alpha: 0.25 })) : strokes;
}

/**
 * @param {number} lane
 * @param {Info} info
 */
function nameOf(lane, { servers }) {
  return lane < servers ? `n${lane + 1}` : `c${lane - servers + 1}`;
}

/** Tracks which label space above each lane is taken. */
class LabelRoom {
  /** @type {Map<number, [number, number][]>} */
  taken = new Map();

  /**
   * Reserves a range if it is free.
   * @param {number} lane
   * @param {number} from
   * @param {number} to
   */
  take(lane, from, to) {
    const taken = this.taken.get(lane) ?? [];
    if (taken.some(([a, b]) => from < b + 5 && to > a - 5)) return false;
    if (taken.length === 0) this.taken.set(lane, taken);
    taken.push([from, to]);
    return true;
  }
}

/**
 * @param {Chart} chart
 * @param {LabelRoom} room
 * @returns {Stroke[]}
 */
function laneStrokes(chart, room) {
  /** @type {Map<number, { name: string, leading: boolean, x: number }>} */
  const last = new Map();
  /** @type {{ lane: number, text: Text }[]} */
  const leaderLabels = [];
  /** @type {typeof leaderLabels} */
  const otherLabels = [];

  const lines = lanesOf(chart.window, chart.at).flatMap((segment) => {
    const { lane, from, to, term, role, flags, owner, colour, isOpen } = segment;
    const name = termText(term, owner);
    const x1 = Math.max(-20, xOf(chart, from));
    const x2 = Math.min(chart.width + 20, xOf(chart, to));
    const y = yOf(chart, lane);
    const before = last.get(lane);
    if (before && x2 - before.x < MIN_SEGMENT_WIDTH && !isOpen) return [];

    const leading = role === LEADING;
    const isNew = before?.name !== name || (leading && !before.leading);
    const text = `${chart.info.protocol.term[0]}${name}${leading ? ` ${chart.info.protocol.leads}` : ""}`;
    const x = Math.max(3, x1 + 3);
    const hasRoom = x2 > 8 && x < chart.width && chart.row >= 20;
    const labels = leading ? leaderLabels : otherLabels;
    if (isNew && term > 0 && hasRoom)
      labels.push({ lane, text: labelStroke(x, y - (leading ? 9 : 6.5), text) });

    last.set(lane, { name, leading, x: x2 });
    return [laneStroke(x1, x2, y, hueName(colour), role, flags, Math.min(chart.row, MAX_THICKNESS_ROW))];
  });

  // Leaders' labels come first, so that they get priority.
  const fits = [...leaderLabels, ...otherLabels].filter(({ lane, text: { x, text } }) =>
    room.take(lane, x, x + textWidth(text, SIZE)),
  );
  return [...lines, ...fits.map(({ text }) => text)];
}

/**
 * @param {number} x
 * @param {number} y
 * @param {string} text
 * @returns {Text}
 */
function labelStroke(x, y, text) {
  return { kind: "text", x, y, text, colour: "dim", size: SIZE };
}

/**
 * @param {number} x1
 * @param {number} x2
 * @param {number} y
 * @param {string} colour
 * @param {number} role
 * @param {number} flags
 * @param {number} row
 * @returns {Stroke}
 */
function laneStroke(x1, x2, y, colour, role, flags, row) {
  const thin = Math.max(3, row * 0.17);
  if (flags & DOWN) return line(x1, y, x2, y, { colour: "red", width: 1.2, dash: DASHES.down, alpha: 0.7 });
  if (flags & PAUSED) return line(x1, y, x2, y, { colour, width: thin, alpha: 0.3 });
  if (role === LEADING) return line(x1, y, x2, y, { colour, width: Math.max(7, row * 0.38) });
  if (role === SEEKING) return line(x1, y, x2, y, { colour, width: thin + 1, dash: DASHES.seeking });
  return line(x1, y, x2, y, { colour, width: thin, alpha: 0.75 });
}

/**
 * Dims what the selected server or client can't know, which is every other lane after its last message to it.
 * Its own messages are then drawn again on top.
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
function unknownStrokes(chart) {
  const { pointOfView, info, scale, row, at } = chart;
  if (!pointOfView) return [];

  const lanes = info.servers + info.clients;
  /** @type {Stroke[]} */
  const covers = [];
  for (let lane = 0; lane < lanes; lane++) {
    if (nameOf(lane, info) === pointOfView.place) continue;
    const last = pointOfView.heard.get(nameOf(lane, info));
    const x = last ? Math.max(0, xOf(chart, scale === "time" ? last.sentAt : last.sentIn)) : 0;
    const w = xOf(chart, at) - x;
    if (w > 0)
      covers.push({ kind: "box", x, y: yOf(chart, lane) - row / 2, w, h: row, fill: "ground", alpha: 0.74 });
  }

  const own = rows(chart.window.messages, WIDTHS.messages).filter((message) => {
    const [, from, to, , ended, flags] = message;
    const hasArrived = !(flags & (MESSAGE.lost | MESSAGE.inFlight)) && ended <= at;
    const got = nameOf(to, info) === pointOfView.place && hasArrived;
    return (nameOf(from, info) === pointOfView.place || got) && !isFolded(message, chart);
  });

  return [
    ...covers,
    ...own.flatMap((message) =>
      messageStrokes(message, chart)
        .filter(({ kind }) => kind === "line")
        .slice(0, 1),
    ),
  ];
}

/** @type {SmallCache<Float64Array, number[][]>} */
const shown = new SmallCache(4);

/**
 * Returns the marks that should be drawn.
 * @param {Float64Array} marks
 */
function shownMarks(marks) {
  return shown.get(marks, () => rows(marks, WIDTHS.marks).filter(([, , kind]) => DRAWN_MARKS.has(kind)));
}

/**
 * @param {Chart} chart
 * @param {LabelRoom} room
 * @returns {Stroke[]}
 */
function markStrokes(chart, room) {
  const leads = rows(chart.window.lanes, WIDTHS.lanes).filter(([, , , , role]) => role === LEADING);
  return shownMarks(chart.window.marks).flatMap(([lane, at, kind, value]) => {
    const x = xOf(chart, at);
    const y = yOf(chart, lane);
    if (x < -4 || x > chart.width + 4) return [];

    if (kind === MARK.crashed) return cross(x, y, 4.5);
    if (kind === MARK.restarted) return [{ kind: "dot", x, y, r: 3.4, colour: "ink", hollow: true }];
    if (kind === MARK.truncated)
      return [{ kind: "box", x: x - 3, y: y - 3, w: 6, h: 6, fill: "ground", stroke: "red" }];
    if (kind === MARK.compacted)
      return [{ kind: "box", x: x - 3, y: y - 3, w: 6, h: 6, fill: "ink", stroke: "ground" }];

    const led = leads.some(([other, from, to]) => other === lane && from <= at && at <= to);
    const names = led ? [`${value} ${chart.info.protocol.committed}`, String(value)] : NAMELESS;
    return commitStrokes(x, y, names, lane, room, chart);
  });
}

/** @type {string[]} */
const NAMELESS = [];

/**
 * @param {number} x
 * @param {number} y
 * @param {string[]} names the labels to try, longest first; empty to draw only the tick
 * @param {number} lane
 * @param {LabelRoom} room
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
function commitStrokes(x, y, names, lane, room, chart) {
  if (names.length === 0) return [tick(x, y, Math.min(chart.row, MAX_THICKNESS_ROW) * 0.16, 1.4)];

  const now = xOf(chart, chart.at);
  /**
   * Returns a label's centre, shifted so that a recent commit's label stays left of the playhead.
   * @param {string} text
   */
  const middle = (text) => (x > now ? x : Math.min(x, now - textWidth(text, SIZE) / 2 - 5));
  /** @param {string} text */
  const takes = (text) =>
    room.take(lane, middle(text) - textWidth(text, SIZE) / 2, middle(text) + textWidth(text, SIZE) / 2);
  const name = chart.row < 20 ? undefined : names.find(takes);

  /** @type {Stroke[]} */
  const strokes = [tick(x, y, Math.min(chart.row, MAX_THICKNESS_ROW) * 0.34, 2)];
  if (name)
    strokes.push({
      ...labelStroke(middle(name), y - chart.row * 0.38, name),
      colour: "ink",
      align: "center",
      bold: true,
    });
  return strokes;
}

/**
 * @param {number} x
 * @param {number} y
 * @param {number} halfHeight
 * @param {number} width
 */
function tick(x, y, halfHeight, width) {
  return line(x, y - halfHeight, x, y + halfHeight, { colour: "ink", width });
}

/**
 * @param {TimelineWindow["ops"][number]} op
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
function opStrokes(op, chart) {
  const lane = chart.info.servers + op.client - 1;
  const x1 = Math.max(-10, xOf(chart, op.from));
  if (op.from > chart.at) return [];

  const ended = op.to !== null && op.to <= chart.at;
  const outcome = ended ? op.outcome : "pending";
  const x2 = xOf(chart, ended ? (op.to ?? 0) : chart.at);
  const h = Math.min(18, chart.row * 0.62);
  const y = yOf(chart, lane) - h / 2;
  const open = outcome === "pending" || outcome === "unknown";
  const isWrong =
    ended && chart.wrong?.some(({ client, seq }) => client === `c${op.client}` && seq === op.seq);
  const mark = isWrong ? " ✕" : { ok: " ✓", failed: " ✕", unknown: " ?", pending: "" }[outcome];
  const description = operationText({ ...op, outcome });
  // The reply alone is the fallback when there is no room for the request.
  const answer = description.slice(op.text.length).trim().replace("nothing there", "none");
  const w = Math.max(3, x2 - x1);

  /** @type {Stroke[]} */
  const strokes = [
    {
      kind: "box",
      x: x1,
      y,
      w,
      h,
      fill: "press",
      stroke: isWrong ? "red" : "dim",
      radius: 3,
      dash: open ? DASHES.open : undefined,
    },
  ];

  /**
   * @param {string} text
   * @param {typeof placeBefore} find
   */
  const place = (text, find) => {
    const spot = text && find(op, x1, x2, textWidth(text, SIZE), chart);
    return spot ? { text, ...spot } : null;
  };
  const whole = `${answerText({ ...op, outcome }) || op.text}${outcome === "ok" ? mark : ""}`;
  const brief = `${description.replace(/^\S+ /, "")}${mark}`;
  const label =
    place(whole, placeAfter) ??
    place(brief, placeAfter) ??
    place(answer, placeAfter) ??
    place(whole, placeBefore);

  if (chart.row >= 18 && label)
    strokes.push({ ...labelStroke(0, y + h / 2 + 4, ""), ...label, colour: isWrong ? "red" : "ink" });
  return strokes;
}

/**
 * Finds a position for an operation's label inside or after its box, if there is room.
 * @param {TimelineWindow["ops"][number]} op
 * @param {number} x1
 * @param {number} x2
 * @param {number} width
 * @param {Chart} chart
 * @returns {{ x: number, align?: "right" } | null}
 */
function placeAfter(op, x1, x2, width, chart) {
  // The next operation may start before this one ends.
  const next = nextOf(op, chart);
  if (width + 8 < Math.min(x2, next) - x1) return { x: Math.max(4, x1 + 5) };
  const free = Math.min(xOf(chart, chart.at), next);
  return x2 + 4 + width <= free ? { x: x2 + 4 } : null;
}

/**
 * Finds a position before the operation's box. This is a last resort, as the label could be mistaken for an
 * earlier operation's.
 * @type {typeof placeAfter}
 */
function placeBefore(op, x1, _, width, chart) {
  return x1 - 4 - width > Math.max(0, endBefore(op, chart)) ? { x: x1 - 4, align: "right" } : null;
}

/**
 * Returns the x coordinate where the client's next operation starts.
 * @param {TimelineWindow["ops"][number]} op
 * @param {Chart} chart
 */
function nextOf({ client, from }, chart) {
  const later = chart.window.ops.filter((other) => other.client === client && other.from > from);
  return Math.min(...later.map((other) => xOf(chart, other.from)));
}

/**
 * Returns the x coordinate where the client's previous operation ends.
 * @param {TimelineWindow["ops"][number]} op
 * @param {Chart} chart
 */
function endBefore({ client, from }, chart) {
  const earlier = chart.window.ops.filter((other) => other.client === client && other.from < from);
  return Math.max(...earlier.map((other) => xOf(chart, other.to ?? from)));
}

/**
 * Returns the actions so far that get a marker, with their text and colour.
 * @param {Chart} chart
 */
export function markedActions(chart) {
  return chart.window.actions.flatMap(({ at, position, text, refused }) => {
    if (refused ? FOR_A_MESSAGE.test(text) : UNMARKED[chart.scale].test(text)) return [];
    const x = xOf(chart, chart.scale === "time" ? at : position);
    if (x < 0 || x > chart.width || x > xOf(chart, chart.at) + 1) return [];
    const colour = /^(cut|crash|partition|drop|wipe)\b/.test(text) ? "red" : "dim";
    const words = withNames(refused ? `${text} (refused)` : text, chart.info);
    return [{ x, colour, refused: refused !== "", words }];
  });
}

/**
 * Marks the user's actions with a line across the lanes.
 * @param {Chart} chart
 * @param {number} bottom
 * @returns {Stroke[]}
 */
export function actionStrokes(chart, bottom) {
  let freeFrom = -1000;
  return markedActions(chart).flatMap(({ x, colour, refused, words }) => {
    /** @type {Stroke[]} */
    const strokes = [
      line(x, 16, x, bottom, { colour, width: 1, alpha: 0.8, dash: refused ? DASHES.refused : undefined }),
    ];

    const width = textWidth(words, SIZE);
    const now = xOf(chart, chart.at);
    const start = x + 4 + width < now - 9 || x - 4 - width < 0 ? x + 4 : x - 4 - width;
    if (start > freeFrom) {
      strokes.push({ kind: "text", x: start, y: 14, text: words, colour, size: SIZE, bold: true });
      freeFrom = start + width + 8;
    }

    return strokes;
  });
}

/**
 * Highlights the selected step of a *Why?* explanation: where it happened, and the message that caused it.
 * Everything else is faded.
 * @param {WhyStep} step
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
export function whyStrokes(step, chart) {
  const { scale, width, info } = chart;
  /** @param {string} place */
  const lane = (place) => Number(place.slice(1)) - 1 + (place.startsWith("c") ? info.servers : 0);
  const x = xOf(chart, scale === "time" ? step.at : step.position);

  /** @type {Stroke[]} */
  const strokes = [{ kind: "box", x: 0, y: 0, w: width, h: bottomOf(chart), fill: "ground", alpha: 0.62 }];
  const colour = "ink";

  const { message } = step;
  if (message) {
    const from = xOf(chart, scale === "time" ? message.sentAt : message.sentIn);
    const line = { x1: from, y1: yOf(chart, lane(message.from)), x2: x, y2: yOf(chart, lane(message.to)) };
    strokes.push({ kind: "line", ...line, colour, width: 2.6 });
    strokes.push({ kind: "dot", x: line.x1, y: line.y1, r: 3, colour });
  }

  if (step.place) strokes.push({ kind: "dot", x, y: yOf(chart, lane(step.place)), r: 4.5, colour });
  else strokes.push({ kind: "line", x1: x, y1: 20, x2: x, y2: bottomOf(chart), colour, width: 1.4 });
  return strokes;
}
