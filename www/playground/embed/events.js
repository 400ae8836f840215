// Turns a figure's frames into DOM events, dispatching each event only once.

/** @import { Frame } from "../../engine/types" */
/** @import { Figure } from "./figure.js" */

/** The events that a figure dispatches. They don't bubble. */
export const EVENTS = ["open", "moment", "pause", "violation", "failure"];

export class EventReporter {
  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
    /** The last moment that was reported. */
    this.moment = "";
    /** The line of the most recent pause. */
    this.line = -1;
    /** @type {Set<string>} the keys of the violated invariants */
    this.broken = new Set();
  }

  /** @param {Frame} frame */
  report({ caption, pause, checks }) {
    const moment = caption ? `${caption.position} ${caption.text}` : "";
    if (caption && moment !== this.moment) this.figure.dispatch("moment", caption);
    this.moment = moment;

    if (pause && pause.line !== this.line) this.figure.dispatch("pause", pause);
    this.line = pause?.line ?? -1;

    for (const violation of checks.broken)
      if (!this.broken.has(violation.key)) this.figure.dispatch("violation", violation);
    this.broken = new Set(checks.broken.map(({ key }) => key));
  }
}
