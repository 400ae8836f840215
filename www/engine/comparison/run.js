// Presents several runs on one clock as a single run, so that the player can show a side-by-side comparison.
// The frames, descriptions and timelines of the individual runs are exposed as `sides`. A comparison can have
// a story of its own, which pauses for the user just like the story of a single run.

import { checkAnswer } from "../bindings/arguments.js";

/** @import { Beside, BesideStep, Comparison, Frame, Info, Run, TimelineWindow } from "../types" */

/**
 * The runs being compared: either several protocols or two branches. Branches may be measured in events.
 * @typedef {Omit<Beside, "draft" | "repeat"> & { repeat?: () => boolean, scale?: "time" | "steps", turns?: number[] }} Sides
 */

/** The length of one step, in microseconds or events. */
const STEP = { time: 5_000, steps: 1 };
/** How much of the timeline before the playhead is sent with each frame. */
const STRETCH = { time: 1_500_000, steps: 30 };
/**
 * The width in pixels at which full timelines are requested. It is large so that no messages are collapsed.
 */
const FULL_DETAIL_PIXELS = 20_000;
/** Empty values for the fields that only a single run has. Each side reports its own violated invariants. */
const NONE = {
  off: [],
  extra: [],
  cuts: [],
  holds: [],
  looks: [],
  pastMessages: [],
  said: [],
  failures: [],
  told: null,
  attempt: null,
  harm: undefined,
  userActions: undefined,
  outcome: undefined,
  onStory: true,
  storyWaits: false,
  checks: { holds: 0, of: 0, broken: [], promises: [] },
};

export class ComparisonRun {
  /**
   * @param {Sides} source
   * @param {Comparison} [comparison] the results so far. By default, this waits for the final ones
   */
  constructor(source, comparison = source.comparison()) {
    this.source = source;
    this.scale = source.scale ?? "time";
    this.comparison = comparison;
    const { openAt, passed, sides, story } = comparison;
    this.infos = sides.map((_, side) => source.info(side));
    /** A story gives its own result, but a lone caption isn't a story. */
    this.isStory = story.steps.some(({ kind }, n) => n > 0 || kind !== "caption");

    this.at = 0;
    /** The user has passed every story pause before this line. */
    this.passedLine = 0;
    this.seekTime(openAt ?? 0);
    for (let n = 0; n < passed; n += 1) this.passPause();
  }

  /** Every time at which something starts or ends. */
  get milestones() {
    const { until, sides, faults, difference, story } = this.comparison;
    const gaps = sides.flatMap((side) =>
      side.gaps.flatMap(({ lost, again, answer }) => [lost, again, answer]),
    );
    const instants = [...faults, ...story.steps].map(({ at }) => at);
    const all = [0, until, difference?.at ?? null, ...gaps, ...instants, ...(this.source.turns ?? [])];
    return [...new Set(all.filter((at) => at !== null))].sort((a, b) => a - b);
  }

  /** Repeats the runs with one more seed. Returns the final results, or null if there are seeds left. */
  repeat() {
    if (this.source.repeat?.()) return null;
    this.comparison = this.source.comparison();
    return this.comparison;
  }

  /** @returns {Info} */
  info() {
    const { source, comparison, infos, scale } = this;
    const { title, openAt, until, sides, story } = comparison;
    return {
      ...infos[0],
      title,
      comparison,
      sides: infos,
      story: story.steps,
      byHand: scale === "steps",
      openAt: openAt === null ? null : { at: openAt, position: openAt },
      beside: sides.slice(1).flatMap(({ key }) => key || []),
      windows: sides.map((_, side) => source.window(side, 0, until, FULL_DETAIL_PIXELS)),
    };
  }

  /**
   * True if the story still has to pause at this step.
   * @param {BesideStep} step
   */
  pausesAt({ kind, line }) {
    return kind !== "caption" && line >= this.passedLine;
  }

  /** The next step, or the step at which the story is paused. */
  get next() {
    return this.comparison.story.steps.find((step) => step.at > this.at || this.pausesAt(step));
  }

  /** The step at which the story is paused, or null. */
  get pause() {
    const { next, at } = this;
    return next && next.at <= at ? next : null;
  }

  /** The number of script lines that have been executed. */
  get line() {
    const { steps, lines, endsAt } = this.comparison.story;
    return this.next?.line ?? (this.at >= endsAt ? lines : (steps.at(-1)?.line ?? 0) + 1);
  }

