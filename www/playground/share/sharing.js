// The state behind the Share dialog: what is being shared, in whose words, and the links that result.

import { errorMessage } from "../../ui/failure.js";
import { delay, track } from "../../ui/pending.js";
import { attributesOf, DEFAULT_OPTIONS } from "./figure-options.js";
import { readNames, withoutNames } from "./server-names.js";
import { siteAddress } from "./site-address.js";
import { withoutMarks } from "./story/script.js";
import { SharedStory } from "./story/shared-story.js";
import { FORMS } from "./transcript/transcript.js";

/**
 * What can be shared of a moment or a story.
 * @typedef {object} SharedRun
 * @property {string} here the URL that opens at this moment
 * @property {string} whole the URL that opens at the start
 * @property {string} fragment the link that an embedded figure opens
 * @property {string} text the scenario
 * @property {(appearance: import("../../views/pictures/story.js").Appearance) => Promise<string>} picture returns an SVG file
 *   of the moment, or an empty string
 * @property {SharedStory["diagram"]} [diagram] returns the whole message diagram, unless the run is a comparison
 * @property {import("./transcript-box.js").Write | null} write
 * @property {string[]} forms the transcript's formats
 * @property {{ code: import("./qr-code.js").QrCode | null, message: string } | null} phone if there's no QR
 *   code, `message` explains why
 */

/**
 * What the page offers for sharing.
 * @typedef {object} Shareable
 * @property {string} title
 * @property {SharedRun} moment
 * @property {((title: string, sentence: string, names: string[]) => Promise<SharedRun>) | null} reword null if
 *   the run can't have the user's words
 * @property {number} servers
 * @property {{ typed: string, names: string[] }} naming the servers' names, which the dialog changes in place so
 *   that they outlast it
 * @property {import("./story/shared-story.js").StorySource | null} story
 * @property {boolean} prefersSteps true if the dialog opens on the story
 * @property {(fragment: string) => Pick<SharedRun, "here" | "phone">} locate turns a link into a URL
 */

/** @typedef {"steps" | "moment"} Scope */

/** The links follow the author's typing after this pause, in milliseconds. */
const TYPING_MS = 350;

export class Sharing {
  options = DEFAULT_OPTIONS;
  /** The caption of “This moment”. */
  sentence = "";
  /** Why the names that the author has typed can't be used. */
  namesProblem = "";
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
  /** @type {import("../../ui/pending.js").Delay | null} */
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
    this.momentTitle = shareable.title;
    this.story = shareable.story && new SharedStory(shareable.story);
    if (this.story) this.story.names = this.names;
    /** @type {Scope} */
    this.scope = shareable.prefersSteps ? "steps" : "moment";
    // A scenario may name only some of its servers, which the field wouldn't accept.
    if (this.names.length === 0) this.readNames();
    if (this.scope === "steps") this.update();
  }

  get draft() {
    return this.story?.draft ?? null;
  }

  get names() {
    return this.shareable.naming.names;
  }

  get title() {
    return this.scope === "steps" ? (this.draft?.title ?? "") : this.momentTitle;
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
      ...attributesOf(this.options),
    };
  }

  /** Returns `run` once it includes everything that the author has typed. */
  async latest() {
    this.typing?.run();
    await this.updating;
    return this.error ? null : this.run;
  }

  /** @param {Scope} scope */
  setScope(scope) {
    this.typing?.run();
    this.scope = scope;
    this.update(); // the names may have changed in the other scope
  }

  /** @param {Partial<import("./figure-options.js").FigureOptions>} change */
  setOptions(change) {
    this.options = { ...this.options, ...change };
    if (this.options.messages) this.update();
    else this.changed();
  }

  /** @param {string} title */
  rename(title) {
    if (this.scope === "steps") this.draft?.rename(title);
    else this.momentTitle = title;
    this.updateSoon();
  }

  /** @param {string} typed */
  nameServers(typed) {
    this.shareable.naming.typed = typed;
    this.hasNewNames = true;
    this.updateSoon();
  }

  /** Uses the names in the field. It's only read after a pause, because half a list is usually wrong. */
  readNames() {
    const { naming, servers } = this.shareable;
    const { names, problem } = readNames(naming.typed, servers);
    naming.names = names;
    if (this.story) this.story.names = names;
    this.namesProblem = problem;
    this.hasNewNames = false;
  }

  /** @param {string} caption of the selected step, or of the moment */
  reword(caption) {
    if (this.hasNewNames) this.readNames();
    if (this.scope === "steps") this.draft?.reword(this.selected, caption);
    else this.sentence = caption;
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
    this.update();
  }

  /** @param {import("./story/script.js").Cursor} moment */
  async add(moment) {
    this.selected = (await this.story?.add(moment)) ?? -1;
    this.update();
  }

  updateSoon() {
    this.typing?.cancel();
    this.typing = delay(() => this.update(), TYPING_MS);
    this.changed();
  }

  /** Makes the links again, after any update that is still in flight. */
  update() {
    const { scope } = this;
    this.typing?.cancel();
    this.typing = null;
    if (this.hasNewNames) this.readNames();

    this.updating = track(
      this.updating.then(async () => {
        try {
          await (scope === "steps" ? this.writeStory() : this.writeMoment());
          await this.measureDiagram();
          this.error = "";
        } catch (error) {
          this.error = errorMessage(error);
        }
        this.changed();
      }),
    );
    this.changed();
  }

  /** Finds the height of the message diagram, so that the figure can make room for it. */
  async measureDiagram() {
    if (!this.options.messages) return;
    const { width } = attributesOf(this.options);
    const diagram = await this.run?.diagram?.({ width }).catch(() => null); // the usual height will do
    this.options = { ...this.options, diagramHeight: Number(diagram?.attrs.height ?? 0) };
  }

  async writeMoment() {
    const [title, sentence] = [this.momentTitle, this.sentence].map(withoutMarks);
    const { names } = this;
    this.moment = (await this.shareable.reword?.(title, withoutNames(sentence, names), names)) ?? this.moment;
  }

  async writeStory() {
    const { story } = this;
    if (!story) return;

    const { text, fragment } = await story.written();
    const { here, phone } = this.shareable.locate(fragment);
    /** @param {string} form */
    const write = (form) => story.transcript(form, here);
    const picture = async () => ""; // a story has a picture for each step instead
    const diagram = story.diagram.bind(story);
    this.steps = {
      here,
      whole: here,
      fragment,
      text,
      picture,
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
    if (this.hasNewNames) this.readNames();
    this.story?.close();
  }
}
