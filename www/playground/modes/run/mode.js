// The default mode: the run itself, with or without a story. It decides what the story bar shows and handles
// its buttons and keys. Every other mode either adds to this one or replaces it.

import { courseProgress } from "../../../content/progress.js";
import { lessonAfter, puzzleKeys, START_TITLE } from "../../../content/scenarios.js";
import { outlineOf } from "../../../engine/scenario.js";
import { changedRules } from "../../../views/player/captions.js";
import { move, toStep } from "../../../views/player/controls.js";
import { answerKey, moveOf, pointOfViewKey } from "../../../views/player/keys.js";
import { challengeFriend, copySolution } from "./copy-links.js";

/** @import { Move } from "../../../views/player/keys.js" */
/** @import { Content, StoryBar } from "../../../views/player/story/story-bar.js" */
/** @import { Page } from "../types" */

/** The number of user actions after which the page offers to challenge a friend. */
const TRIES_BEFORE_CHALLENGE = 3;
/** The number of failed attempts after which a puzzle shows its hint. */
const FAILURES_BEFORE_HINT = 2;
/** How the comment with a puzzle's hint starts. */
const HINT = "hint: ";

export class RunMode {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  /** @returns {StoryBar | null} */
  get bar() {
    return this.page.root.querySelector("playground-story");
  }

  /**
   * The story bar's content.
   * @returns {Content | null}
   */
  get content() {
    const { player, modes, story, presenter, firstScreen } = this.page;
    const { info } = player;
    if (modes.replacingMode || !info) return modes.barContent(null);

    const { next, ending } = lessonAfter(info.title);
    const { offer, showsViolation } = modes.wants;
    const content = presenter.content({
      searches: true,
      offer,
      showsViolation,
      away: this.backLabel,
      next,
      ending,
      title: info.title,
      headline: offer ? null : firstScreen.headline,
    });

    if (!content) return null;

    const outcome = modes.isProjected ? story.outcome : "";
    const leadsOn = content.offer.kind === "lesson" && content.tone !== "failure";
    const note = leadsOn && next ? `Next: ${next.title}` : "";
    const detail = (story.pause?.kind === "goal" && presenter.hint) || content.detail;

    // Each stage adjusts the result of the one before, and the open modes have the last word.
    const linked = { ...content, links: [...content.links, ...this.analysisLinks], detail, outcome, note };
    const scored = { ...linked, ...this.scoreContent(content) };
    const guided = { ...scored, ...this.towardsCourse(scored) };
    return modes.barContent(firstScreen.content({ ...guided, ...this.whilePresenting(guided) }));
  }

  /**
   * Leads from the first story to the course, with the rule cards beside it. The course takes the main button
   * once x=1 has been lost, or once the user has tried a few times to lose it with every rule on.
   * @param {Content} content
   * @returns {Partial<Content>}
   */
  towardsCourse({ tone, offer, links }) {
    const { lesson, story, presenter } = this.page;
    if (!lesson.isFirst || this.page.router.returnTo) return {};

    const course = { kind: "lesson", words: "Start the course", lit: true };
    const cards = { kind: "cards", words: "Switch off another rule" };
    const isLost = tone === "failure" && !story.onStory;
    if (isLost && offer.kind === "return") return { offer: course, links: [offer, cards] };
    if (presenter.impact?.lost && offer.isDestructive) return { offer: course };
    if (!isLost && !(story.onStory && story.isOver)) return {};
    if (isLost || presenter.actionCount < TRIES_BEFORE_CHALLENGE) return { links: [...links, course] };
    return offer.isDestructive ? { offer: course, links: [...links, cards] } : {};
  }

  /**
   * The link to “When was it too late?”, after a violation that a changed rule may have caused.
   * @returns {Content["links"]}
   */
  get analysisLinks() {
    const { player, modes, run } = this.page;
    if (!player.frame?.harm || player.isPlaying || modes.isProjected || run.hideAnswer) return [];

    const canAsk = changedRules(player.frame).length > 0 && !modes.loaded.get("late")?.isOpen;
    return canAsk ? [{ kind: "late", words: "When was it too late?" }] : [];
  }

