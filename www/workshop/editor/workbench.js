// The state of the Write your own page: the program in the editor, the version of it that is running, and
// what the last attack found. It saves every edit, reloads the cluster shortly afterwards, and withdraws any
// result that no longer applies to the code. It has no DOM, so the cluster and the attack are passed in.

import { DEFAULT_SCHEDULES } from "../program/coordinator.js";
import { ProgramError } from "../program/mistake.js";
import { amendDraft, isUnsaved, markStage, saveDraft } from "./drafts.js";
import { findUndefinedNames } from "./undefined-names.js";

/** @import { AttackOptions, AttackResult, Inspection, Mistake, Program, ProgramLink, StageKey } from "../program/types" */
/** @import { Draft, SaveOutcome } from "./drafts.js" */
/** @import { Result } from "./memory.js" */
/** @import { Review } from "./review.js" */

/**
 * A run to open: a link, a lesson's scenario, or null for a fresh cluster.
 * @typedef {{ link: string } | { text: string } | null} Start
 */

/**
 * What the workbench needs from the cluster. `open` and `replay` reject if the program doesn't load, and
 * leave the previous one running. They resolve to null if there was nothing to review.
 * @typedef {object} Runner
 * @property {(program: Program, start: Start, isFailure?: boolean) => Promise<Review | null>} open
 * @property {(program: Program, start: Start, link: string) => Promise<Review | null>} openChanged opens a run that
 *   the user has made out of the failing run at `link`, and reviews the failing one
 * @property {(program: Program, isWhole: boolean) => Promise<Review | null>} replay shows the same moment of
 *   the same scenario, and reviews either the whole script or the part up to that moment
 * @property {() => Promise<Inspection>} inspect
 * @property {() => void} pause
 * @property {() => void} close
 * @property {boolean} isChanged true if the user has acted on the run since it was opened
 */

/**
 * @typedef {object} Services
 * @property {Runner} runner
 * @property {(program: Program, options: AttackOptions) => Promise<AttackResult>} attack
 * @property {(source: string) => Mistake[]} checkSyntax
 * @property {() => void} onchange
 * @property {(what: string, error: unknown) => void} onerror
 */

/** @typedef {NonNullable<ProgramLink["passed"]>} Pass */
/** @typedef {Parameters<NonNullable<AttackOptions["onProgress"]>>[0]} Progress */

/**
 * @typedef {object} Attacking
 * @property {AbortController} controller
 * @property {string} source the code that is being attacked
 * @property {Progress | null} progress
 * @property {number} startedAt
 * @property {number} clean the number of schedules in the first result, or 0 if there is none yet
 * @property {boolean} isGraded true if the result decides a workshop stage's tick
 */

/**
 * A failure that was found after the user had gone on to another stage.
 * @typedef {{ stage: StageKey, text: string | null }} Setback
 */

/** How long to wait after the last keystroke before reloading, in milliseconds. */
export const RELOAD_MS = 200;
/** How many earlier failures an attack replays before it searches. */
const MAX_EARLIER = 8;

