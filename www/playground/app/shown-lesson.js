// Tracks the current lesson: its short URL and the user's progress in it. For runs that aren't lessons, it
// supplies the full link instead.

import { courseProgress, noteProgress, progressError } from "../../content/progress.js";
import { FIRST } from "../../content/protocols.js";
import { noteCard, RULE_CARDS } from "../../content/rule-cards.js";
import { COURSE_PAGE, isBuiltIn, lesson, puzzleKeys, RULES_PAGE, start } from "../../content/scenarios.js";
import { FREE } from "../../content/titles.js";
import { courseAt } from "../../ui/urls.js";
import { toNamedStep } from "../../views/player/controls.js";
import { lessonPage } from "../share/site-address.js";

/** @import { Source } from "../../engine/engine.js" */
/** @import { Page } from "../modes/types" */

export class ShownLesson {
  /**
   * @param {Pick<Page, "modes" | "story" | "player" | "engine" | "address" | "open" | "openText"
   *   | "notify">} page
   */
  constructor(page) {
    this.page = page;
    /** The lesson's key if the current run was opened as a lesson, or an empty string. */
    this.key = "";
    /** True if the current run is the page's first scenario. */
    this.isFirst = false;
    /**
     * The position that a link opened the lesson at, if the user hadn't got that far. Jumping there doesn't
     * count as progress.
     */
    this.jumpedTo = "";
    /**
     * The lesson key for each source that was opened.
     * @type {WeakMap<Source, string>}
     */
    this.keys = new WeakMap();
    // in case the user leaves right after the last caption
    addEventListener("pagehide", () => this.noteStep());
  }

  /**
   * True once the user has left the story or acted after its end. Moves in a puzzle count as part of the
   * story.
   */
  get isOwn() {
    const { modes, story, player } = this.page;
    return !modes.replacingMode && !player.frame?.attempt && (!story.onStory || story.isContinued);
  }

  /** The short URL fragment for the current step, or an empty string if the user has left the story. */
  get address() {
    const { onStory, now } = this.page.story;
    if (!this.key || !onStory || this.isOwn) return "";
    return now > 0 ? `${this.key}/${now + 1}` : this.key;
  }

  /** A key made of the current step and whether the story has ended. */
  get position() {
    return `${this.page.story.now} ${this.page.story.isOver}`;
  }

  /** Saves the user's progress for the course page. */
  noteStep() {
    const { key } = this;
    const { story, player } = this.page;
    if (this.isFirst && (story.isOver || player.frame?.harm)) noteCard(RULE_CARDS[0].name);

    if (this.position === this.jumpedTo) return;
    this.jumpedTo = "";

    const { now, steps, isOver, onStory } = story;
    const of = steps.length;
    const isPuzzle = puzzleKeys().includes(key); // a puzzle is only done once the user solves it
    const { attempt } = player.frame ?? {};
    if (isPuzzle && attempt?.reached) noteProgress(key, { step: of, of, isDone: true, moves: attempt.moves });
    else if (key && onStory && now >= 0)
      noteProgress(key, { step: now + 1, of, isDone: isOver && !isPuzzle });
  }

  /**
   * The shortest URL fragment for the current run, ignoring the user's changes. Null unless the run is built
   * in.
   */
  get shortAddress() {
    return this.key || (this.isFirst && !this.page.modes.replacingMode ? "" : null);
  }

  /** True if the user hasn't changed the built-in run. */
  get isUnchanged() {
    const { modes, story, player } = this.page;
    return modes.replacingMode ? this.key !== "" : story.onStory && !this.isOwn && !player.frame?.off.length;
  }

  /**
   * The run's title. Once the user leaves a built-in story, the run is their own and loses the story's title.
   */
  get title() {
    const { title = "" } = this.page.player.info ?? {};
    return this.isOwn && isBuiltIn(title) ? FREE : title;
  }

  /**
   * Returns a link to this moment, a link to the start and the scenario text, all using `title`.
   * @returns {Promise<string[]>}
   */
  async links() {
    const { player, engine } = this.page;
    if (this.title === (player.info?.title ?? ""))
      return (await engine.all([["link", [true]], ["link", [false]], ["text"]])).map(String);
    const { here, whole, text } = await engine.do("shared", this.title, "");
    return [here, whole, text];
  }

  /**
   * Returns the link to this moment for the address bar, or null if there is none.
   * @returns {Promise<string | null>}
   */
  async linkHere() {
    const { modes, player, engine } = this.page;
    try {
      this.noteStep();
      const short = this.address || modes.wants.link?.here;
      if (short) return short;
      // During playback the link will soon be replaced, so use the faster call.
      if (player.isPlaying && !modes.replacingMode) return await engine.do("link", true);
      return (player.frame || modes.replacingMode) && ((await this.links())[0] ?? null);
    } catch {
      return null; // links are unavailable while the quiz is hiding its answer
    }
  }

  /**
   * Turns the links to this moment and to the start into full URLs. An unmodified lesson gets short URLs, or
   * its own page, which chat apps can preview.
   * @param {string} here
   * @param {string} whole
   */
  addressesOf(here, whole) {
    const { address, key } = this;
    const site = this.page.address;
    const { link } = this.page.modes.wants;
    if (link) return { here: site.withLink(link.here), whole: site.withLink(link.whole) };
    if (!address || !this.isUnchanged) return { here: site.withLink(here), whole: site.withLink(whole) };

    const page = site.hasOptions ? "" : lessonPage(key);
    if (!page) return { here: site.withLink(address), whole: site.withLink(key) };
    const [, step = ""] = address.split("/");
    return { here: page + (step && `#${step}`), whole: page };
  }

  /**
   * Returns the source that opens a lesson at a step.
   * @param {string} key
   * @param {number} [step]
   */
  async sourceOf(key, step = 1) {
    const source = { text: await lesson(key), step };
    this.keys.set(source, key);
    return source;
  }

  /**
   * Opens a lesson at a step.
   * @param {string} key
   * @param {number} [step]
   * @param {boolean} [addsHistory] true to add a history entry, so that Back returns to the previous run
   */
  async open(key, step, addsHistory = true) {
    await this.page.open(await this.sourceOf(key, step), addsHistory, true);
  }

  /**
   * Opens the lesson that the user chose.
   * @param {string} key
   */
  async pick(key) {
    this.page.notify("");
    if (key === COURSE_PAGE.key) return location.assign(courseAt());
    await (key === RULES_PAGE.key ? this.page.modes.open("rules", { protocol: FIRST }) : this.open(key));
  }

  /**
   * Called when another run has opened.
   * @param {Source} source
   */
  onRunOpened(source) {
    this.key = this.keys.get(source) ?? "";
    this.isFirst = "text" in source && source.text === start();
    this.jumpedTo = "";
  }

  /**
   * Seeks to the step that the lesson was opened at.
   * @param {Source} source
   */
  async toFirstStep({ step = 1 }) {
    await toNamedStep(this.page.player, this.page.story, step);
    if (step > Math.max(1, courseProgress().lessons[this.key]?.step ?? 0)) this.jumpedTo = this.position;
    const error = this.key && progressError();
    if (error) this.page.notify(error);
  }
}
