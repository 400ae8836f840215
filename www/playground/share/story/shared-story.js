// Exports a story for sharing, as a link, pictures, an animation or a transcript. They all come from one
// scenario, which plays in an engine of its own so that the run on screen isn't disturbed.

import { Engine } from "../../../engine/engine.js";
import { shareHost } from "../../../engine/shared-host.js";
import { track } from "../../../ui/pending.js";
import { pixelsOf } from "../../../views/draw/png.js";
import { wholeDiagram, withDiagram } from "../../../views/pictures/diagram.js";
import { pictureFile } from "../../../views/pictures/markup.js";
import { storyMoments } from "../../../views/pictures/story-moments.js";
import { stripOf } from "../../../views/pictures/strip.js";
import { FORMS, transcript } from "../transcript/transcript.js";
import { keepingRun, toScriptEnd } from "./script.js";
import { editedWithinLimits } from "./size.js";

/** @import { Appearance } from "../../../views/pictures/story.js" */
/** @import { Draft } from "./draft.js" */
/** @import { Scratch } from "./script.js" */

/**
 * Where a story comes from: a draft that the author can edit, or a finished scenario such as a lesson.
 * @typedef {Editable | { text: string, preset: NonNullable<Appearance["preset"]> }} StorySource
 */

/**
 * @typedef {object} Editable
 * @property {(engine: Scratch) => Promise<Draft>} draft
 * @property {(engine: Scratch) => Promise<Draft>} afresh proposes a story as if nothing had been written yet
 * @property {boolean} hasCaptions true if the scenario has its own captions, so that a fresh proposal counts as an edit
 * @property {number} [lastAction] the position of the run's last action, which may be after the moment on screen
 */

export class SharedStory {
  /** The preview's figure uses the same worker. */
  engine = new Engine((alone) => shareHost(alone));
  /** Holds the draft's run while `engine` holds its story, so that an edit doesn't replay both. */
  draftEngine = new Engine((alone) => shareHost(alone));
  scratch = keepingRun(this.draftEngine);
  /**
   * Null until it's first needed, and for a finished scenario.
   * @type {Draft | null}
   */
  draft = null;
  /** The author's draft, while a fresh proposal takes its place. */
  replaced = /** @type {Draft | null} */ (null);
  /**
   * The story's names for its servers.
   * @type {string[]}
   */
  names = [];
  /**
   * The most recently queued task. Each engine holds one run, so tasks must run one at a time.
   * @type {Promise<unknown>}
   */
  queue = Promise.resolve();

  /** @param {StorySource} source */
  constructor(source) {
    this.source = source;
  }

  get isEditable() {
    return "draft" in this.source;
  }

  /**
   * Adds a finished story's preset to an appearance, so that pictures label its messages as the story does.
   * @param {Appearance} appearance
   */
  withPreset(appearance) {
    return "preset" in this.source ? { ...appearance, preset: this.source.preset } : appearance;
  }

  /**
   * @template T
   * @param {() => Promise<T>} task
   */
  inTurn(task) {
    const result = this.queue.then(task);
    this.queue = result.catch(() => {}); // the task's caller handles its failure
    return track(result);
  }

  /**
   * Opens the story's current version in the engine, and passes its scenario to `use`.
   * @template T
   * @param {(text: string) => Promise<T>} use
   */
  withStory(use) {
    return this.inTurn(async () => {
      const { source, engine, scratch } = this;
      if ("draft" in source) this.draft ??= await source.draft(scratch);
      const story = "text" in source ? source.text : ((await this.draft?.text(scratch)) ?? "");
      const text = await editedWithinLimits(engine, story, [{ names: this.names }]);
      await engine.open({ text });
      return use(text);
    });
  }

  /** Returns the story's scenario and its link fragment. */
  textAndLink() {
    return this.withStory(async (text) => ({ text, fragment: await this.engine.do("toLink", false) }));
  }