export class Workbench {
  /** @type {Draft | null} */
  draft = null;
  /**
   * The result of the last save, or null if the program hasn't been edited.
   * @type {SaveOutcome | null}
   */
  saving = null;
  /**
   * The last version of the program that loaded.
   * @type {Program | null}
   */
  running = null;
  /**
   * The run to open once the program loads.
   * @type {Start}
   */
  start = null;
  /**
   * The failure that the history entry remembers, until the program has loaded. It's undefined for a run from
   * anywhere else, which counts as a failure if it has a violation.
   * @type {Result["failure"] | undefined}
   */
  remembered = undefined;
  /**
   * Why the text in the editor doesn't load.
   * @type {Mistake[]}
   */
  mistakes = [];
  /**
   * The undefined names in that text.
   * @type {Mistake[]}
   */
  undefinedNames = [];
  /**
   * The exception in the part of the run that was replayed, if there was one.
   * @type {Mistake[]}
   */
  exceptions = [];
  /**
   * The review of a failing run with the current code. It has no violation if an edit has fixed the run.
   * @type {Review | null}
   */
  failure = null;
  /** True if the failing run has been replayed after an edit. */
  isReplayed = false;
  /**
   * The attack that the current code passed, and the one that a link claims it passed.
   * @type {Pass | null}
   */
  passed = null;
  /** @type {Pass | null} */
  claim = null;
  /** @type {Attacking | null} */
  attacking = null;
  /**
   * The attacks that carry on with the code as it was when the user left their stage.
   * @type {Map<StageKey, Attacking>}
   */
  background = new Map();
  /** @type {Setback | null} */
  setback = null;
  /**
   * What is known about the running program.
   * @type {Inspection | null}
   */
  inspection = null;
  /**
   * The warnings of the last attack on the current code.
   * @type {Mistake[] | null}
   */
  reported = null;
  /**
   * The scenarios of this program's earlier failures, newest first.
   * @type {string[]}
   */
  earlier = [];
  /** Counts the programs that have been opened, so that slow results for a previous one are ignored. */
  generation = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  timer = undefined;
  /**
   * The last operation on the cluster. They run one at a time.
   * @type {Promise<void>}
   */
  queue = Promise.resolve();

  /** @param {Services} services */
  constructor(services) {
    this.services = services;
  }

  /** @returns {Program | null} */
  get program() {
    return this.draft && { source: this.draft.source, stage: this.draft.stage };
  }

  /** True if the cluster is running exactly the text in the editor. */
  get isCurrent() {
    return this.running !== null && this.running.source === this.draft?.source;
  }

  /** The likely mistakes in the text in the editor. */
  get warnings() {
    const fromRunning = (this.isCurrent && (this.reported ?? this.inspection?.warnings)) || [];
    return [...this.undefinedNames, ...fromRunning];
  }

  /** @returns {Result} */
  get result() {
    const { passed, reported, running, start, isReplayed } = this;
    if (!running) return { passed, reported, failure: this.remembered };

    const link = this.services.runner.isChanged && start && "link" in start ? start.link : "";
    return { passed, reported, failure: this.failure && { link, isReplayed } };
  }

  /**
   * Opens a program. Nothing is saved until the user edits it, and nothing runs unless it is trusted.
   * @param {Draft} draft
   * @param {Start} [start]
   * @param {Pass | null} [claim]
   * @param {Result} [result]
   */
  open(draft, start = null, claim = null, result = undefined) {
    this.draft = draft;
    this.saving = isUnsaved(draft) ? "failed" : draft.id ? "saved" : null;
    this.restart(start);
    this.claim = claim;
    if (result)
      Object.assign(this, { passed: result.passed, reported: result.reported, remembered: result.failure });
    return this.reload();
  }

  /**
   * Moves the program to another stage, with a fresh cluster. An attack that has had its first result carries
   * on, so that the stage can still earn its tick. Coming back with the same code returns to that attack.
   * @param {StageKey} stage
   */
  setStage(stage) {
    if (!this.draft || stage === this.draft.stage) return this.queue;

    if (this.attacking?.clean && this.attacking.isGraded) {
      this.background.set(this.draft.stage, this.attacking);
      this.attacking = null;
    }

    this.amend({ stage });
    this.restart(null);

    const earlier = this.background.get(stage);
    if (earlier?.source === this.draft.source) {
      this.background.delete(stage);
      this.attacking = earlier;
    }

    return this.reload();
  }

  /**
   * Stops the attack that has carried on since the user left a stage.
   * @param {StageKey} stage
   */
  cancelBackground(stage) {
    this.background.get(stage)?.controller.abort();
    this.background.delete(stage);
    this.services.onchange();
  }

  /** Goes back to the stage of the setback, and replays its failure with the current code. */
  async revisitSetback() {
    if (!this.setback) return;

    const { stage, text } = this.setback;
    await this.setStage(stage);
    if (text) this.earlier = [text, ...this.earlier];
    await this.attack();
  }

