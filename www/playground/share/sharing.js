// The state behind the Share dialog: what is being shared, in whose words, and the links that result.
//
// An edit changes the state at once, but the links lag behind: `update` queues their rewriting, and typing only calls
// it after a pause. Anything that hands out a link must therefore await `latest`.

import { errorMessage } from "../../ui/failure.js";
import { counted } from "../../ui/format.js";
import { delay, track } from "../../ui/pending.js";
import { attributesOf, optionsFrom } from "./figure-options.js";
import { readNames } from "./server-names.js";
import { siteAddress } from "./site-address.js";
import { SharedStory } from "./story/shared-story.js";
import { TooLarge } from "./story/size.js";
import { FORMS } from "./transcript/transcript.js";

/**
 * What can be shared of a moment or a story.
 * @typedef {object} SharedRun
 * @property {string} here the URL that opens at this moment
 * @property {string} whole the URL that opens at the start
 * @property {string} fragment the link that an embedded figure opens
 * @property {string} text the scenario
 * @property {() => Promise<string>} [picture] returns an SVG file of a comparison, or an empty string
 * @property {SharedStory["diagram"]} [diagram] returns the whole sequence diagram, unless the run is a comparison
 * @property {import("./transcript-box.js").Write | null} write
 * @property {string[]} forms the transcript's formats
 * @property {{ code: import("./qr-code.js").QrCode | null, message: string } | null} phone if there's no QR
 *   code, `message` explains why
 */

/**
 * What an author has changed in the dialog, as data that can be stored.
 * @typedef {object} Edits
 * @property {Pick<import("./story/draft.js").Draft,
 *   "run" | "title" | "isTitleProposed" | "steps" | "events" | "actions"> | null} [draft]
 * @property {Shareable["words"]} [words]
 * @property {Shareable["naming"]} [naming]
 * @property {import("./figure-options.js").FigureOptions} [options]
 * @property {boolean} [isUnshared] true if the author has typed words since they last took a link or a file
 * @property {Record<string, string>} [pasted] the attributes of the embed code that the run came from
 */

/**
 * What the page offers for sharing.
 * @typedef {object} Shareable
 * @property {{ title: string, sentence: string, position: number }} words the moment's title and caption
 * @property {Edits} edits the dialog changes them in place
 * @property {() => void} save stores the edits
 * @property {SharedRun} moment
 * @property {((title: string, sentence: string, names: string[]) => Promise<SharedRun>) | null} reword null if
 *   the run can't have the user's words
 * @property {string} [onlyBranch] the name of the branch that the link holds, if there are two on screen
 * @property {Record<string, string>} [attributes] those that suit the run, until the author chooses others
 * @property {number} servers
 * @property {{ typed: string, names: string[] }} naming the servers' names
 * @property {import("./story/shared-story.js").StorySource | null} story
 * @property {boolean} isUntouched true if the run has no story and no actions
 * @property {boolean} prefersSteps true if the dialog opens on the story
 * @property {(fragment: string) => Pick<SharedRun, "here" | "phone">} locate turns a link into a URL
 */

/** @typedef {"steps" | "moment"} Scope */

/** The links follow the author's typing after this pause, in milliseconds. */
const TYPING_MS = 350;
const NO_ROOM_FOR_STEPS = "This run is too large to add captioned steps to, so you're sharing this moment.";

export class Sharing {
  /** Why the names that the author has typed can't be used. */
  namesProblem = "";
  /** True while the field has names that haven't been applied. */
  hasNewNames = false;
  /** The index of the step that the author is editing, or −1. */
  selected = -1;
  /** Counts the changes, so that views can tell when the draft is different. */
  edition = 0;
  /**
   * Null until the story has been written.
   * @type {SharedRun | null}
   */
  steps = null;
  /** @type {unknown} */
  error = "";
  /** Why the dialog didn't open on the story, or with all of the author's captions. */
  notice = "";
  /** @type {import("../../ui/pending.js").Delay | null} the update that is waiting for a pause in the typing */
  typing = null;
  /** The last update of the links. */
  updating = Promise.resolve();

