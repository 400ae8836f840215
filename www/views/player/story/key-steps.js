// Chooses the key events that tell a run's story.
//
// The story is what the author did and what came of it: every command with its result, and every fault and repair.
// Spare steps go to the cluster's reactions, latest first. A run that is too long for that loses its oldest episodes.
//
// A figure's automatic steps come from here, and their numbers are published. To improve what Share proposes, change
// its tables instead of this file.

/** @import { KeyEvent, KeyEventKind, PastActionView } from "../../../engine/types" */

/**
 * A key event or a lesser one. `action` is the scenario line that was performed at its position, or empty, and `info`
 * says what kind of action that is. `isEnding` marks the event with which Share sums up a run.
 * Only Share sets the last four fields: events with different `subject`s don't repeat each other, one that
 * `isRequired` is told however long ago it happened, and a reaction is only told with the events whose IDs it `needs`.
 * An event from an episode that is left out may still be told if it `mattersUntil` a position within the story.
 * @typedef {Omit<KeyEvent, "id" | "kind" | "sentence"> & Partial<Pick<KeyEvent, "id" | "sentence">>
 *   & { kind: KeyEventKind | "detail" | "copied", action: string, info?: PastActionView["info"], isEnding?: boolean }
 *   & { subject?: string, isRequired?: boolean, needs?: StoryEvent["id"][], mattersUntil?: number }} StoryEvent
 */

/**
 * What a story may tell, and in which order of importance.
 * @typedef {object} StepTables
 * @property {(event: StoryEvent) => boolean} isFault true for an action that happens to the cluster, or undoes one
 * @property {(event: StoryEvent) => boolean} isRequest true for an action in which a client sends a command
 * @property {(event: StoryEvent) => boolean} isResult true for an outcome that must be told
 * @property {(event: StoryEvent) => boolean} [isWorthTelling] true for an entry's event that counts although the entry
 *   changes no data
 * @property {StoryEvent["kind"][][]} reactions the kinds of event that fill spare steps, in order of importance
 * @property {(event: StoryEvent) => boolean} [isFiller] true for a reaction that isn't worth making a story crowded
 * @property {(act: StoryEvent) => string[] | null} repairsOf the kinds of action that end a lasting one, or else null
 * @property {(act: StoryEvent) => boolean} [isBackdrop] true for a lasting fault that is told, with its repair, if any
 *   step shows it
 * @property {(last: StoryEvent, event: StoryEvent) => boolean} isSameStep true if an event shares the last one's step
 */

export const MAX_STEPS = 12;
/** This many actions always fit, with a step each for the action and its result. */
const ALWAYS_TOLD = MAX_STEPS / 2;

/** @param {StoryEvent} event */
export const keywordOf = ({ info }) => info?.kind ?? "";

/** @param {Pick<StoryEvent, "content">} event */
export const isWrite = ({ content = "noop" }) => !["noop", "register", "get", "sync"].includes(content);

/** @type {(one: StoryEvent, other: StoryEvent) => boolean} */
export const isSameOp = ({ op }, other) => !!op && op.client === other.op?.client && op.seq === other.op.seq;

/**
 * @param {KeyEvent[]} events
 * @param {PastActionView[]} actions
 * @returns {StoryEvent[]}
 */
export function withActions(events, actions) {
  const performed = new Map(actions.map(({ position, text, info }) => [position, { action: text, info }]));
  return events.map((event) => ({ ...event, action: "", ...performed.get(event.position) }));
}

export class StepChooser {
  /** @param {StepTables} tables */
  constructor(tables) {
    this.tables = tables;
  }

  /**
   * Returns what the author did. A timer that was fired to choose the first leader is part of the start-up.
   * @param {StoryEvent[]} events
   */
  authorActionsOf(events) {
    const { isFault, isRequest } = this.tables;
    const started = events.find(({ kind }) => kind === "elected")?.position ?? 0;
    return events.filter((event) =>
      event.kind === "action"
        ? isFault(event) || isRequest(event)
        : event.kind === "election" && keywordOf(event) === "fire" && event.position > started,
    );
  }

