// Tracks the current lesson: its short URL and the user's progress in it. For runs that aren't lessons, it
// supplies the full link instead.

import { courseProgress, noteProgress, progressError } from "../../content/progress.js";
import { FIRST } from "../../content/protocols.js";
import { noteCard, RULE_CARDS } from "../../content/rule-cards.js";
import {
  COURSE_PAGE,
  isBuiltIn,
  lesson,
  openingScenario,
  puzzleKeys,
  RULES_PAGE,
} from "../../content/scenarios.js";
import { FREE } from "../../content/titles.js";
import { courseUrl } from "../../ui/urls.js";
import { proceed, toNamedStep } from "../../views/player/controls.js";
import { lessonPage, questionPage } from "../share/site-address.js";
import { FIRST_STORY, isFirstStory } from "./run-kind.js";

/** @import { Page } from "../modes/types" */

/** Follows a step's link while the story is replayed without the rule that the step offers to switch off. */
export const RULE_OFF = "/off";

export class ShownLesson {
  /**
   * @param {Pick<Page, "modes" | "story" | "player" | "run" | "address" | "navigate" | "notify" | "presenter"
   *   | "firstScreen" | "sandbox">} page
   */
  constructor(page) {
    this.page = page;
    /**
     * The position that a link opened the lesson at, if the user hadn't got that far. Jumping there doesn't
     * count as progress.
     */
    this.jumpedTo = "";
    /** The problem with saving progress that the user has been told about. Once is enough. */
    this.reported = "";
    // in case the user leaves right after the last caption
    addEventListener("pagehide", () => this.noteStep());
  }

  /** The lesson's key if the current run was opened as a lesson or as an attempt at one, or an empty string. */
  get key() {
    return this.page.run.source.lesson ?? "";
  }

  get isFirst() {
    return isFirstStory(this.page.run);
  }

  /**
   * True once the user has left the story or acted after its end. Moves in a puzzle count as part of the
   * story.
   */
  get isUsersOwnRun() {
    const { story, player } = this.page;
    return !player.frame?.attempt && (!story.onStory || story.isContinued);
  }

  /** The link to the current step of a built-in story, or to the step at which the user left it. */
  get stepLink() {
    const { now } = this.page.story;
    const name = this.isFirst ? FIRST_STORY : (this.page.modes.wants.storyLink ?? this.key);
    return name && now > 0 ? `${name}/${now + 1}` : name;
  }

  /** The short link to what is on screen, or null if it takes a whole run to describe it. */
  get shortLink() {
    const { modes, story, player, presenter, firstScreen, sandbox } = this.page;
    const { activity, wants } = modes;
    if (wants.link) return wants.link.here;
    if (activity && !modes.registry[activity].link) return `?play=${activity}`;
    if (modes.replacingMode) return modes.replacingMode.fragment ?? null;

    if (!this.stepLink) return null;
    if (firstScreen.invitation && !sandbox.isChosen) return "";
    if (story.onStory && !this.isUsersOwnRun) return this.stepLink;
    const isInvited =
      player.isWithoutRule && story.last?.pause?.does === "without" && presenter.actionCount === 0;
    return isInvited && !sandbox.isChosen ? this.stepLink + RULE_OFF : null;
  }

  get memory() {
    return { jumpedTo: this.jumpedTo };
  }

  /** A key made of the current step and whether the story has ended. */
  get progressKey() {
    return `${this.page.story.now} ${this.page.story.isOver}`;
  }

  /** Saves the user's progress for the course page. */
  noteStep() {
    const { key } = this;
    const { story, player, presenter } = this.page;
    if (this.isFirst && (story.isOver || player.frame?.harm)) noteCard(RULE_CARDS[0].name);

    if (this.progressKey === this.jumpedTo) return;
    this.jumpedTo = "";

    const { now, steps, isOver, onStory } = story;
    const of = steps.length;
    const isPuzzle = puzzleKeys().includes(key); // a puzzle is only done once the user solves it
    const moves = player.frame?.attempt?.moves;
    if (isPuzzle && presenter.isSolvedByUser) noteProgress(key, { step: of, of, isDone: true, moves });
    else if (key && onStory && now >= 0)
      noteProgress(key, { step: now + 1, of, isDone: isOver && !isPuzzle });

    const error = key && progressError();
    if (error && error !== this.reported) this.page.notify(error);
    this.reported ||= error;
  }

