// Records exactly where the user is in a run. A time isn't enough: several events can share it, a story
// may wait there more than once, and each of a story's two endings has its own clock.

/** @import { Frame } from "./types" */
/** @import { Call } from "./worker-host.js" */

/** The engine treats a line that the script doesn't have as its last one. */
export const PAST_THE_END = 2 ** 31;

/**
 * `line` is the story's current line, and `pause` is the line at which it's waiting. A bookmark without either is at
 * the first pause of its moment. History entries store bookmarks, so the fields mustn't be renamed.
 * @typedef {{ at: number, position: number, inEnding?: boolean, line?: number, pause?: number }} Bookmark
 */

/** A position after every event, for a bookmark that only its time decides. */
export const LAST_POSITION = 2 ** 32 - 1;

/**
 * @param {Pick<Frame, "at" | "position" | "inEnding" | "line" | "pause">} frame
 * @returns {Bookmark}
 */
export function bookmarkOf({ at, position, inEnding, line, pause }) {
  return { at, position, inEnding, line, pause: pause?.line };
}

/**
 * Returns the arguments with which the engine's `seekBookmark` goes to a bookmark.
 * @param {Bookmark} bookmark
 * @returns {Parameters<import("./types").Run["seekBookmark"]>}
 */
export function seekArguments({ at, position, inEnding = false, line = -1, pause }) {
  return [at, position, pause ?? line + 1, inEnding];
}

/**
 * @param {Bookmark} bookmark
 * @returns {Call}
 */
export const seekCall = (bookmark) => ["seekBookmark", seekArguments(bookmark)];
