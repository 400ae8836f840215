// Works out what the full timeline shows: its extent, the pins for the user's actions, and the periods in
// which the network was partitioned.

import { MARK, WIDTHS } from "../../engine/window-format.js";
import { capital } from "../../ui/format.js";
import { rows } from "./window.js";

/** @import { PastActionView, TimelineWindow } from "../../engine/types" */
/** @import { Scale } from "../player/player.js" */

/** The extent of an empty timeline, in microseconds or events. */
const MIN_EXTENT = { time: 3_600_000, steps: 24 };
/** The factor by which the extent grows. Growing in jumps keeps the marks still most of the time. */
const GROWTH = 1.5;
/** The room that a commit or a pin needs on either side, in pixels. */
const MARK_ROOM = 9;
/** The minimum gap between two labels, in pixels. */
const LABEL_GAP = 3;
/** Commits that are closer than this many pixels share a mark. */
const COMMIT_GAP = 6;

/**
 * Labels for the actions whose keyword in a scenario isn't the best name for them.
 * @type {Record<string, string>}
 */
const LABELS = { mend: "Restore", fire: "Timeout", wipe: "Erase" };
/** The actions whose pins cross all lanes. Others that name no server, such as a delivery, only get a tick. */
const NETWORK = ["partition", "heal", "cut", "mend", "network"];
const FAULTS = ["partition", "cut", "crash", "pause", "drop", "wipe", "damage"];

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
export function placeOf({ at, position }, scale) {
  return scale === "time" ? at : position;
}

/**
 * Returns the label for an action, and the lane of the server that it names, or −1.
 * @param {PastActionView} action
 * @returns {{ label: string, lane: number, isFault: boolean, spansLanes?: boolean }}
 */
export function pinOf({ text }) {
  const [, keyword = "", rest = ""] = /^(\S+) ?(.*)$/.exec(text) ?? [];
  /** @param {string | undefined} server */
  const laneOf = (server) => Number(/^n(\d+)$/.exec(server ?? "")?.[1] ?? 0) - 1;

  if (keyword === "submit") {
    const [, server, command = ""] = /^\S+ (?:-> (\S+) )?(.*)$/.exec(rest) ?? [];
    const label = command.replace(/^set /, "");
    return {
      label: label.length > 14 ? `${label.slice(0, 13)}…` : label,
      lane: laneOf(server),
      isFault: false,
    };
  }

  const [server] = rest.split(" ");
  const lane = keyword === "partition" ? -1 : laneOf(server);
  const name = LABELS[keyword] ?? capital(keyword);
  return {
    label: lane < 0 ? name : `${name} ${server}`,
    lane,
    isFault: FAULTS.includes(keyword),
    spansLanes: NETWORK.includes(keyword),
  };
}

/**
 * Places the pins' labels. Labels that would overlap are merged into one that counts the actions.
 * @param {{ x: number, label: string, isFault: boolean }[]} pins in order
 * @param {(text: string) => number} widthOf
 * @returns {{ x: number, label: string, isFault: boolean }[]}
 */
export function mergeLabels(pins, widthOf) {
  /** @type {{ from: number, x: number, count: number, label: string, isFault: boolean }[]} */
  const merged = [];
  for (const pin of pins) {
    let next = { ...pin, from: pin.x, count: 1 };
    for (let last = merged.at(-1); last; last = merged.at(-1)) {
      if (next.x - last.x >= (widthOf(last.label) + widthOf(next.label)) / 2 + LABEL_GAP) break;
      const count = last.count + next.count;
      const isFault = last.isFault && next.isFault;
      next = { from: last.from, x: (last.from + pin.x) / 2, count, label: `${count} actions`, isFault };
      merged.pop();
    }
    merged.push(next);
  }

  return merged.map(({ x, label, isFault }) => ({ x, label, isFault }));
}

/**
 * Returns where a label of the given width fits on a bar without covering a mark, or null if it doesn't.
 * @param {[number, number]} bar its left and right edges
 * @param {number[]} marks their positions, in order
 * @param {number} width
 */
export function roomOn([left, right], marks, width) {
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
  /** @type {{ from: number, to: number | null, groups: string[][] }[]} */
  const periods = [];
  let current = "[]";
  for (const action of actions) {
    const { groups = [] } = action;
    if (JSON.stringify(groups) === current) continue;
    current = JSON.stringify(groups);

    const last = periods.at(-1);
    if (last) last.to ??= placeOf(action, scale);
    if (groups.length > 0) periods.push({ from: placeOf(action, scale), to: null, groups });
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