  /**
   * The shortest URL fragment for the current run, ignoring the user's changes. Null unless the run is built
   * in.
   */
  get shortAddress() {
    return this.key || (this.isFirst ? "" : null);
  }

  /** True if the user hasn't changed the built-in run. */
  get isUnchanged() {
    const { story, player } = this.page;
    return story.onStory && !this.isUsersOwnRun && !player.frame?.off.length;
  }

  /**
   * The run's title. Once the user leaves a built-in story, the run is their own and loses the story's title.
   */
  get title() {
    const { title = "" } = this.page.player.info ?? {};
    return this.isUsersOwnRun && isBuiltIn(title) ? FREE : title;
  }

  /**
   * Returns a link to this moment, a link to the start and the scenario text, all using `title`.
   * @returns {Promise<string[]>}
   */
  async links() {
    const { player, run } = this.page;
    if (this.title === (player.info?.title ?? ""))
      return (await run.all([["toLink", [true]], ["toLink", [false]], ["toText"]])).map(String);
    const { here, whole, text } = await run.do("shared", this.title, "");
    return [here, whole, text];
  }

  /**
   * Returns the link to this moment for the address bar, or null if there is none.
   * @returns {Promise<string | null>}
   */
  async linkHere() {
    const { player, run } = this.page;
    try {
      this.noteStep();
      const { shortLink } = this;
      if (shortLink !== null || !player.frame) return shortLink;

      // During playback the link will soon be replaced, so use the faster call.
      return player.isPlaying
        ? await run.do("toLink", true)
        : (await run.askOnce("links", () => this.links()))[0];
    } catch {
      return null; // links are unavailable while the quiz is hiding its answer
    }
  }

  /**
   * Turns the links to this moment and to the start into full URLs. An unmodified lesson or rule's story gets
   * short URLs, or its own page, which chat apps can preview.
   * @param {string} here
   * @param {string} whole
   */
  addressesOf(here, whole) {
    const { stepLink, key } = this;
    const site = this.page.address;
    const { link, storyLink } = this.page.modes.wants;
    const short = link ?? (key && this.isUnchanged ? { here: stepLink, whole: key } : null);
    if (!short) return { here: site.withLink(here), whole: site.withLink(whole) };

    const page = link ? storyLink && questionPage(storyLink) : lessonPage(key);
    if (!page || site.hasOptions)
      return { here: site.withLink(short.here), whole: site.withLink(short.whole) };

    const [, step = ""] = /\/(\d+)$/.exec(short.here) ?? [];
    return { here: page + (step && `#${step}`), whole: page };
  }

  /**
   * Opens a lesson or the first story at a step.
   * @param {import("./router.js").Navigation} to
   * @param {string} key
   */
  async open(to, key, step = 1) {
    if (key === FIRST_STORY) return to.open({ text: openingScenario(), step }, { plays: !(step > 1) });
    return to.open({ text: await lesson(key), lesson: key, step }, { plays: true });
  }

  /** Accepts the current step's offer to switch off a rule, and skips to the result. */
  async switchRuleOff() {
    const { player, story, presenter } = this.page;
    if (player.frame?.pause?.does !== "without") return;

    story.update(player.frame); // this step may not have been drawn
    await proceed(player);
    presenter.followImpact(player.frame);
    await presenter.performOffer("ahead");
  }

  /**
   * Opens the lesson that the user chose.
   * @param {string} key
   */
  async pick(key) {
    if (key === COURSE_PAGE.key) return location.assign(courseUrl());
    await (key === RULES_PAGE.key
      ? this.page.modes.open("rules", { protocol: FIRST })
      : this.page.navigate((to) => this.open(to, key)));
  }

  /**
   * Seeks to the step that the lesson was opened at.
   * @param {import("../../views/player/cursor.js").Cursor} cursor
   */
  async toFirstStep(cursor) {
    const { step = 1 } = cursor.run.source;
    await toNamedStep(cursor, this.page.story, step);

    const isAhead = step > Math.max(1, courseProgress().lessons[this.key]?.step ?? 0);
    this.jumpedTo = isAhead ? this.progressKey : "";
  }
}