  /**
   * @param {Shareable} shareable
   * @param {() => void} onchange
   */
  constructor(shareable, onchange) {
    this.shareable = shareable;
    this.onchange = onchange;
    this.moment = shareable.moment;
    this.words = shareable.words;
    this.edits = shareable.edits;
    /** False until the author gives the moment a title of its own. */
    this.hasMomentTitle = this.edits.words?.position === this.words.position;
    this.options = this.edits.options ?? optionsFrom(this.edits.pasted ?? shareable.attributes ?? {});
    this.story = shareable.story && new SharedStory(shareable.story);
    if (this.story) this.story.names = this.names;
    /** @type {Scope} */
    this.scope = shareable.prefersSteps ? "steps" : "moment";

    // A scenario's own names stay as they are, because it may name only some servers, which the field wouldn't accept.
    this.hasNewNames = this.names.length === 0;
    this.applyNames();
    const hasWords = this.edits.words || this.edits.naming;
    if (this.scope === "steps" || this.options.messages || hasWords) this.update({ isOpening: true });
  }

  get draft() {
    return this.story?.draft ?? null;
  }

  get names() {
    return this.shareable.naming.names;
  }

  get title() {
    return this.scope === "steps" ? (this.draft?.title ?? "") : this.words.title;
  }

  /** What the author should know about what they are sharing. */
  get notices() {
    return [this.notice, this.scope === "steps" && this.story?.endNotice].filter(Boolean).join(" ");
  }

  /** What the dialog's outputs are made from. */
  get run() {
    return this.scope === "steps" ? this.steps : this.moment;
  }

  /** @returns {import("./snippets.js").Embedding | null} null if there's no site that a figure could load from */
  get embedding() {
    const { run } = this;
    const root = siteAddress();
    if (!run || !root) return null;
    return {
      root,
      link: run.fragment,
      title: this.title || "Consensus Playground",
      ...this.attributes,
    };
  }

  /** The figure's attributes, apart from its run. */
  get attributes() {
    // A live figure would show its headline in place of the author's caption.
    const isUntouched = this.shareable.isUntouched && this.scope === "moment" && !this.words.sentence;
    return { ...attributesOf(this.options), isUntouched };
  }

  /** Returns `run` for a link or a file, once it includes everything that the author has typed. */
  async latest() {
    this.typing?.run();
    await this.updating;
    if (this.error) return null;

    this.edits.isUnshared = false;
    this.shareable.save();
    return this.run;
  }

  /** Returns the link that the moment's own tab would show. */
  async momentLink() {
    this.applyNames();
    this.shareTitle();
    await this.writeMoment();
    return this.moment.here;
  }

  /** Gives the moment the title that the author chose for the story, unless it has one of its own. */
  shareTitle() {
    const { draft } = this;
    if (draft?.isEdited && !draft.isTitleProposed && !this.hasMomentTitle) this.words.title = draft.title;
  }

  /** @param {Scope} scope */
  setScope(scope) {
    this.typing?.run();
    this.shareTitle();
    this.scope = scope;
    this.notice = "";
    this.update(); // the names may have changed in the other scope
  }

  /** @param {Partial<import("./figure-options.js").FigureOptions>} change */
  setOptions(change) {
    this.options = { ...this.options, ...change };
    this.edits.options = this.options;
    this.shareable.save();
    if (this.options.messages) this.update();
    else this.changed();
  }

  /** @param {string} title */
  rename(title) {
    if (this.scope === "steps") this.draft?.rename(title);
    else this.words.title = title;
    this.hasMomentTitle ||= this.scope === "moment";
    this.edits.isUnshared = true;
    this.noteEdit();
    this.updateSoon();
  }

  /** @param {string} typed */
  nameServers(typed) {
    this.shareable.naming.typed = typed;
    this.edits.naming = this.shareable.naming;
    this.hasNewNames = true;
    this.updateSoon();
  }

  /** Uses any new names in the field. It's only read after a pause, because half a list is usually wrong. */
  applyNames() {
    if (!this.hasNewNames) return;

    const { naming, servers } = this.shareable;
    const { names, problem } = readNames(naming.typed, servers);
    naming.names = names;
    if (this.story) this.story.names = names;
    this.namesProblem = problem;
    this.hasNewNames = false;
  }