  /**
   * Returns the events that the story tells, oldest first.
   * @param {StoryEvent[]} events oldest first
   * @param {number} [from] the position before which the story has already been told
   */
  storyOf(events, from = 0) {
    const acts = this.authorActionsOf(events);
    const ends = acts.map((act) => (this.#resultOf(act, events) ?? this.#repairOf(act, acts)).position);
    const outcomes = this.#outcomesOf(events, acts);
    const run = { acts, ends, outcomes, harm: alwaysTold(events) };

    // Start as early as possible. A long run would rather lose an episode than its most important reactions.
    /** @param {number} tiers */
    const firstThatFits = (tiers) =>
      acts.find(
        ({ position }) =>
          position >= from && this.fits(this.#tiersFrom(position, run).slice(0, tiers).flat()),
      );
    const first = (acts.length > ALWAYS_TOLD && firstThatFits(2)) || firstThatFits(1);
    const afterLastAct = (acts.at(-1)?.position ?? 0) + 1;

    const [selected, ...reactions] = this.#tiersFrom(first?.position ?? afterLastAct, run);
    for (const event of reactions.flatMap((tier) => tier.toReversed())) {
      const needed = events.filter(({ id }) => event.needs?.includes(id));
      const added = [event, ...needed.filter((one) => !selected.includes(one))];
      const more = [...selected, ...added];
      const hasRoom = this.tables.isFiller?.(event)
        ? this.#grouped(more).length <= MAX_STEPS
        : this.fits(more);
      if (hasRoom) selected.push(...added);
    }

    const steps = this.inSteps(events.filter((event) => selected.includes(event)));
    return steps.slice(-MAX_STEPS).flat();
  }

  /** @param {StoryEvent[]} events */
  fits(events) {
    return this.inSteps(events).length <= MAX_STEPS;
  }

  /**
   * Groups events into steps. In a crowded story, a command also shares one with what came of it.
   * @param {StoryEvent[]} events
   */
  inSteps(events) {
    const steps = this.#grouped(events);
    return steps.length > MAX_STEPS ? this.#grouped(events, true) : steps;
  }

  /** @param {StoryEvent[]} events */
  #grouped(events, isCrowded = false) {
    /** @type {StoryEvent[][]} */
    const steps = [];
    for (const event of events.toSorted((a, b) => a.position - b.position)) {
      const step = steps.at(-1) ?? [];
      const last = step.at(-1);
      const joins =
        last &&
        (this.tables.isSameStep(last, event) ||
          (isCrowded && last.kind === "action" && isSameOp(last, event)));
      if (joins) step.push(event);
      else steps.push([event]);
    }
    return steps;
  }

  /**
   * Ranks a story's events. The first tier must be told, and each later tier is a row of the table of reactions.
   * @param {number} start the story leaves out the episodes that were over by this position
   * @param {{ acts: StoryEvent[], ends: number[], outcomes: StoryEvent[], harm: StoryEvent[] }} run `ends` has the
   *   position at which each act's episode is over
   */
  #tiersFrom(start, { acts, ends, outcomes, harm }) {
    const { isResult, isBackdrop, reactions } = this.tables;
    const kept = acts.filter((_, n) => ends[n] >= start);

    // The leader and the last write set the scene, even if they come from an episode that is left out.
    /** @type {(kind: KeyEventKind, end?: number) => StoryEvent | undefined} */
    const lastBefore = (kind, end = 0) =>
      outcomes.findLast((event) => event.kind === kind && event.position < end);
    const scene = [
      lastBefore("elected", kept[0]?.position),
      lastBefore("elected", start),
      lastBefore("committed", start),
    ];

    const recent = outcomes.filter(
      (event) => (event.mattersUntil ?? event.position) >= start || scene.includes(event),
    );
    const tiers = reactions.map((kinds) =>
      recent.filter((event) => kinds.some((kind) => kind === event.kind)),
    );
    const required = kept.concat(recent.filter(isResult), harm);

    const shown = required.concat(recent);
    const backdrops = acts.flatMap((act, n) => {
      if (!isBackdrop?.(act)) return [];

      const isShown = shown.some(({ position }) => position > act.position && position < ends[n]);
      const repair = acts.filter(({ position }) => position === ends[n]);
      return isShown ? [act, ...repair] : [];
    });
    return [[...new Set(required.concat(backdrops))], ...tiers];
  }

  /**
   * @param {StoryEvent} command
   * @param {StoryEvent[]} events
   */
  #resultOf(command, events) {
    return events.findLast((event) => this.tables.isResult(event) && isSameOp(command, event));
  }

  /**
   * Returns the action that ends a lasting fault. Any other action is its own end.
   * @param {StoryEvent} act
   * @param {StoryEvent[]} acts
   */
  #repairOf(act, acts) {
    const keywords = this.tables.repairsOf(act);
    if (!keywords) return act;

    const repairs = acts.filter(
      (other) => other.position > act.position && keywords.includes(keywordOf(other)),
    );
    /** @param {StoryEvent} repair */
    const applies = (repair) =>
      keywordOf(repair) === "partition" || repair.servers.every((server) => act.servers.includes(server));
    return repairs.find(applies) ?? { position: Infinity };
  }

  /**
   * Returns the results and reactions, without repeats. Between two actions or results, only the last event of each
   * kind is kept for each command or new leader. Failed elections are left out if another one in that period succeeds.
   * @param {StoryEvent[]} events
   * @param {StoryEvent[]} acts
   */
  #outcomesOf(events, acts) {
    const turns = events.filter(
      (event) => acts.includes(event) || this.tables.isResult(event) || event.kind === "recovered",
    );
    const stretches = new Map(
      events.map((event) => [event, turns.findLastIndex((turn) => turn.position < event.position)]),
    );
    const elections = events.filter(({ kind }) => kind === "elected");

    /** @type {Map<string, StoryEvent>} */
    const latest = new Map();
    for (const event of events) {
      const { kind, op, index, content, servers, position } = event;
      const stretch = stretches.get(event);
      const winners = elections.filter((other) => kind === "election" && stretches.get(other) === stretch);
      const wins = winners.some(
        (winner) => winner.position >= position && `${winner.servers}` === `${servers}`,
      );
      const isEmpty = content === "noop" || (kind === "committed" && !isWrite(event));
      const hasLost = winners.length > 0 && !wins && !event.subject;
      if ((isEmpty && !this.tables.isWorthTelling?.(event)) || acts.includes(event) || hasLost) continue;

      const subject = event.subject ?? (kind === "elected" || wins ? servers : [op?.client, op?.seq, index]);
      latest.set([stretch, kind, subject].join(), event);
    }
    return [...latest.values()].sort((a, b) => a.position - b.position);
  }
}

/**
 * Returns the required events, the first violation, and the first effect of each switched rule, which is an "action"
 * that nobody performed.
 * @param {StoryEvent[]} events
 */
function alwaysTold(events) {
  const effects = events.filter(({ kind, action, servers }) => kind === "action" && !action && servers[0]);
  const required = events.filter(({ isRequired }) => isRequired);
  return effects.concat(required, events.find(({ kind }) => kind === "violation") ?? []);
}