  /**
   * When presenting, keeps actions off the main button, so that pressing “next” never crashes a server.
   * @param {Content} content
   * @returns {Partial<Content>}
   */
  whilePresenting({ offer, links }) {
    if (!this.page.modes.isProjected || offer.kind !== "act") return {};
    const [back, ...others] = links;
    if (back?.kind === "return") return { offer: { ...back, lit: true }, links: [offer, ...others] };
    const kind = this.page.player.isTicking ? "halt" : "play";
    return {
      offer: { kind, words: kind === "halt" ? "Pause" : "Let time run", lit: true },
      links: [offer, ...links],
    };
  }

  /** Shows the puzzle's hint, which its author writes in a comment below the goal. */
  async showHint() {
    const { presenter, run, redraw } = this.page;
    if (presenter.restarts < FAILURES_BEFORE_HINT || !("text" in run.source)) return;
    const { comments } = await outlineOf(run, run.source.text);
    const hint = comments.find((comment) => comment.startsWith(HINT));
    presenter.hint = hint ? `Hint: ${hint.slice(HINT.length)}` : "";
    redraw();
  }

  /**
   * Returns the score and challenge link for a solved puzzle, or after several attempts on the first screen.
   * @param {Content} content
   * @returns {Partial<Content>}
   */
  scoreContent({ tone, offer, links }) {
    const { story, presenter, lesson } = this.page;
    const hasKeptTrying = story.endsFree && story.isFree && presenter.actionCount >= TRIES_BEFORE_CHALLENGE;
    if (tone !== "solved" && !hasKeptTrying) return {};
    if (tone === "solved" && !presenter.isSolvedByUser) return {};

    const handIn = { kind: "hand-in", words: "Copy the link to your solution" };
    // A puzzle that isn't in the course was assigned, so its solution has to be handed in.
    if (tone === "solved" && !lesson.key)
      return {
        offer: { ...handIn, lit: true },
        links: [offer, ...links.filter(({ kind }) => kind !== offer.kind)],
      };

    const { lessons } = courseProgress();
    const solved = puzzleKeys().filter((key) => lessons[key]?.moves || key === lesson.key).length;
    return {
      lastAction:
        tone === "solved" ? `${solved} of ${puzzleKeys().length} solved` : `${presenter.actionCount} tries`,
      links: [
        ...links,
        ...(tone === "solved" ? [handIn] : []),
        { kind: "challenge", words: "Challenge a friend" },
      ],
    };
  }

  /**
   * The label of the button that returns to the previous run. A read-only run and a rule's story have their
   * modes' own links instead.
   */
  get backLabel() {
    const { router, run } = this.page;
    if (!router.returnTo || run.isFixed || run.info?.struck) return "";
    return router.returnTo.story?.hasSteps ? "Back to the story" : "Back to your run";
  }

  /**
   * Handles a button, an answer or a jump to a step.
   * @param {string} kind
   * @param {unknown} [detail]
   */
  async do(kind, detail) {
    const { firstScreen, modes, player, presenter } = this.page;
    // The first press also ends the first screen's replay, and applies to the moment at which that stops.
    if (firstScreen.invitation) await player.caughtUp();

    const wasOver = player.isStoryOver;
    const own = modes.handlerFor(kind);
    if (own) await own(detail);
    else if (kind === "back") await presenter.goBack();
    else if (kind === "answer") await presenter.answer(Number(detail));
    else if (kind === "step") await player.move((cursor) => toStep(cursor, Number(detail)));
    else await this.go(kind);

    if (!wasOver) presenter.handOver();
  }

