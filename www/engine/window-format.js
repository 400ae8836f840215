// Constants for decoding a timeline window. See `TimelineWindow` in types.d.ts and `Window` in the `sim`
// crate.

/** The number of columns in each array. */
export const WIDTHS = { lanes: 8, messages: 8, marks: 4 };

/** The kinds of role in a lane that the page uses. */
export const ROLE = { leading: 2 };

/** Message flags. */
export const MESSAGE = { reply: 1, lost: 2, routine: 4, inFlight: 8 };

/**
 * The kinds of client messages. A protocol's own message kinds are numbered from 0.
 * @type {Record<number, string>}
 */
export const CLIENT_KINDS = { 253: "ClientRequest", 254: "ClientReply", 255: "ClientRequest" };

/** The kinds of marks that the page uses. */
export const MARK = { committed: 0, crashed: 3, restarted: 4, paused: 5, resumed: 6, leads: 7 };
