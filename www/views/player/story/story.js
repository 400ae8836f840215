// The state of a story: its steps, the current step, the user's answers and the autoplay timer. Rendering is
// done by story-bar.js.

import { counted, splitQuestion } from "../../../ui/format.js";
import { readingTime } from "../captions.js";
import { answerAt, openAnswers } from "./picture-answers.js";

/** @import { Frame, Info, Pause } from "../../../engine/types" */

/**
 * `waits` is true if the story pauses for the user between this step and the next.
 * @typedef {{ line: number, kind: "caption" | "ask" | "goal", text: string, waits: boolean }} Step
 */

/** @typedef {NonNullable<Frame["question"]>} Question */

/**
 * What is kept of a frame after the user has left the story. It's stored in the history entry, so it's only a few fields.
 * @typedef {Pick<Frame, "position" | "onStory" | "inEnding">
 *   & { pause: Pick<Pause, "does"> | null, off: { key: string }[] }} Landmark
 */

/**
 * `question` is the question's last sentence. `shown` is the index of a wrong answer that comes true with a
 * rule switched off: the user's own answer, or another one if the user was right. It is −1 if there is no
 * such run.
 * @typedef {{ isRight: boolean, line: number, question: string, words: string, shown: number }} Verdict
 */

/**
 * Returns a run's caption if that is all it has. It doesn't count as a story, so the user controls the run.
 * @param {Pick<Info, "story">} info
 */
export function loneCaptionOf({ story }) {
  return story.length === 1 && story[0].kind === "caption" ? story[0] : null;
}

/**
 * Returns the steps that have text. Pauses and invitations belong to the step before them.
 * @param {Pick<Info, "story">} info
 */
export function stepsOf({ story }) {
  /** @type {Step[]} */
  const steps = [];
  if (loneCaptionOf({ story })) return steps;

  for (const { line, kind, text } of story) {
    const last = steps.at(-1);
    if (kind !== "stop" && kind !== "invite") steps.push({ line, kind, text, waits: false });
    else if (last) last.waits = true;
  }
  return steps;
}

/**
 * Returns the line at which a step is shown. For a caption directly followed by a pause, that is the pause's
 * line.
 * @param {Info["story"]} story
 * @param {number} line the step's own line
 */
export function lineOfStep(story, line) {
  const next = story.find((one) => one.line > line);
  const waits = story.some((one) => one.line === line && one.kind === "caption") && next;
  return waits && (next.kind === "stop" || next.kind === "invite") ? next.line : line;
}

/**
 * Returns the index of the current step, or −1 before the first step.
 * @param {Step[]} steps
 * @param {number} line the number of lines executed
 * @param {Pause | null} pause
 */
export function stepAt(steps, line, pause) {
  return steps.findLastIndex((step) => step.line < line || step.line === pause?.line);
}

/**
 * True if a pause only affects the user's view, not the run.
 * @param {Pause} pause
 */
export function onlyChangesView({ does }) {
  return does === "back" || does === "without";
}

/**
 * @param {Landmark} frame
 * @returns {Landmark}
 */
function landmarkOf({ position, onStory, inEnding, pause, off }) {
  return {
    position,
    onStory,
    inEnding,
    pause: pause && { does: pause.does },
    off: off.map(({ key }) => ({ key })),
  };
}