  /** @param {string} caption of the selected step, or of the moment */
  reword(caption) {
    this.applyNames();
    if (this.scope === "steps") this.draft?.reword(this.selected, caption);
    else this.words.sentence = caption;
    this.edits.isUnshared = true;
    this.noteEdit();
    this.updateSoon();
  }

  /** @param {number} index */
  select(index) {
    if (this.hasNewNames) this.typing?.run(); // the caption's field shows the names, and accepts them
    this.selected = index;
    this.changed();
  }

  /** @param {number} index */
  remove(index) {
    this.draft?.remove(index);
    this.selected = Math.min(index, (this.draft?.steps.length ?? 0) - 1);
    this.noteEdit();
    this.update();
  }

  /** @param {import("./story/script.js").Cursor} moment */
  async add(moment) {
    this.selected = (await this.story?.add(moment)) ?? -1;
    this.noteEdit();
    this.update();
  }

  async swapDraft() {
    await this.story?.swapDraft();
    this.selected = -1;
    this.noteEdit();
    this.update();
  }

  /** Only an edit replaces the stored words, so that merely sharing another moment or branch loses nothing. */
  noteEdit() {
    if (this.scope === "moment") this.edits.words = this.words;
    else if (this.draft) {
      const { run, title, isTitleProposed, steps, events, actions, isEdited } = this.draft;
      this.edits.draft = isEdited ? { run, title, isTitleProposed, steps, events, actions } : null;
    }
  }

  updateSoon() {
    this.typing?.cancel();
    this.typing = delay(() => this.update(), TYPING_MS);
    this.changed();
  }

  /** Makes the links again, after any update that is still in flight. */
  update({ isOpening = false } = {}) {
    const { scope } = this;
    this.typing?.cancel();
    this.typing = null;
    this.applyNames();
    this.shareable.save();

    this.updating = track(
      this.updating.then(async () => {
        try {
          if (scope === "moment") await this.writeMoment();
          else await (isOpening ? this.writeStoryIfItFits() : this.writeStory());
          await this.measureDiagram();
          this.error = "";
        } catch (error) {
          this.error = errorMessage(error, this.scope === "moment" ? "Your changes can't be shared" : "");
        }
        this.changed();
      }),
    );
    this.changed();
  }

  /** Finds the height of the sequence diagram, so that the figure can make room for it. */
  async measureDiagram() {
    if (!this.options.messages) return;
    const { width } = attributesOf(this.options);
    // If this fails, the usual height will do.
    const diagram = await this.run?.diagram?.({ width }, { toLastStep: true }).catch(() => null);
    this.options = { ...this.options, diagramHeight: Number(diagram?.attrs.height ?? 0) };
  }

  async writeMoment() {
    const { words, names } = this;
    this.moment = (await this.shareable.reword?.(words.title, words.sentence, names)) ?? this.moment;
  }

  /** Falls back to the moment. The draft is kept, so the author can go to its steps and shorten it. */
  async writeStoryIfItFits() {
    try {
      await this.writeStory();
    } catch (error) {
      if (!(error instanceof TooLarge)) throw error;
      this.scope = "moment";
      this.notice = NO_ROOM_FOR_STEPS;
      await this.writeMoment();
    }
  }

  async writeStory() {
    const { story } = this;
    if (!story) return;

    const { text, fragment } = await story.textAndLink();
    const dropped = this.steps ? 0 : this.draft?.droppedCaptions;
    if (dropped)
      this.notice = `The run has changed, so this story leaves out ${counted(dropped, "caption")} that you wrote.`;

    const { here, phone } = this.shareable.locate(fragment);
    /** @type {import("./transcript-box.js").Write} */
    const write = (form, oncut) => story.transcript(form, here, oncut);
    const diagram = story.diagram.bind(story);
    this.steps = {
      here,
      whole: here,
      fragment,
      text,
      diagram,
      write,
      forms: Object.keys(FORMS),
      phone,
    };
  }

  changed() {
    this.edition += 1;
    this.onchange();
  }

  close() {
    this.typing?.cancel();
    this.applyNames();
    if (this.typing) this.shareable.save();
    this.story?.close();
  }
}
