// Fetches the events around a player's moment for its sequence diagram. As the run plays, it only asks for new ones.

import { isRestored } from "../player/story/struck.js";

/** @import { DiagramEvents, Frame, Info } from "../../engine/types" */
/** @import { Player } from "../player/player.js" */

/** How many events a diagram goes back, not counting heartbeats. Each update lays out all of them. */
export const RECENT_EVENTS = 200;
/** How many events it shows after the current one, if the user has been there. */
const LATER_EVENTS = 120;

export class DiagramSource {
  /** @type {DiagramEvents | null} */
  history = null;
  /**
   * What `history` was fetched for. The engine replaces its `source` whenever the run changes.
   * @type {{ run: unknown, info: Info | null, isEnding: boolean, to: number }}
   */
  request = { run: null, info: null, isEnding: false, to: 0 };
  /** With more events than this, the oldest are dropped. */
  capacity = 0;

  /**
   * Whether `history` is from this scenario, and from the same half if it has a restored ending.
   * @param {Frame} frame
   * @param {Info} info
   */
  isFrom(frame, info) {
    return this.request.info === info && this.request.isEnding === isRestored(info, frame);
  }

  /** @param {Player} player */
  isStale({ frame, info, engine, visited }) {
    const { history, request } = this;
    if (!frame || !info || info.comparison || engine.isOpening) return false;
    if (!history || !this.isFrom(frame, info) || request.run !== engine.source) return true;

    const next = Math.min(frame.position + 1, visited.steps);
    return frame.position < history.events[0].position || request.to < next || request.to > visited.steps;
  }

  /**
   * @param {Player} player
   * @param {boolean} isReadingBack true if the user has scrolled back, so that old rows should stay for longer
   */
  async fetch({ frame, info, engine, visited }, isReadingBack) {
    if (!frame || !info) return;

    const { events = [], token = "" } = this.history ?? {};
    const hasRoom = events.length < this.capacity * (isReadingBack ? 4 : 1);
    const continues = hasRoom && this.isFrom(frame, info) && frame.position >= events[0].position;
    const to = Math.min(visited.steps, frame.position + LATER_EVENTS);
    const request = { run: engine.source, info, isEnding: isRestored(info, frame), to };
    const result = await engine.do("diagramEvents", to, RECENT_EVENTS, continues ? token : "");

    this.request = request;
    this.history = result.isContinuation ? { ...result, events: events.concat(result.events) } : result;
    if (!result.isContinuation) this.capacity = 1.25 * result.events.length + RECENT_EVENTS;
  }
}