export class Story {
  /** @type {Step[]} */
  steps = [];
  /** The current step, or the step at which the user left the story. */
  now = -1;
  onStory = true;
  /** @type {Pause | null} */
  pause = null;
  /**
   * The user's answers, keyed by the question's line.
   * @type {Map<number, number>}
   */
  answers = new Map();
  /**
   * The questions so far and their correct answers, by line.
   * @type {Map<number, Question>}
   */
  asked = new Map();
  #autoplay = false;
  /** Identifies the pause for which the autoplay timer is running, or is empty. */
  waiting = "";
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  timer = undefined;
  /**
   * The captions with values filled in, by line.
   * @type {Map<number, string>}
   */
  filledCaptions = new Map();
  /** The story's last line, the number of lines executed, and whether the script has finished. */
  end = -1;
  line = 0;
  isDone = false;
  /** The number of script lines when the story first ended. */
  length = Number.POSITIVE_INFINITY;
  /** True if the user may keep playing after the story ends. */
  endsFree = false;
  /** Says that the run starts from preset disks, or is empty. */
  presetNote = "";
  /** True if the story ended in the latest frame. */
  hasJustEnded = false;
  /**
   * The last frame that was on the story, even if the user has since left it.
   * @type {Landmark | null}
   */
  last = null;

  /**
   * Starts the story of a new run.
   * @param {Pick<Info, "story" | "synthetic">} info
   */
  begin(info) {
    this.stopTimer();
    Object.assign(this, new Story(), { endsFree: this.endsFree }); // this also keeps autoplay, which is private
    this.steps = stepsOf(info);
    this.end = info.story.at(-1)?.line ?? -1;
    this.presetNote = info.synthetic;
  }

  /** What the user's way through the story has left behind, as JSON. */
  get memory() {
    return {
      hasSteps: this.steps.length > 0,
      answers: [...this.answers],
      asked: [...this.asked],
      filledCaptions: [...this.filledCaptions],
      now: this.now,
      length: Number.isFinite(this.length) ? this.length : null,
      last: this.onStory || !this.last ? null : landmarkOf(this.last),
    };
  }

  /**
   * @param {Story["memory"]} memory
   * @param {Frame} frame
   */
  restore({ answers, asked, filledCaptions, now, length, last }, frame) {
    this.answers = new Map(answers);
    this.asked = new Map(asked);
    this.filledCaptions = new Map(filledCaptions);
    Object.assign(this, { now, length: length ?? this.length, last });
    this.update(frame);
  }

  /** @param {Frame} frame */
  update(frame) {
    const wasOver = this.onStory && this.isOver;

    if (frame.onStory) this.last = frame;
    this.onStory = frame.onStory;
    this.pause = frame.pause;
    this.line = frame.line;
    this.isDone = frame.scriptDone;

    if (frame.scriptDone && frame.onStory) this.length = Math.min(this.length, frame.line);
    this.hasJustEnded = frame.onStory && this.isOver && !wasOver;

    // The link was created after its author left the story.
    const openedOffStory = !frame.onStory && !frame.storyWaits && this.now < 0;
    if (frame.onStory || openedOffStory) {
      this.now = stepAt(this.steps, frame.line, frame.pause);
      for (const { line, text } of frame.said) this.filledCaptions.set(line, text);
    }
    if (frame.onStory && frame.question) this.asked.set(frame.question.line, frame.question);
  }

  /**
   * Returns a step's text, with values filled in if the step has already been shown.
   * @param {Step} step
   */
  textOf({ line, text }) {
    return this.filledCaptions.get(line) ?? text;
  }

  /** True once the story has shown all its steps and performed all its actions. */
  get isOver() {
    const lastStop = this.pause?.kind === "stop" && this.pause.line === this.end;
    return this.steps.length > 0 && (this.isDone || lastStop);
  }

  /** True if the user has acted after the end of the story. */
  get isContinued() {
    return this.line > this.length;
  }

  /**
   * True if Space acts as the story's main button. In a run the user controls, it starts playback instead.
   */
  get advancesOnSpace() {
    return (
      this.steps.length > 0 && (this.pause !== null || (this.onStory && (this.hasMoreSteps || this.isOver)))
    );
  }

  /** True if the user is free to act while the clock runs. */
  get isFree() {
    return !this.onStory || this.steps.length === 0 || (this.endsFree && this.isOver);
  }

  /** True if the story has more steps. */
  get hasMoreSteps() {
    return this.line <= this.end;
  }