  /**
   * Forgets the cluster and all results.
   * @param {Start} start
   */
  restart(start) {
    this.withdraw();
    this.generation += 1;
    this.remembered = undefined;
    Object.assign(this, { start, running: null, mistakes: [], exceptions: [], failure: null, earlier: [] });
    this.services.onchange();
  }

  /** Runs a program from a link, now that the user has agreed to it. */
  trust() {
    this.amend({ isTrusted: true });
    return this.reload();
  }

  /**
   * Changes a draft's details. This alone doesn't turn an example into a draft.
   * @param {Partial<Draft>} fields
   */
  amend(fields) {
    if (!this.draft) return;
    this.draft = { ...this.draft, ...fields };
    if (this.saving) amendDraft(this.draft.id, fields);
    this.services.onchange();
  }

  /** @param {string} source the editor's new text */
  edit(source) {
    if (!this.draft || source === this.draft.source) return;

    this.withdraw();
    this.save({ ...this.draft, source });

    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.reload(), RELOAD_MS);
    this.services.onchange();
  }

  /** @param {Draft} edited */
  save(edited) {
    const { draft, outcome } = saveDraft(edited);
    this.draft = draft;
    // Keep reporting a fork, because the next keystroke follows too quickly for anyone to read the message.
    if (outcome !== "saved" || this.saving !== "forked") this.saving = outcome;
  }

  /** Drops the results that were about the previous code. */
  withdraw() {
    this.cancel();
    this.passed = null;
    this.claim = null;
    this.reported = null;
    this.undefinedNames = [];
  }

  /** Brings the cluster up to date with the editor. */
  reload() {
    clearTimeout(this.timer);
    return this.enqueue("This run can't be opened", async (isWanted) => {
      const { draft, program, running, services } = this;
      if (!draft || !program) return;

      this.mistakes = this.isCurrent ? [] : services.checkSyntax(program.source);
      this.undefinedNames = this.mistakes.length > 0 ? [] : findUndefinedNames(program.source);
      if (this.isCurrent || this.mistakes.length > 0 || !draft.isTrusted) return;

      const tracksFailure = this.failure !== null && !services.runner.isChanged;
      const review = await (running ? services.runner.replay(program, tracksFailure) : this.begin(program));
      const inspection = await services.runner.inspect();
      if (!isWanted()) return;

      const remembered = running ? null : this.remembered;
      const isFailing =
        this.start !== null && Boolean(remembered === undefined ? review?.violation : remembered);
      if (isFailing && remembered?.link) this.start = { link: remembered.link };
      this.inspection = inspection;
      this.running = program;
      this.exceptions = review?.exception ? [review.exception] : [];
      this.isReplayed = tracksFailure || Boolean(remembered?.isReplayed);
      this.failure = tracksFailure || isFailing ? review : null;
    });
  }

  /**
   * Opens the program's first run, or a fresh cluster if that run is damaged.
   * @param {Program} program
   */
  async begin(program) {
    const { runner, onerror } = this.services;
    const { start, remembered } = this;
    try {
      if (remembered?.link) return await runner.openChanged(program, start, remembered.link);
      return await runner.open(program, start, remembered === undefined ? undefined : remembered !== null);
    } catch (error) {
      if (error instanceof ProgramError || !this.start) throw error;
      onerror("This link's run can't be opened, so a fresh cluster is running instead", error);
      this.start = null;
      return runner.open(program, null);
    }
  }

  /**
   * Runs an operation on the cluster after the previous one, unless another program has been opened by then.
   * @param {string} what what to tell the user if it fails
   * @param {(isWanted: () => boolean) => Promise<void>} operation
   */
  enqueue(what, operation) {
    const { generation, services } = this;
    const isWanted = () => generation === this.generation;

    this.queue = this.queue.then(async () => {
      if (!isWanted()) return;

      try {
        await operation(isWanted);
      } catch (error) {
        if (!isWanted()) return;
        if (error instanceof ProgramError) this.mistakes = [error];
        else services.onerror(what, error);
      }

      if (isWanted() && !this.running) services.runner.close(); // it would be showing another program
      services.onchange();
    });

    return this.queue;
  }

  /**
   * Searches for a run that breaks the program, and opens it.
   * @param {Partial<Pass>} [budget] the seed and number of schedules, to repeat someone else's attack
   */
  async attack(budget = {}) {
    if (this.attacking || !this.draft) return;

    const { services } = this;
    const { source, stage, isWorkshop } = this.draft;
    // An untouched solution isn't the user's own work, and a link may name any budget.
    const hasFullBudget = (budget.schedules ?? DEFAULT_SCHEDULES) >= DEFAULT_SCHEDULES;
    const isGraded = isWorkshop && this.saving !== null && hasFullBudget;
    /** @type {Attacking} */
    const attacking = {
      controller: new AbortController(),
      source,
      progress: null,
      startedAt: performance.now(),
      clean: 0,
      isGraded,
    };
    const { signal } = attacking.controller;
    this.attacking = attacking;

    const update = (/** @type {Partial<Attacking>} */ fields) => {
      Object.assign(attacking, fields);
      services.onchange();
    };

    try {
      await this.trust();
      const { program, earlier } = this;
      if (signal.aborted || !program || !this.isCurrent) return;

      if (attacking.isGraded) this.cancelBackground(stage);
      if (this.setback?.stage === stage) this.setback = null;
      services.runner.pause(); // the attack needs every core

      const result = await services.attack(program, {
        ...budget,
        earlier,
        signal,
        onProgress: (progress) => update({ progress }),
        onFirstResult: (clean) => update({ clean }),
      });
      if (signal.aborted) return;

      if (attacking.isGraded) markStage(stage, result.verdict === "passed");
      if (this.attacking === attacking) {
        await this.conclude(result);
      } else if (result.verdict !== "passed") {
        this.setback = { stage, text: result.verdict === "broken" ? result.failure.text : null };
      }
    } catch (error) {
      if (!signal.aborted) services.onerror("The attack stopped", error);
    } finally {
      if (this.attacking === attacking) this.attacking = null;
      if (this.background.get(stage) === attacking) this.background.delete(stage);
      services.onchange();
    }
  }

  /** @param {AttackResult} result */
  async conclude(result) {
    Object.assign(this, { passed: null, claim: null });
    if (result.verdict === "invalid") {
      this.mistakes = [result.mistake];
      return;
    }

    this.reported = result.warnings;
    if (result.verdict === "broken") {
      this.earlier = [...new Set([result.failure.text, ...this.earlier])].slice(0, MAX_EARLIER);
      await this.showFailure({ link: result.run });
    } else {
      this.passed = { seed: result.seed, schedules: result.schedules };
      if (this.start) this.startFresh(); // the failing run or the lesson is over
    }
  }

  /**
   * Opens a failing run with the current code. By default, reopens the one that the user has left.
   * @param {Start} [start]
   */
  showFailure(start = this.start) {
    return this.enqueue("The failing run can't be opened", async (isWanted) => {
      if (!this.running) return;
      const review = await this.services.runner.open(this.running, start);
      if (isWanted()) Object.assign(this, { start, failure: review, isReplayed: false });
    });
  }

  /** Replaces the failing run with a fresh cluster. */
  startFresh() {
    this.forgetFailure();
    return this.enqueue("The cluster couldn't start", async () => {
      if (this.running) await this.services.runner.open(this.running, null);
    });
  }

  /** Called when the user starts another cluster in place of the failing run. */
  forgetFailure() {
    Object.assign(this, { failure: null, start: null, exceptions: [] });
    this.services.onchange();
  }

  cancel() {
    this.attacking?.controller.abort();
    this.attacking = null;
    this.services.onchange();
  }
}
