// Chooses the few key events that tell what happened in a run.

/** @import { KeyEvent, KeyEventKind, PastActionView } from "../../../engine/types" */

export const MIN_STEPS = 4;
export const MAX_STEPS = 8;

/**
 * The kinds of event in order of importance. The first group is the story itself, and the second explains it.
 * Faults, repairs and committed writes belong to the first group too.
 * @type {KeyEventKind[][]}
 */
const TIERS = [
  ["violation", "truncated", "cannot-commit", "elected", "recovered"],
  ["election", "split-vote", "stepped-down", "outbid", "stalled"],
];
/** The position just after the cluster has booted, at which the feed lists the run's rules and options. */
const START = 1;
/** Matches the scenario lines that are the run's input, rather than something that happens to the cluster. */
const ROUTINE_ACTION = /^(submit|retry|deliver|fire|sync|hold|release|switch)\b/;

/**
 * Returns the events that deserve a step, oldest first: between four and eight, if the run has that many.
 * A setting or the commit of a no-op never does, and simultaneous faults share the step of the last one.
 * @param {KeyEvent[]} events oldest first
 * @param {Pick<PastActionView, "position" | "text">[]} actions
 * @param {number[]} [named] the positions of the events that must be steps, because the story's title names them
 */
export function keySteps(events, actions, named = []) {
  const faults = new Set(actions.filter(isFault).map(({ position }) => position));
  const times = new Map(events.map(({ position, at }) => [position, at]));

  /** @param {KeyEvent} event */
  const isWorthAStep = (event) => {
    if (event.kind === "committed") return isWrite(event);
    if (event.kind !== "action") return true;

    const isSetting = event.position <= START && event.servers.length === 0;
    const sharesNextStep =
      faults.has(event.position) &&
      faults.has(event.position + 1) &&
      times.get(event.position + 1) === event.at;
    return !isSetting && !sharesNextStep;
  };
  /** @param {KeyEvent} event */
  const tierOf = (event) => {
    if (event.kind === "action") return faults.has(event.position) ? 0 : TIERS.length;
    if (event.kind === "committed") return 0;
    const tier = TIERS.findIndex((kinds) => kinds.includes(event.kind));
    return tier < 0 ? TIERS.length : tier;
  };

  const moments = onePerPosition(fromBeforeFirstAction(events.filter(isWorthAStep)), tierOf);
  const ends = [moments[0], lastOf(moments, tierOf)].filter((event) => event !== undefined);
  const between = moments.filter(
    ({ position }) => position > ends[0].position && position < ends[1].position,
  );

  /** @param {number} tier */
  const inTier = (tier) =>
    withoutRepeats(
      between.filter((event) => tierOf(event) === tier),
      ends[1],
    );

  const violation = between.find(({ kind }) => kind === "violation");
  const chosen = new Set([
    ...ends,
    ...between.filter((event) => event === violation || named.includes(event.position)),
  ]);
  const others = inTier(0).filter((event) => !chosen.has(event));
  for (const event of spread(others, MAX_STEPS - chosen.size)) chosen.add(event);
  if (chosen.size + inTier(1).length <= MAX_STEPS) for (const event of inTier(1)) chosen.add(event);
  for (const event of [...inTier(1), ...moments]) if (chosen.size < MIN_STEPS) chosen.add(event);

  return moments.filter((event) => chosen.has(event));
}

/**
 * True if an action happens to the cluster, such as a crash or a repair, and isn't just its input.
 * @param {Pick<PastActionView, "text">} action
 */
export function isFault({ text }) {
  return !ROUTINE_ACTION.test(text);
}

/**
 * True if a commit is of a client's command, and not just of a new leader's no-op.
 * @param {KeyEvent} commit
 */
export function isWrite({ sentence }) {
  return sentence.some(({ kind, text }) => kind === "entry" && text !== "no-op");
}

/**
 * Drops the cluster's start-up, except for the event that shows the state in which the first action found it.
 * @param {KeyEvent[]} events
 */
function fromBeforeFirstAction(events) {
  const firstAction = events.findIndex(({ kind }) => kind === "action");
  return events.slice(Math.max(0, firstAction - 1));
}

/**
 * Keeps the most important of the events that happen together.
 * @param {KeyEvent[]} events
 * @param {(event: KeyEvent) => number} tierOf
 */
function onePerPosition(events, tierOf) {
  /** @type {Map<number, KeyEvent>} */
  const best = new Map();
  for (const event of events) {
    const rival = best.get(event.position);
    if (!rival || tierOf(event) < tierOf(rival)) best.set(event.position, event);
  }

  return [...best.values()];
}

/**
 * Returns the event that the story ends on. A client's answer adds nothing after the commit that it reports.
 * @param {KeyEvent[]} events
 * @param {(event: KeyEvent) => number} tierOf
 */
function lastOf(events, tierOf) {
  const [beforeLast, last] = [events.at(-2), events.at(-1)];
  const isEcho = last?.kind === "answered" && beforeLast?.kind === "committed" && tierOf(beforeLast) === 0;
  return isEcho ? beforeLast : last;
}

/**
 * Keeps the last of several events of one kind in a row, such as each server's truncation. Every fault counts.
 * @param {KeyEvent[]} events
 * @param {KeyEvent} [end] the step that follows them
 */
function withoutRepeats(events, end) {
  return events.filter(({ kind }, n) => kind === "action" || kind !== (events[n + 1] ?? end)?.kind);
}

/**
 * Returns at most `count` events, at even distances.
 * @param {KeyEvent[]} events
 * @param {number} count
 */
function spread(events, count) {
  if (events.length <= count) return events;
  return Array.from({ length: count }, (_, n) => events[Math.floor(((n + 0.5) * events.length) / count)]);
}
