// Prepares a run's events so that its story tells each refusal and snapshot once, along with what led to it, and how
// the author's own elections ended. A value that is adopted or replaced comes with its proposal and acceptance.

import { isSameOp, keywordOf } from "../../../views/player/story/key-steps.js";
import { isFault } from "./step-tables.js";

/** @import { StoryEvent } from "../../../views/player/story/key-steps.js" */

/** @param {StoryEvent[]} events oldest first */
export function withTurningPoints(events) {
  const news = withoutRepeats(events);
  const refusals = news.filter(({ refused }) => refused);
  const refusedElections = refusals.map((refusal) => electionOf(refusal, news));

  return withReleases(news).map((event) => {
    const isRefusal = refusals.includes(event) || refusedElections.includes(event);
    const about = isRefusal ? event : firedElectionOf(event, news);
    const needs = originOf(event, news).map(({ id }) => id);
    return { ...event, needs, subject: about && String(about.position) };
  });
}

/**
 * Returns the events that say where an adopted or replaced value came from: its first proposal, and the last
 * acceptance in that ballot. Only single-decree Paxos reports acceptances.
 * @param {StoryEvent} event
 * @param {StoryEvent[]} events
 */
function originOf(event, events) {
  if (event.kind !== "recovered" && event.kind !== "truncated") return [];

  const earlier = events.filter(({ position }) => position < event.position);
  const acceptances = earlier.filter((other) => other.kind === "stored" && isSameOp(other, event));
  if (acceptances.length === 0) return [];

  const [{ term }] = acceptances;
  const proposal = earlier.filter((other) => other.kind === "elected" && other.term === term);
  return proposal.concat(acceptances.filter((other) => other.term === term).slice(-1));
}

/**
 * Returns the election that led to a split vote, if the author started it.
 * @param {StoryEvent} split
 * @param {StoryEvent[]} events
 */
function firedElectionOf({ kind, position }, events) {
  if (kind !== "split-vote") return undefined;
  const election = events.findLast((event) => event.kind === "election" && event.position <= position);
  return election && keywordOf(election) === "fire" ? election : undefined;
}

/**
 * Between two actions or new leaders, keeps a candidate's first refusal, each acceptor's first refusal of a proposer,
 * and a server's last snapshot. The others would fill the story with the same sentence.
 * @param {StoryEvent[]} events
 */
function withoutRepeats(events) {
  /** @type {Map<string, StoryEvent>} */
  const kept = new Map();
  let period = 0;

  for (const [n, event] of events.entries()) {
    const { kind, servers, refused, hasSnapshot } = event;
    if (kind === "action" || kind === "elected") period += 1;

    const key = [period, refused, kind === "denied" ? "" : servers].join();
    if (hasSnapshot || (refused && !kept.has(key))) kept.set(key, event);
    else if (!refused) kept.set(String(n), event);
  }

  const news = new Set(kept.values());
  return events.filter((event) => news.has(event));
}

/**
 * Returns the latest election that a refused candidate had started.
 * @param {StoryEvent} refusal
 * @param {StoryEvent[]} events
 */
function electionOf({ kind, refused, position }, events) {
  if (kind !== "denied") return undefined;
  return events.findLast(
    (event) => event.kind === "election" && event.servers[0] === refused && event.position < position,
  );
}

/**
 * Makes releasing everything a repair if it ends a fault, or a server would seem to catch up while its messages are held.
 * @param {StoryEvent[]} events
 * @returns {StoryEvent[]}
 */
function withReleases(events) {
  let isHeld = false;
  return events.map((event) => {
    const { kind, info } = event;
    if (isFault(event) && info?.lastsUntil?.includes("release")) isHeld = true;
    if (!isHeld || !info || kind !== "action" || keywordOf(event) !== "release") return event;

    isHeld = false;
    return { ...event, info: { ...info, effect: "maintenance" } };
  });
}