  /** @returns {Frame} */
  frame() {
    const { at, next, pause, line, comparison, isStory } = this;
    const { story, until, difference, sentence } = comparison;

    const done = story.steps.filter((step) => step.line < line);
    const caption = done.findLast(({ kind }) => kind === "caption");
    const asked = done.findLast(({ kind }) => kind === "ask");
    const step = pause?.kind === "ask" ? pause : done.findLast((one) => one === caption || one === asked);

    // A spotlight fades everything else, so it goes out when the runs move on.
    const spotlights = step && (pause || step.at === at) ? step.spotlights : [];
    const sides = this.infos.map((_, side) => ({
      ...this.source.frame(side, at, pause?.line),
      ...spotlights[side],
      // The messages of a run in which the step looks at nothing would draw the eye away from the others.
      ...(spotlights[side]?.looks.length === 0 && { messages: [] }),
    }));

    const changes = sides.flatMap(({ nextAt }) => nextAt ?? []);
    const isOver = line === story.lines;
    const right = asked?.decided && (asked.decided.line < line || isOver) ? asked.decided.right : null;
    const text = caption?.text ?? (isStory ? "" : difference?.text || sentence);

    return /** @type {Frame} */ ({
      ...sides[0],
      ...NONE,
      at,
      position: at,
      line,
      sides,
      isRepeating: comparison.isRepeating && !isStory,
      scriptDone: isOver,
      ended: at >= until,
      nextAt: Math.min(until, next && next.at > at ? next.at : until, ...changes),
      pause: pause && { ...pause, does: pause.kind === "invite" ? "act" : "" },
      caption: text
        ? { text, authored: true, rule: null, position: caption?.line ?? 0, at, moment: 0 }
        : null,
      question: asked ? { ...asked, right } : null,
    });
  }

  /** Returns the full frame. Unlike a single run, a comparison doesn't compute deltas. */
  frameDelta() {
    return this.frame();
  }

  /**
   * Returns the timelines leading up to the current time.
   * @returns {TimelineWindow}
   */
  window() {
    const { at, source, scale } = this;
    const from = Math.max(0, at - STRETCH[scale]);
    const sides = this.infos.map((_, side) => source.window(side, from, at, 400));
    return { ...sides[0], actions: [], ops: [], sides };
  }

  /**
   * Returns the events that lead to a position in one of the runs.
   * @param {number} side
   * @param {number} to
   * @param {number} limit
   */
  diagramEvents(side, to, limit) {
    return this.source.diagramEvents(side, to, limit);
  }

  toText() {
    return this.source.toText();
  }

  /** @param {boolean} [atCursor] */
  toLink(atCursor = false) {
    const { at, source, comparison } = this;
    /** @param {BesideStep} step */
    const isPassed = (step) => step.at === at && step.kind !== "caption" && !this.pausesAt(step);

    return atCursor ? source.toLink(at, comparison.story.steps.filter(isPassed).length) : source.toLink();
  }

  /** Always undefined: a comparison link either replays exactly or fails to open. */
  differs() {
    return undefined;
  }

  /** Moves past the current story pause. Returns true if playback may continue. */
  passPause() {
    const { pause } = this;
    if (pause) this.passedLine = pause.line + 1;
    return this.pause === null;
  }

  /** @param {number} [answer] */
  proceed(answer) {
    checkAnswer(/** @type {any} */ (this), answer);
    this.passPause();
  }

  /**
   * Advances to `until` or to the next story pause, whichever comes first.
   * @param {number} until
   */
  run(until) {
    const stop = this.comparison.story.steps.find((step) => this.pausesAt(step))?.at ?? this.comparison.until;
    this.at = Math.max(this.at, Math.min(Math.round(until), stop));
    return this.at;
  }

  /**
   * Jumps to a time, skipping all earlier story steps.
   * @param {number} at
   */
  seekTime(at) {
    const { until, story } = this.comparison;
    this.at = Math.max(0, Math.min(Math.round(at), until));
    this.passedLine = story.steps.find((step) => step.at >= this.at)?.line ?? story.lines;
  }

  /** @param {number} position */
  seek(position) {
    this.seekTime(position);
  }

  /**
   * Jumps to a time, and passes the story's pauses there that are before a line.
   * @param {number} at
   * @param {number} _position the same as the time
   * @param {number} waitsFrom
   */
  seekBookmark(at, _position, waitsFrom) {
    this.seekTime(at);
    while (this.pause && this.pause.line < waitsFrom) this.passPause();
  }

  /**
   * Jumps to the first story step at or after a line, or to the end if there is none.
   * @param {number} line
   */
  seekLine(line) {
    const { until, story } = this.comparison;
    if (line >= story.lines)
      throw new Error(`seekLine(line): the script has ${story.lines} lines, numbered from 0, got ${line}`);

    const step = story.steps.find((one) => one.line >= line);
    this.seekTime(step?.at ?? until);
    if (step) this.passedLine = step.kind === "caption" ? step.line + 1 : step.line;
  }

  /**
   * Moves past the current story pause and advances to a time.
   * @param {number} [at]
   */
  continueTo(at) {
    if (at === undefined || this.at >= this.comparison.until) return false;
    if (this.passPause()) this.run(at);
    return true;
  }

  nextMoment() {
    return this.continueTo(this.milestones.find((at) => at > this.at));
  }

  step() {
    return this.continueTo(this.at + STEP[this.scale]);
  }

  previousMoment() {
    return this.goBack(this.milestones.findLast((at) => at < this.at));
  }

  stepBack() {
    return this.goBack(this.at > 0 ? this.at - STEP[this.scale] : undefined);
  }

  /** @param {number} [at] */
  goBack(at) {
    if (at !== undefined) this.seekTime(at);
    return at !== undefined;
  }

  free() {
    this.source.free();
  }
}

/**
 * @param {Sides} sides
 * @param {Comparison} [comparison] as for `ComparisonRun`
 * @returns {Run} an object with the subset of `Run` that the player needs
 */
export function comparisonRun(sides, comparison) {
  return /** @type {Run} */ (/** @type {unknown} */ (new ComparisonRun(sides, comparison)));
}