  /** @param {string} kind */
  async go(kind) {
    const { player, lesson, presenter, modes, router } = this.page;
    const title = lesson.isFirst ? START_TITLE : (player.info?.title ?? "");
    if (kind === "breaks") await this.showWhatBreaks();
    else if (kind === "cards") await modes.open("drop");
    else if (kind === "late") await modes.open(kind);
    else if (kind === "lesson") await lesson.pick(lessonAfter(title).next?.key ?? "");
    else if (kind === "challenge") await challengeFriend(this.page, presenter.actionCount);
    else if (kind === "hand-in") await copySolution(this.page);
    else if (kind === "return") await (router.returnTo ? this.page.returnToRun() : this.returnToStory());
    else await presenter.performOffer(kind);

    if (kind === "return") this.page.reportErrors(this.showHint());
  }

  /**
   * Returns to the story. If the user has made a run of their own, that keeps its history entry. So does a link to an
   * attempt, which lacks the puzzle's hint and solution.
   */
  async returnToStory() {
    const { presenter, lesson, run, navigate } = this.page;
    const toStory = () => presenter.performOffer("return");

    if (lesson.key && run.cameWithAttempt) await lesson.pick(lesson.key);
    else if (lesson.isUsersOwnRun && presenter.actionCount > 0) await navigate((to) => to.keepRun(toStory));
    else await toStory();
  }

  /**
   * @param {KeyboardEvent} event
   * @returns {boolean} true if the key was handled
   */
  onKey(event) {
    const { player, story, modes, reportErrors } = this.page;
    const answer = answerKey(event, this.content?.answers.length ?? 0);
    const move = moveOf(event);
    // During a story, a digit may be an early answer to the next question.
    const isPlayingStory = !story.isFree && !story.isOver && player.isPlaying;
    const chosen = pointOfViewKey(event);
    const pointOfView = (isPlayingStory && chosen) || modes.replacingMode ? null : chosen;
    const isPointOfView = pointOfView === "" || player.frame?.nodes.some(({ name }) => name === pointOfView);
    if (answer < 0 && !move && !isPointOfView) return false;

    event.preventDefault();
    if (answer >= 0) this.bar?.answer(answer);
    else if (!move) reportErrors(player.run.setPointOfView(pointOfView ?? ""));
    else if (!event.repeat || (move !== "go" && !player.isBusy)) this.move(move);
    return true;
  }

  /** @param {Move} name */
  move(name) {
    const { player, story, modes, reportErrors } = this.page;
    const { isPlaying: playing, isReplayOver } = player;
    // A mode's own picture hides the run, unless it has playback buttons, as a comparison does.
    const picture = !this.page.screen().hasPlayback && modes.wants.picture;

    if (name === "back" && (modes.handlerFor(name) || !picture)) return reportErrors(this.do(name));
    if (picture) return /^(go|toggle)$/.test(name) ? this.bar?.press() : undefined;
    const advancesOnSpace = !playing && (isReplayOver || story.advancesOnSpace);
    if (name === "go" || (name === "toggle" && advancesOnSpace)) return this.bar?.press();
    const isReplay =
      ["play", "toggle"].includes(name) && player.frame?.ended && this.content?.offer.kind === "again";
    if (isReplay) return reportErrors(this.do("again"));
    return reportErrors(move(player, name === "toggle" ? "play" : name));
  }

  /**
   * Shows what breaks without some rules. One rule with the usual settings needs no search, as its story is recorded.
   * @param {{ keys?: string[], hasOwnSettings?: boolean }} [request] defaults to the rules that are off
   */
  showWhatBreaks({ keys = this.page.run.frame?.off.map(({ key }) => key) ?? [], hasOwnSettings } = {}) {
    const { modes } = this.page;
    if (hasOwnSettings || keys.length > 1) return modes.open("counterexample", { keys, hasOwnSettings });
    return modes.open("rules", { rule: keys[0], from: "run" });
  }

  /**
   * Shows a run in which the user's wrong answer would have been right.
   * @param {{ line: number, answer: number }} answer
   */
  showWhatIf({ line, answer }) {
    const { run, modes, navigate } = this.page;
    return navigate(async (to) => {
      const whatIf = await to.load({ text: await run.do("scenarioForAnswer", line, answer) });
      whatIf.isWhatIf = true;
      await to.show(whatIf, { plays: true, returnTo: modes.usersRun });
    });
  }
}
