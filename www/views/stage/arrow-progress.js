// Computes how far along its route each message is.

import { distance, overlap, pointAt, squareAround } from "../draw/geometry.js";
import { headOf } from "./layout.js";
import { isFull } from "./scene.js";
import { hasSpotlight, isWaiting } from "./spotlight.js";

/** @import { Box, Point } from "../draw/geometry.js" */
/** @import { MessageFrame } from "../../engine/types" */
/** @import { Route } from "./routes.js" */
/** @import { Scene } from "./scene.js" */

/**
 * @typedef {object} Progress
 * @property {number} t the fraction of its path that the message has covered
 * @property {Point} head its current position
 * @property {boolean} hasHead false for a heartbeat that the plain picture draws as a fading line
 * @typedef {Route & Progress} Arrow
 */

/** How far along its path a message is drawn in a still. */
const STILL_AT = 0.8;
/** The length of an arrow that has only just been sent, in pixels. Its head then clears a reply's disc. */
const JUST_SENT = 26;
/** The gap between two waiting messages, as a fraction of the path. */
const WAITING_BEHIND = 0.09;
/** The gap between two messages in a still, in pixels, so that their heads don't overlap. */
const STILL_BEHIND = 18;
/** The distance between a waiting message and its bar, in pixels. */
const BEFORE_BAR = 10;
/** The distance by which a stopped arrowhead is moved at a time until it is clear of the labels, in pixels. */
const NUDGE = 4;

/**
 * False for a heartbeat that the plain picture draws as a fading line, because the step isn't about it.
 * @param {Route} route
 * @param {Scene} scene
 */
export function hasHead({ message, emphasis }, scene) {
  const isInSpotlight = emphasis !== "aside" && hasSpotlight(scene.frame);
  return !message.routine || isWaiting(message) || isInSpotlight || isFull(scene);
}

/**
 * Places each message on its route. Stationary messages on one link line up, with the first in front.
 * @param {Route[]} routes
 * @param {Scene} scene
 * @param {Box[]} [labels] the labels and tags. An arrowhead passes under them, but doesn't stop there
 * @returns {Arrow[]}
 */
export function arrowsOn(routes, scene, labels = []) {
  const { at, still } = scene;
  /** @type {Map<Route["path"], number>} */
  const queues = new Map();

  return routes.map((route) => {
    const { message, path, end, tone, emphasis, disc } = route;
    const isStationary = message.waiting || (still && !message.isPast);
    const ahead = isStationary ? (queues.get(path) ?? 0) : 0;
    if (isStationary) queues.set(path, ahead + 1);

    const length = Math.max(1, distance(path.a, path.b));
    const [first, last] = rangeOf(route);
    const gap = still ? STILL_BEHIND / length : WAITING_BEHIND;
    const reached = Math.max(first, first + progress(message, at, still) * (last - first) - ahead * gap);

    const clear = scene.isMoving ? null : clearOf(labels, path, reached, [first, last], headOf(scene.layout));
    const t = clear ?? reached;
    const head = pointAt(path, t);
    return { message, path, end, tone, emphasis, disc, t, head, hasHead: hasHead(route, scene) };
  });
}

/**
 * Whether every arrowhead can stop somewhere that the labels leave free.
 * @param {Route[]} routes
 * @param {Scene} scene
 * @param {Box[]} labels
 */
export function leavesRoomForHeads(routes, scene, labels) {
  return routes.every((route) => {
    const range = rangeOf(route);
    return (
      !hasHead(route, scene) || clearOf(labels, route.path, range[0], range, headOf(scene.layout)) !== null
    );
  });
}

/**
 * Returns the first and the last position that an arrowhead may have.
 * @param {Route} route
 * @returns {[number, number]}
 */
function rangeOf({ message, path, end }) {
  const length = Math.max(1, distance(path.a, path.b));
  // A lost message leaves room for its cross, and a waiting one for its bar.
  const gap = message.lost ? STILL_BEHIND : isWaiting(message) ? BEFORE_BAR : NUDGE;
  const last = message.isPast || isWaiting(message) ? end - Math.min(end / 4, gap / length) : end;
  return [Math.min(end / 2, JUST_SENT / length), last];
}

/**
 * Returns the nearest position from `t` onwards, or else before it, at which no label covers an arrowhead. It's
 * null if there is none.
 * @param {Box[]} labels
 * @param {Route["path"]} path
 * @param {number} t
 * @param {[number, number]} range the first and the last position that the arrowhead may have
 * @param {number} size the arrowhead's size, in pixels
 */
function clearOf(labels, path, t, [first, last], size) {
  /** @param {number} position */
  const isClear = (position) => {
    const head = squareAround(pointAt(path, position), size);
    return labels.every((label) => !overlap(label, head));
  };

  const step = NUDGE / Math.max(1, distance(path.a, path.b));
  for (let position = t; position <= last; position += step) if (isClear(position)) return position;
  for (let position = t; position >= first; position -= step) if (isClear(position)) return position;
  return [last, first].find(isClear) ?? null;
}

/**
 * Returns a message's progress, from 0 to 1.
 * @param {Pick<MessageFrame, "sentAt" | "dueAt" | "waiting" | "stalled" | "isPast">} message
 * @param {number} at
 * @param {boolean} still
 */
export function progress({ sentAt, dueAt, waiting, stalled, isPast }, at, still) {
  if (waiting || isPast) return 1;
  if (still) return stalled ? 1 : STILL_AT;
  if (dueAt <= sentAt) return 1;
  return Math.max(0, Math.min(1, (at - sentAt) / (dueAt - sentAt)));
}