  /**
   * Adds a step.
   * @param {Parameters<Draft["add"]>[1]} moment
   * @returns {Promise<number>} its index
   */
  add(moment) {
    return this.inTurn(async () => (await this.draft?.add(this.scratch, moment)) ?? 0);
  }

  /** True if the draft was edited or comes from an existing story, instead of being an untouched proposal. */
  get isAuthored() {
    return Boolean(this.draft?.isEdited || this.draft?.original);
  }

  /** Says so if the story ends before the run's last action. Otherwise it's empty. */
  get endNotice() {
    const { source, draft } = this;
    const lastAction = ("draft" in source && source.lastAction) || 0;
    if (!draft || draft.steps.some(({ position }) => position >= lastAction)) return "";

    const advice = lastAction > draft.end.position ? " To include it, share from a later moment." : "";
    return `This story ends before your last action.${advice}`;
  }

  /** Replaces the draft with a fresh proposal, or brings back the one that was replaced. */
  swapDraft() {
    return this.inTurn(async () => {
      const { source, draft, replaced, isAuthored } = this;
      if (!("draft" in source)) return;
      this.draft =
        replaced ?? Object.assign(await source.afresh(this.scratch), { isEdited: source.hasCaptions });
      this.replaced = isAuthored ? draft : null;
    });
  }

  /**
   * Returns an SVG file of all the steps.
   * @param {Appearance} appearance
   */
  strip(appearance) {
    return this.withStory(async () => {
      const steps = await storyMoments(this.engine);
      const complete = await withDiagram(this.withPreset(appearance), this.engine, steps);
      return pictureFile(stripOf(steps, complete));
    });
  }

  /**
   * Returns the sequence diagram. A restored ending is another run, so it's left out.
   * @param {Appearance} appearance
   * @param {{ toLastStep?: boolean }} [extent] by default, it goes on to the end of the run
   */
  diagram(appearance, { toLastStep = false } = {}) {
    return this.withStory(async () => {
      const { engine } = this;
      const steps = await storyMoments(engine);
      const { moment } = steps.findLast(({ moment }) => !moment.frame.inEnding) ?? steps[0];
      if (moment.info.struck) await engine.do("seekLine", moment.frame.line);
      if (toLastStep || moment.info.struck) return wholeDiagram(engine, moment, appearance);

      return wholeDiagram(engine, { ...moment, frame: await this.toRunEnd() }, appearance);
    });
  }

  /** Moves the engine, which has the story open, to the end of the run. Returns the frame there. */
  async toRunEnd() {
    const { engine, scratch, draft } = this;
    // A draft's story is cut off at its last step. Its run has the rest, but not the step at which a diagram starts.
    if (draft) await engine.open({ text: await draft.textToEnd(scratch) });
    return toScriptEnd(engine);
  }

  /**
   * @param {Appearance} appearance
   * @param {{ signal: AbortSignal, onProgress: (share: number) => void }} watch
   */
  animation(appearance, watch) {
    return this.withStory(async () => {
      const { storyGif } = await track(import("../animation.js"));
      return new Blob([await storyGif(this.engine, this.withPreset(appearance), pixelsOf, watch)], {
        type: "image/gif",
      });
    });
  }

  /**
   * Returns the transcript of the whole story.
   * @param {string} form
   * @param {string} address the story's URL
   * @param {(note: string) => void} [oncut]
   */
  transcript(form, address, oncut) {
    return this.withStory(async () => {
      const { engine } = this;
      const { story, title } = await engine.do("info");
      if (FORMS[form].listsEveryEvent) await this.toRunEnd();
      else await engine.do("seekLine", story[story.length - 1].line);

      const words = { address, whole: await engine.do("toLink", false), title, finding: "" };
      return transcript((calls) => engine.all(calls), form, words, oncut);
    });
  }

  close() {
    this.queue.then(() => {
      this.engine.close();
      this.draftEngine.close();
    });
  }
}
