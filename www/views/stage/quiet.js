// Decides what the picture of a story's step leaves out, in a figure and in its exports.

/** @import { Frame } from "../../engine/types" */
/** @import { Shape } from "./scene.js" */

/** Matches the author's words for the messages that a quiet step would otherwise hide. */
const HEARTBEAT = /heartbeat|\bping/i;

/**
 * Returns a frame without its heartbeats and Retry buttons, unless its step is about heartbeats.
 * @param {Frame} frame
 * @param {string} caption the step's text
 * @returns {Frame}
 */
export function withoutRoutine(frame, caption) {
  const isLookedAt = (/** @type {number} */ id) =>
    frame.looks.some((look) => look.kind === "message" && look.id === id);
  const messages = HEARTBEAT.test(caption)
    ? frame.messages
    : frame.messages.filter(({ id, routine }) => !routine || isLookedAt(id));
  return { ...withoutRetry(frame), messages };
}

/**
 * @param {Frame} frame
 * @returns {Frame}
 */
export function withoutRetry(frame) {
  return { ...frame, clients: frame.clients.map((client) => ({ ...client, retry: undefined })) };
}

/**
 * True for a client that hasn't sent a request and isn't highlighted. The live stage hides it by the same classes,
 * because it comes back under the pointer.
 * @param {Shape} shape
 */
export function isIdleClient({ attrs }) {
  const classes = String(attrs.class).split(" ");
  return classes.includes("client") && classes.includes("unused") && !classes.includes("looked");
}
