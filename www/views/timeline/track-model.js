// Works out what the time bar's track shows: its scale, the leaders, commits, actions and partitions, and the labels
// that have room.

import { MARK, WIDTHS } from "../../engine/window-format.js";
import { lanesOf, rankOf, rows } from "./window.js";

/** @import { PastActionView, TimelineWindow } from "../../engine/types" */
/** @import { Scale } from "../player/open-run.js" */

/**
 * A moment with a label, such as a failure or a step of an experiment.
 * @typedef {{ at: number, position: number, label: string }} Flag
 */

/**
 * Converts between a time or event number and a fraction of the track's width.
 * @typedef {object} Axis
 * @property {(place: number) => number} fractionOf
 * @property {(fraction: number) => number} coordinateAt
 */

/** The number of rows for leaders. More leaders than this at once overlap. */
export const LEADER_ROWS = 2;
/** The minimum gap between a label and the next tick, in pixels. */
const LABEL_GAP = 6;
/** The room after an experiment's last stop, for its label, in stretches. */
const LAST_LABEL = 1;
/** The extent of an empty timeline, in microseconds or events. */
const MIN_EXTENT = { time: 3_600_000, steps: 24 };
/** The factor by which the extent grows. Growing in jumps keeps the marks still most of the time. */
const GROWTH = 1.5;
/** The room that a commit needs on either side, in pixels. */
const MARK_ROOM = 9;
/** Commits that are closer than this many pixels share a mark. */
const COMMIT_GAP = 6;

/**
 * Returns the extent of the axis for a run that has reached `end`.
 * @param {Scale} scale
 * @param {number} end
 */
export function extentOf(scale, end) {
  let extent = MIN_EXTENT[scale];
  while (end > extent * 0.97) extent *= GROWTH;
  return extent;
}

/**
 * Returns a moment's position on the axis.
 * @param {{ at: number, position: number }} moment
 * @param {Scale} scale
 */
export function coordinateOf({ at, position }, scale) {
  return scale === "time" ? at : position;
}

/**
 * Returns an axis that is to scale, and has room for a run that has reached `end`.
 * @param {Scale} scale
 * @param {number} end
 * @returns {Axis}
 */
export function evenAxis(scale, end) {
  const extent = extentOf(scale, end);
  return { fractionOf: (place) => place / extent, coordinateAt: (fraction) => fraction * extent };
}

/**
 * Returns an axis that gives each stretch between two stops the same width, because a crash and an election may
 * take a tenth as long as the wait before them.
 * @param {number[]} stops in order
 * @returns {Axis}
 */
export function steppedAxis(stops) {
  const knots = [...new Set([0, ...stops])];
  const stretches = knots.length - 1;
  const whole = stretches + LAST_LABEL;

  return {
    fractionOf(place) {
      const next = knots.findIndex((knot) => knot > place);
      if (next < 0) return stretches / whole;
      const [from, to] = [knots[next - 1], knots[next]];
      return (next - 1 + (place - from) / (to - from)) / whole;
    },
    coordinateAt(fraction) {
      const n = Math.max(0, Math.min(Math.floor(fraction * whole), stretches - 1));
      return knots[n] + (fraction * whole - n) * (knots[n + 1] - knots[n]);
    },
  };
}

/**
 * Returns each period of leadership. It's in the first row unless an earlier leader is still there, so a second row
 * means that two servers think they lead.
 * @param {TimelineWindow} window
 * @param {number} end how far the run has been played
 */
export function leadershipsOf(window, end) {
  const segments = lanesOf(window, end).filter(({ leads }) => leads);

  /** @type {typeof segments} */
  const leaderships = [];
  for (const segment of segments) {
    // A lane starts a new segment whenever anything about its server changes, such as being paused.
    const last = leaderships.findLast(({ lane }) => lane === segment.lane);
    const continues = last && rankOf(last) === rankOf(segment) && last.to >= segment.from;
    if (continues) last.to = segment.to;
    else leaderships.push({ ...segment });
  }
  leaderships.sort((a, b) => a.from - b.from);

  const newest = leaderships.reduce((highest, leadership) => Math.max(highest, rankOf(leadership)), 0);
  const freeFrom = Array.from({ length: LEADER_ROWS }, () => 0);
  return leaderships.map((leadership) => {
    const free = freeFrom.findIndex((time) => time <= leadership.from);
    const row = free < 0 ? LEADER_ROWS - 1 : free;
    freeFrom[row] = Math.max(freeFrom[row], leadership.to);
    return { ...leadership, row, isNewest: rankOf(leadership) === newest };
  });
}

/**
 * Places each label to the right of its tick, or to the left at the end of the track. A label that would overlap
 * an earlier one is left out, so labels never move when later ones appear.
 * @template {{ x: number, label: string }} Tick
 * @param {Tick[]} ticks in order of priority
 * @param {number} width the track's width
 * @param {(tick: Tick) => number} widthOf returns the width of a tick's label
 * @returns {(Tick & { left: number | null })[]} `left` is null for a label without room
 */
export function placeLabels(ticks, width, widthOf) {
  /** @type {[number, number][]} */
  const taken = [];
  /** @param {[number, number]} span */
  const isFree = ([from, to]) => from >= 0 && to <= width && taken.every(([a, b]) => to <= a || from >= b);

  return ticks.map((tick) => {
    const room = widthOf(tick) + LABEL_GAP;
    /** @type {[number, number][]} */
    const sides = [
      [tick.x, tick.x + room],
      [tick.x - room, tick.x],
    ];
    const span = tick.label ? sides.find(isFree) : undefined;
    if (span) taken.push(span);
    return { ...tick, left: span ? span[0] + LABEL_GAP / 2 : null };
  });
}

/**
 * Returns where a label of the given width fits on a bar without covering a mark, or null if it doesn't.
 * @param {[number, number]} bar its left and right edges
 * @param {number[]} marks their positions, in order
 * @param {number} width
 */
export function labelPositionOn([left, right], marks, width) {
  let start = left + 5;
  for (const mark of marks) {
    if (mark - MARK_ROOM >= start + width) break;
    start = Math.max(start, mark + MARK_ROOM);
  }
  return start + width + 3 <= right ? start : null;
}

/**
 * Returns the periods in which the servers were partitioned. `to` is null if that is still the case.
 * @param {PastActionView[]} actions
 * @param {Scale} scale
 */
export function partitionsOf(actions, scale) {
  /** @type {{ from: number, to: number | null }[]} */
  const periods = [];
  let current = "[]";
  for (const action of actions) {
    const { groups = [] } = action;
    if (JSON.stringify(groups) === current) continue;
    current = JSON.stringify(groups);

    const last = periods.at(-1);
    if (last) last.to ??= coordinateOf(action, scale);
    if (groups.length > 0) periods.push({ from: coordinateOf(action, scale), to: null });
  }
  return periods;
}

/**
 * Returns the first moments at which any server knew that another entry was committed.
 * @param {TimelineWindow} window
 * @param {(place: number) => number} x converts a time or event number to pixels
 */
export function commitsOf({ marks }, x) {
  const all = rows(marks, WIDTHS.marks).filter(([, , kind]) => kind === MARK.committed);

  /** @type {{ x: number, lane: number }[]} */
  const commits = [];
  let highest = 0;
  for (const [lane, at, , index] of all.sort(([, a], [, b]) => a - b)) {
    if (index <= highest) continue;
    highest = index;
    const last = commits.at(-1);
    if (!last || x(at) - last.x >= COMMIT_GAP) commits.push({ x: x(at), lane });
  }
  return commits;
}
