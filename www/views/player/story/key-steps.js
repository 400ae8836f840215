// Chooses the key events that tell a run's story.
//
// The story is what the author did and what came of it: every command with its result, and every fault and repair.
// Spare steps go to the cluster's reactions, latest first. A run that is too long for that loses its oldest episodes.

/** @import { KeyEvent, KeyEventKind, PastActionView } from "../../../engine/types" */

/**
 * A key event or a lesser one. `action` is the scenario line that was performed at its position, or empty.
 * @typedef {Omit<KeyEvent, "id" | "kind" | "sentence"> & { kind: KeyEventKind | "detail", action: string }} StoryEvent
 */

export const MAX_STEPS = 12;
/** This many actions always fit, with a step each for the action and its result. */
const ALWAYS_TOLD = MAX_STEPS / 2;

/** The kinds of reaction, in order of importance. */
const REACTIONS = [
  ["elected", "recovered", "truncated", "stalled"],
  ["stepped-down", "cannot-commit", "caught-up"],
  ["cannot-win", "retried"],
  ["election", "split-vote", "outbid"],
];
/**
 * The keywords of the lasting faults, and of the actions that end them.
 * @type {Record<string, string[]>}
 */
const REPAIRS = {
  crash: ["restart"],
  wipe: ["restart"],
  pause: ["resume", "crash"],
  partition: ["heal", "partition"],
  cut: ["heal", "partition", "mend"],
  hold: ["release"],
};
/** Matches the scenario lines that drive a run, rather than something that happens to the cluster. */
const INPUT = /^(submit|retry|auto-retry|deliver|fire|sync|switch)\b|^(hold|release) (timers|messages \*)$/;

/** @param {StoryEvent} event */
export const keywordOf = ({ action }) => action.split(" ")[0];

/** @param {StoryEvent} event */
export const isFault = ({ kind, action }) => kind === "action" && action !== "" && !INPUT.test(action);

/** @param {StoryEvent} event */
export const isWrite = ({ content = "noop" }) => !["noop", "register", "get", "sync"].includes(content);

/** @type {(one: StoryEvent, other: StoryEvent) => boolean} */
const isSameOp = ({ op }, other) => !!op && op.client === other.op?.client && op.seq === other.op.seq;

/** @param {StoryEvent} event */
const isResult = (event) => event.kind === "answered" || (event.kind === "committed" && isWrite(event));

/**
 * @param {KeyEvent[]} events
 * @param {PastActionView[]} actions
 * @returns {StoryEvent[]}
 */
export function withActions(events, actions) {
  const lines = new Map(actions.map(({ position, text }) => [position, text]));
  return events.map((event) => ({ ...event, action: lines.get(event.position) ?? "" }));
}

/**
 * Returns what the author did. A timer that was fired to choose the first leader is part of the start-up.
 * @param {StoryEvent[]} events
 */
export function authorActionsOf(events) {
  const started = events.find(({ kind }) => kind === "elected")?.position ?? 0;
  return events.filter((event) =>
    event.kind === "action"
      ? isFault(event) || ["submit", "retry"].includes(keywordOf(event))
      : event.kind === "election" && keywordOf(event) === "fire" && event.position > started,
  );
}

/**
 * Returns the events that the story tells, oldest first.
 * @param {StoryEvent[]} events oldest first
 * @param {number} [from] the position before which the story has already been told
 */
export function storyOf(events, from = 0) {
  const acts = authorActionsOf(events);
  const ends = acts.map((act) => (resultOf(act, events) ?? repairOf(act, acts)).position);
  const run = { acts, ends, outcomes: outcomesOf(events, acts), harm: ruleEffectsAndViolation(events) };

  // Start as early as possible. A long run would rather lose an episode than its most important reactions.
  /** @param {number} tiers */
  const firstThatFits = (tiers) =>
    acts.find(({ position }) => position >= from && fits(tiersFrom(position, run).slice(0, tiers).flat()));
  const first = (acts.length > ALWAYS_TOLD && firstThatFits(2)) || firstThatFits(1);
  const afterLastAct = (acts.at(-1)?.position ?? 0) + 1;

  const [selected, ...reactions] = tiersFrom(first?.position ?? afterLastAct, run);
  for (const event of reactions.flatMap((tier) => tier.toReversed()))
    if (fits([...selected, event])) selected.push(event);

  const steps = inSteps(events.filter((event) => selected.includes(event)));
  return steps.slice(-MAX_STEPS).flat();
}

/**
 * Ranks a story's events. The first tier must be told, and each later tier is a row of `REACTIONS`.
 * @param {number} start the story leaves out the episodes that were over by this position
 * @param {{ acts: StoryEvent[], ends: number[], outcomes: StoryEvent[], harm: StoryEvent[] }} run `ends` has the
 *   position at which each act's episode is over
 */
function tiersFrom(start, { acts, ends, outcomes, harm }) {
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

  const recent = outcomes.filter((event) => event.position >= start || scene.includes(event));
  const reactions = REACTIONS.map((kinds) => recent.filter(({ kind }) => kinds.includes(kind)));
  return [kept.concat(recent.filter(isResult), harm), ...reactions];
}

/**
 * Returns the first effect of each switched rule, which is an "action" that nobody performed, and the first violation.
 * @param {StoryEvent[]} events
 */
function ruleEffectsAndViolation(events) {
  const effects = events.filter(({ kind, action, servers }) => kind === "action" && !action && servers[0]);
  return effects.concat(events.find(({ kind }) => kind === "violation") ?? []);
}

/** @type {(command: StoryEvent, events: StoryEvent[]) => StoryEvent | undefined} */
const resultOf = (command, events) => events.findLast((event) => isResult(event) && isSameOp(command, event));

/**
 * Returns the action that ends a lasting fault. Any other action is its own end.
 * @param {StoryEvent} act
 * @param {StoryEvent[]} acts
 */
function repairOf(act, acts) {
  const keywords = REPAIRS[keywordOf(act)];
  if (!keywords || act.action.includes(" for ")) return act;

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
function outcomesOf(events, acts) {
  const turns = events.filter(
    (event) => acts.includes(event) || isResult(event) || event.kind === "recovered",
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
    if (isEmpty || acts.includes(event) || (winners.length > 0 && !wins)) continue;

    const subject = kind === "elected" || wins ? servers : [op?.client, op?.seq, index];
    latest.set([stretch, kind, subject].join(), event);
  }
  return [...latest.values()].sort((a, b) => a.position - b.position);
}

/** @param {StoryEvent[]} events */
export const fits = (events) => inSteps(events).length <= MAX_STEPS;

/**
 * Groups events into steps. Those at one position share a step, and so do simultaneous faults of one kind. In a
 * crowded story, a command also shares one with what came of it.
 * @param {StoryEvent[]} events
 * @returns {StoryEvent[][]}
 */
export function inSteps(events, isCrowded = false) {
  /** @type {StoryEvent[][]} */
  const steps = [];
  for (const event of events.toSorted((a, b) => a.position - b.position)) {
    const step = steps.at(-1) ?? [];
    const last = step.at(-1);
    const joins =
      last &&
      (last.position === event.position ||
        (isFault(event) && last.at === event.at && keywordOf(last) === keywordOf(event)) ||
        (isCrowded && last.kind === "action" && isSameOp(last, event)));
    if (joins) step.push(event);
    else steps.push([event]);
  }
  return steps.length > MAX_STEPS && !isCrowded ? inSteps(events, true) : steps;
}
