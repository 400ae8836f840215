// Works out what the time bar's track shows: its scale, the row of each leader, and the labels that have room.

import { extentOf } from "./overview-model.js";
import { lanesOf, rankOf } from "./window.js";

/** @import { TimelineWindow } from "../../engine/types" */
/** @import { Scale } from "../player/player.js" */

/**
 * A moment with a label, such as a failure or a step of an experiment.
 * @typedef {{ at: number, position: number, label: string }} Flag
 */

/**
 * Converts between a time or event number and a fraction of the track's width.
 * @typedef {object} Axis
 * @property {(place: number) => number} shareOf
 * @property {(share: number) => number} placeAt
 */

/** The number of rows for leaders. More leaders than this at once overlap. */
export const LEADER_ROWS = 2;
/** The minimum gap between a label and the next tick, in pixels. */
const LABEL_GAP = 6;
/** The room after an experiment's last stop, for its label, in stretches. */
const LAST_LABEL = 1;

/**
 * Returns an axis that is to scale, and has room for a run that has reached `end`.
 * @param {Scale} scale
 * @param {number} end
 * @returns {Axis}
 */
export function evenAxis(scale, end) {
  const extent = extentOf(scale, end);
  return { shareOf: (place) => place / extent, placeAt: (share) => share * extent };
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
    shareOf(place) {
      const next = knots.findIndex((knot) => knot > place);
      if (next < 0) return stretches / whole;
      const [from, to] = [knots[next - 1], knots[next]];
      return (next - 1 + (place - from) / (to - from)) / whole;
    },
    placeAt(share) {
      const n = Math.max(0, Math.min(Math.floor(share * whole), stretches - 1));
      return knots[n] + (share * whole - n) * (knots[n + 1] - knots[n]);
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
 * @param {(text: string) => number} widthOf
 * @returns {(Tick & { left: number | null })[]} `left` is null for a label without room
 */
export function placeLabels(ticks, width, widthOf) {
  /** @type {[number, number][]} */
  const taken = [];
  /** @param {[number, number]} span */
  const isFree = ([from, to]) => from >= 0 && to <= width && taken.every(([a, b]) => to <= a || from >= b);

  return ticks.map((tick) => {
    const room = widthOf(tick.label) + LABEL_GAP;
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
