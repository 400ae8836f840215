// A story that is being made from a run: its title, its steps and the key events that could become steps.

import { keySteps } from "../../../views/player/story/key-steps.js";
import { cutAt, goTo, storyText, withoutStory } from "./script.js";
import { Captions, titleOf } from "./wording.js";

/** @import { Feed, Frame, Info, KeyEvent, TimelineWindow } from "../../../engine/types" */
/** @import { Cursor, Scratch } from "./script.js" */

/** @typedef {Cursor & { caption: string }} Step */

/** How long after the last action a story goes on, so that it shows the outcome. In microseconds. */
const AFTERMATH = 1_500_000;
/** A story about a longer run only draws on its latest key events. */
const MAX_EVENTS = 400;

export class Draft {
  title = "";
  /** @type {Step[]} */
  steps = [];
  /**
   * The run's key events, oldest first.
   * @type {KeyEvent[]}
   */
  events = [];
  /** True once the author has changed anything. */
  isEdited = false;
  /**
   * The scenario of a story that was reopened. It's shared as it was written until the author changes
   * something.
   */
  original = "";
  /** The scenario cut at the steps, and the moments that it was cut at. */
  cut = { pieces: /** @type {string[]} */ ([]), cursors: "" };

  /** @param {string} text the run's printed scenario */
  constructor(text) {
    this.run = withoutStory(text);
  }

  /**
   * Proposes a story about a run.
   * @param {Scratch} engine
   * @param {string} text the run's printed scenario
   * @param {Cursor} now how far the author has watched it
   * @param {Draft | null} [earlier] a draft whose edits are kept, if this run continues that one
   */
  static async propose(engine, text, now, earlier = null) {
    const draft = new Draft(text);
    const { info, window } = await draft.survey(engine, now);

    const kept = earlier?.isEdited && draft.run.startsWith(earlier.run) ? earlier : null;
    draft.title = kept?.title ?? titleOf(info, draft.events, window);
    draft.steps = [...(kept?.steps ?? [])];
    draft.isEdited = kept !== null;

    // The author has already decided about the events that the earlier draft knew.
    const known = kept?.events.at(-1)?.position ?? -1;
    const proposed = keySteps(draft.events, window.actions).filter(({ position }) => position > known);
    await draft.caption(engine, proposed.length > 0 || kept ? proposed : [now]);
    return draft;
  }

  /**
   * Makes a story that was shared earlier editable again.
   * @param {Scratch} engine
   * @param {string} text its printed scenario, which must be a plain story
   */
  static async reopen(engine, text) {
    await engine.open({ text });
    const [{ story, title }] = /** @type {Info[]} */ (await engine.all([["info"]]));

    const draft = new Draft(text);
    Object.assign(draft, { title, original: text });
    for (const { line } of story.filter(({ kind }) => kind === "stop")) {
      const [, frame] = await engine.all([["seekLine", [line]], ["frame"]]);
      const { at, position, caption } = /** @type {Frame} */ (frame);
      draft.steps.push({ at, position, caption: caption?.text ?? "" });
    }

    await draft.survey(engine, draft.steps[draft.steps.length - 1]);
    return draft;
  }

  /**
   * Plays the run until its outcome is clear, and collects its key events.
   * @param {Scratch} engine
   * @param {Cursor} now
   */
  async survey(engine, now) {
    await engine.open({ text: this.run });
    await goTo(engine, now);
    const [info, past] = /** @type {[Info, TimelineWindow]} */ (
      await engine.all([["info"], ["window", [0, now.at, 1, "time"]]])
    );

    const lastAction = past.actions.findLast(({ position }) => position <= now.position);
    const end = lastAction ? Math.max(now.at, lastAction.at + AFTERMATH) : now.at;
    if (end > now.at) await engine.all([["seekTime", [end]]]);

    const [feed, window] = /** @type {[Feed, TimelineWindow]} */ (
      await engine.all([
        ["feed", [0, MAX_EVENTS]],
        ["window", [0, end, 1, "time"]],
      ])
    );
    this.events = feed.events.toReversed();
    return { info, window };
  }

  /**
   * Adds steps, with the engine's sentences as their captions.
   * @param {Scratch} engine
   * @param {(KeyEvent | Cursor)[]} moments
   */
  async caption(engine, moments) {
    await engine.open({ text: this.run });
    const captions = new Captions(this.steps.map(({ caption }) => caption));

    for (const moment of moments) {
      const { at, position } = moment;
      await goTo(engine, moment);
      const [{ headline }] = /** @type {Feed[]} */ (await engine.all([["feed", [0, 0]]]));
      this.steps.push({
        at,
        position,
        caption: captions.write("kind" in moment ? moment : null, headline, at),
      });
    }
    this.steps.sort((a, b) => a.position - b.position || a.at - b.at);
  }

  /**
   * Adds a step for a key event or any other moment, unless there is one already.
   * @param {Scratch} engine
   * @param {KeyEvent | Cursor} moment
   * @returns {Promise<number>} the step's index
   */
  async add(engine, moment) {
    const indexOf = () =>
      this.steps.findIndex(({ at, position }) => at === moment.at && position === moment.position);
    if (indexOf() < 0) await this.caption(engine, [moment]);
    this.isEdited = true;
    return indexOf();
  }

  /** @param {number} index */
  remove(index) {
    this.steps.splice(index, 1);
    this.isEdited = true;
  }

  /**
   * @param {number} index
   * @param {string} caption
   */
  reword(index, caption) {
    this.steps[index].caption = caption;
    this.isEdited = true;
  }

  /** @param {string} title */
  rename(title) {
    this.title = title;
    this.isEdited = true;
  }

  /**
   * Returns the story's scenario. Rewording doesn't need the engine.
   * @param {Scratch} engine
   */
  async text(engine) {
    if (this.original && !this.isEdited) return this.original;

    const steps = this.steps.map((step) => ({ ...step })); // the author may go on editing meanwhile
    const cursors = steps.map(({ at, position }) => `${at}#${position}`).join(" ");
    if (cursors !== this.cut.cursors) this.cut = { pieces: await cutAt(engine, this.run, steps), cursors };

    const captions = steps.map(({ caption }) => caption);
    return storyText(this.cut.pieces, this.title, captions);
  }
}
