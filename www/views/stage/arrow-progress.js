// Computes how far along its route each message is.

import { distance, pointAt } from "../draw/geometry.js";
import { isFull } from "./scene.js";

/** @import { Point } from "../draw/geometry.js" */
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

/** How far along its path a message is drawn when animation is off. */
const STILL_AT = 0.66;
/** How far along its path a message is drawn when it has only just been sent. */
const JUST_SENT = 0.04;
/** The gap between two waiting messages, as a fraction of the path. */
const WAITING_BEHIND = 0.09;
/** The gap between two messages when animation is off, in pixels, so that their heads don't overlap. */
const STILL_BEHIND = 18;

/**
 * Places each message on its route. Stationary messages on one link line up, with the first in front.
 * @param {Route[]} routes
 * @param {Scene} scene
 * @returns {Arrow[]}
 */
export function arrowsOn(routes, scene) {
  const { at, still } = scene;
  /** @type {Map<Route["path"], number>} */
  const queues = new Map();

  return routes.map(({ message, path, end, tone }) => {
    const isStationary = message.waiting || still;
    const ahead = isStationary ? (queues.get(path) ?? 0) : 0;
    if (isStationary) queues.set(path, ahead + 1);

    const gap = still ? STILL_BEHIND / Math.max(1, distance(path.a, path.b)) : WAITING_BEHIND;
    const t = Math.max(JUST_SENT, progress(message, at, still) * end - ahead * gap);
    const hasHead = !message.routine || isStationary || isFull(scene);
    return { message, path, end, tone, t, head: pointAt(path, t), hasHead };
  });
}

/**
 * Returns a message's progress, from 0 to 1.
 * @param {Pick<MessageFrame, "sentAt" | "dueAt" | "waiting">} message
 * @param {number} at
 * @param {boolean} still
 */
export function progress({ sentAt, dueAt, waiting }, at, still) {
  if (waiting) return 1;
  if (still) return STILL_AT;
  if (dueAt <= sentAt) return 1;
  return Math.max(0, Math.min(1, (at - sentAt) / (dueAt - sentAt)));
}
