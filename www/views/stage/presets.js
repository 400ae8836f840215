// The presets of the cluster picture. A preset with less detail leaves things out, but never gives a colour or
// a shape another meaning.

/**
 * @typedef {object} Preset
 * @property {"plain" | "full"} detail `full` names every role, and can count down a timeout. `plain` plays down
 *   followers and heartbeats, and outlines the majority that is being counted
 * @property {boolean} terms true to show each server's term
 * @property {boolean} logs true to show the end of each server's log, because there is no log grid
 * @property {boolean} [hasEverydayWords] true to label messages with everyday words, such as “may I lead?”
 * @property {boolean} [favoursRoles] true if a small stage gives its room to the servers' roles rather than to the
 *   arrows, because no caption says who is who
 * @property {boolean} [isWide] true if the ring uses the stage's whole width even if that flattens it, so that the
 *   arrows have room for labels
 * @property {boolean} [isBoard] true if buttons are laid over the picture. There is no room for a log grid or for the
 *   count next to a majority, so each server shows all of its writes
 */

/** @type {Preset} */
export const SANDBOX = { detail: "full", terms: true, logs: false };

/** @type {Preset} */
export const STORY = { detail: "plain", terms: true, logs: true };

/**
 * For the first story and the first rounds of the games, which haven't introduced terms yet.
 * @type {Preset}
 */
export const WITHOUT_TERMS = { ...STORY, terms: false, hasEverydayWords: true };