  /** True while the story waits at a question or a goal. */
  get isAsking() {
    return this.pause?.kind === "ask" || this.pause?.kind === "goal";
  }

  /** True at a question or a goal that directly follows a caption. The two steps are shown together. */
  get showsTwoSteps() {
    const before = this.steps[this.now - 1];
    return this.isAsking && before?.kind === "caption" && !before.waits;
  }

  /** The story's caption at the cursor. */
  get words() {
    if (this.showsTwoSteps) return this.textOf(this.steps[this.now - 1]);
    return this.step && !this.isAsking ? this.textOf(this.step) : "";
  }

  /** The small print below the first caption. It is empty at every other step. */
  get openingNote() {
    return this.now === 0 ? this.presetNote : "";
  }

  /** The latest question that the run has decided. It stays available until the end of the following step. */
  get decidedQuestion() {
    const asked = this.asked.get(this.steps[this.now - (this.step?.kind === "ask" ? 0 : 1)]?.line ?? -1);
    return asked && asked.right !== null && this.pause?.line !== asked.line ? asked : null;
  }

  /** The correct answer to that question, once the story has explained what happened. */
  get outcome() {
    const { decidedQuestion, pause } = this;
    return decidedQuestion && (pause || this.isOver)
      ? decidedQuestion.answers[decidedQuestion.right ?? 0].text
      : "";
  }

  /**
   * The verdict on the user's last answer.
   * @returns {Verdict | null}
   */
  get verdict() {
    const asked = this.decidedQuestion;
    const answer = this.answers.get(asked?.line ?? -1);
    if (!asked || answer === undefined) return null;

    const isRight = answer === asked.right;
    const shown = asked.answers.findIndex(
      ({ without }, n) => without.length > 0 && (isRight ? n !== asked.right : n === answer),
    );

    const { question } = splitQuestion(asked.text);
    return { isRight, line: asked.line, question, words: asked.answers[answer].text, shown };
  }

  /**
   * Returns the index of the answer that was clicked on the picture, or −1.
   * @param {string} target a server or a clickable entry
   */
  answerAt(target) {
    return answerAt(openAnswers(this), target);
  }

  /** The current step, if there is one. */
  get step() {
    return this.steps[this.now] ?? null;
  }

  /** The question or the goal at the cursor. */
  get question() {
    const { pause } = this;
    if (pause?.moves) return `${pause.text} You have ${counted(pause.moves, "move")}.`;
    return pause && this.isAsking ? pause.text : "";
  }

  /**
   * Records the user's answer to a question, by default the current one.
   * @param {number} choice
   */
  answer(choice, pause = this.pause) {
    if (pause?.kind === "ask") this.answers.set(pause.line, choice);
  }

  /** True if the story advances automatically. The timer follows a change when the next frame is drawn. */
  get autoplay() {
    return this.#autoplay;
  }

  startAutoplay() {
    this.#autoplay = true;
  }

  stopAutoplay() {
    this.#autoplay = false;
  }

  /** How long autoplay waits at the current pause, in milliseconds. */
  get autoplayDelay() {
    const answers = this.pause?.answers.map(({ text }) => text) ?? [];
    return readingTime([this.step?.text, ...answers].join(" "));
  }

  /**
   * Schedules `advance` if autoplay is on and nothing is holding the clock.
   * @param {boolean} held
   * @param {() => void} advance
   */
  scheduleAutoplay(held, advance) {
    const { pause } = this;
    const advances = this.autoplay && this.onStory && !held && pause && !onlyChangesView(pause);
    const waiting = advances ? `${this.now} ${pause.line}` : "";
    if (waiting === this.waiting) return;

    this.stopTimer();
    this.waiting = waiting;
    if (waiting) this.timer = setTimeout(advance, this.autoplayDelay);
  }

  /** Cancels the autoplay timer. */
  stopTimer() {
    clearTimeout(this.timer);
    this.waiting = "";
  }
}
