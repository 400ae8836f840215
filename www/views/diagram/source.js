// Fetches the events around a player's moment for its sequence diagram. As the run plays, it only asks for new ones.

/** @import { DiagramEvents, Frame, Info } from "../../engine/types" */
/** @import { Player } from "../player/player.js" */

/** How many events a diagram goes back, not counting heartbeats. Each update lays out all of them. */
export const RECENT_EVENTS = 200;
/** How many events it shows after the current one, if the user has been there. */
const LATER_EVENTS = 120;
/** How many it shows of a story that is drawn in advance. */
const STORY_EVENTS = 800;

/**
 * Returns the position of a story's last step in the run on screen, or 0 if showing it would give an answer away.
 * @param {Player} player
 * @param {import("../log-grid/survey.js").Survey | null} survey
 */
export function storyEndOf({ frame, info }, survey) {
  if (!frame?.onStory || !info || info.story.some(({ kind }) => kind === "ask" || kind === "goal")) return 0;

  const last = survey?.steps.findLast((step) => step.frame.inEnding === frame.inEnding);
  return last?.frame.onStory ? last.frame.position : 0;
}

export class DiagramSource {
  /** @type {DiagramEvents | null} */
  history = null;
  /**
   * What `history` was fetched for.
   * @type {{ revision: number, info: Info | null, inEnding?: boolean, to: number }}
   */
  request = { revision: 0, info: null, to: 0 };
  /** With more events than this, the oldest are dropped. */
  capacity = 0;
  /** The position up to which a story is drawn in advance, or 0. */
  storyEnd = 0;

  /**
   * Whether `history` is from this scenario, and from the same half if it has a restored ending.
   * @param {Frame} frame
   * @param {Info} info
   */
  isFrom(frame, info) {
    return this.request.info === info && this.request.inEnding === frame.inEnding;
  }

  /**
   * Returns the last position that the diagram may show. What comes before a story is a diagram of its own.
   * @param {Frame} frame
   * @param {Player["visited"]} visited
   */
  endFor({ position }, { steps }) {
    const storyStart = this.history?.storyStart ?? 0;
    return position < storyStart ? Math.min(steps, storyStart) : Math.max(steps, this.storyEnd);
  }

  /** @param {Player} player */
  isStale({ frame, info, run, visited }) {
    const { history, request } = this;
    if (!frame || !info || info.comparison) return false;
    if (!history || !this.isFrom(frame, info) || request.revision !== run.revision) return true;

    const end = this.endFor(frame, visited);
    const next = Math.min(frame.position + (this.storyEnd ? STORY_EVENTS / 2 : 1), end);
    return frame.position < history.events[0].position || request.to < next || request.to > end;
  }

  /**
   * @param {Player} player
   * @param {boolean} isReadingBack true if the user has scrolled back, so that old rows should stay for longer
   */
  async fetch({ frame, info, run, visited }, isReadingBack) {
    if (!frame || !info) return;

    const { events = [], token = "" } = this.history ?? {};
    const hasRoom = events.length < this.capacity * (isReadingBack ? 4 : 1);
    const continues = hasRoom && this.isFrom(frame, info) && frame.position >= events[0].position;
    const to = Math.min(
      this.endFor(frame, visited),
      frame.position + (this.storyEnd ? STORY_EVENTS : LATER_EVENTS),
    );
    const limit = RECENT_EVENTS + (this.storyEnd ? to - frame.position : 0);
    const request = { revision: run.revision, info, inEnding: frame.inEnding, to };
    const result = await run.do("diagramEvents", to, limit, continues ? token : "");

    this.request = request;
    this.history = result.isContinuation ? { ...result, events: events.concat(result.events) } : result;
    if (!result.isContinuation) this.capacity = 1.25 * result.events.length + RECENT_EVENTS;
  }
}
