// Compares two branches of a run side by side, opening at the moment that their summary describes.

/** @import { Comparison, NamedBranch, RunConstructor } from "../types" */

/** How far both branches run past the furthest point the user has seen, in microseconds or events. */
const EXTENSION = { time: 2_000_000, steps: 20 };
/** The number of events compared at a time. */
const CHUNK = 500;
/** How many events past that point to look for a difference. An option may never make one. */
const HORIZON = 10_000;

const LETTERS = ["A", "B"];

export class BranchSides {
  /**
   * @param {Pick<RunConstructor, "fromText">} maker
   * @param {NamedBranch[]} branches the two branches to compare
   * @param {{ time: number, steps: number }} seen the furthest point the user has seen
   */
  constructor(maker, branches, seen) {
    this.branches = branches;
    this.seen = seen;

    this.runs = branches.map(({ text }) => maker.fromText(text));
    this.infos = this.runs.map((run) => run.info());
    /**
     * The scale of the comparison. It is "steps" if both branches are in manual mode.
     * @type {"time" | "steps"}
     */
    this.scale = this.infos.every(({ byHand }) => byHand) ? "steps" : "time";
    /**
     * The turning points after the fork.
     * @type {number[]}
     */
    this.turns = [];
  }

  /**
   * Returns the comparison of the two branches. It has no story.
   * @returns {Comparison}
   */
  comparison() {
    const { runs, scale, seen } = this;
    const fork = this.fork();
    const forkAt = this.coordinateOf(fork);
    const until = Math.max(seen[scale], forkAt) + EXTENSION[scale];

    for (const [side, run] of runs.entries()) {
      const moments = run.moments(fork.position, this.frame(side, until).position);
      this.turns.push(
        ...moments.filter(({ grade }) => grade === "turning").map((turn) => this.coordinateOf(turn)),
      );
    }

    const { text, at } = runs[0].difference(this.branches[1].text);
    // A difference without a time of its own, such as who leads, describes the end of the runs.
    const openAt = scale === "time" && at ? at : until;
    const sides = this.branches.map(({ name }, n) => {
      return { key: "", name: `${LETTERS[n]}: ${name}`, gaps: [], without: 0, lacks: [] };
    });

    return {
      title: this.infos[0].title,
      until,
      openAt,
      sides,
      inequality: "",
      sentence: text,
      difference: { at: openAt, text },
      isLuck: false,
      isRepeating: false,
      note: "",
      story: { steps: [], lines: 0, endsAt: 0 },
      passed: 0,
      terms: "",
      faults: [],
      counters: [],
      words: [],
    };
  }

  /** Returns the last frame that the branches have in common, or the last one seen if they don't differ. */
  fork() {
    const { runs, seen } = this;
    for (let from = 0; ; from += CHUNK) {
      for (const run of runs) run.seek(from + CHUNK);
      const [one, other] = runs.map((run) => run.lines(from, CHUNK));
      const mismatch = one.findIndex((line, n) => line !== other[n]);
      if (mismatch < 0 && one.length === CHUNK && from < seen.steps + HORIZON) continue;

      runs[0].seek(Math.max(1, mismatch < 0 ? seen.steps : from + mismatch));
      return runs[0].frame();
    }
  }

  /** @param {{ at: number, position: number }} moment */
  coordinateOf({ at, position }) {
    return this.scale === "steps" ? position : at;
  }

  /** @param {number} side */
  info(side) {
    return this.infos[side];
  }

  /**
   * @param {number} side
   * @param {number} from
   * @param {number} to
   * @param {number} pixels
   */
  window(side, from, to, pixels) {
    return this.runs[side].window(from, to, pixels, this.scale);
  }

  /**
   * @param {number} side
   * @param {number} at
   */
  frame(side, at) {
    const run = this.runs[side];
    if (this.scale === "steps") run.seek(at);
    else run.seekTime(at);
    return run.frame();
  }

  /**
   * @param {number} side
   * @param {number} to
   * @param {number} limit
   */
  diagramEvents(side, to, limit) {
    return this.runs[side].diagramEvents(to, limit, "");
  }

  /** Returns the scenario of the branch the user came from. */
  toText() {
    return this.branches[1].text;
  }

  toLink() {
    return this.runs[1].toLink(false);
  }

  free() {
    for (const run of this.runs) run.free();
  }
}
