// Proposes a story's title, which names the run's faults and what came of them.

import { decidesOneValue } from "../../../engine/terms.js";
import { isWrite } from "../../../views/player/story/key-steps.js";
import { leadershipsOf } from "../../../views/timeline/track-model.js";

/** @import { Info, KeyEvent, TimelineWindow } from "../../../engine/types" */

/** @typedef {{ name: string, position: number }} Topic something that a title names, and when it happened */

const MAX_TOPICS = 3;

/**
 * The faults that a title mentions, by the keyword of their scenario line.
 * @type {Record<string, string>}
 */
const FAULTS = {
  partition: "a partition",
  cut: "a cut link",
  crash: "a crash",
  pause: "a paused server",
  wipe: "a wiped disk",
  damage: "a corrupted entry",
  drop: "a lost message",
  add: "a new server",
  remove: "a removed server",
};

/**
 * Returns a title such as “Raft: a partition, two leaders and a discarded write”, and the positions of the events
 * that it names.
 * @param {Info} info
 * @param {KeyEvent[]} events oldest first
 * @param {TimelineWindow} window the whole run
 */
export function titleOf(info, events, window) {
  const { protocol, servers } = info;
  const faults = faultsOf(window);
  const outcomes = outcomesOf(events, window, decidesOneValue(info));

  // The outcome matters more than a second fault.
  const room = MAX_TOPICS - Math.min(faults.length, 1);
  const topics = [...faults.slice(0, Math.max(1, MAX_TOPICS - outcomes.length)), ...outcomes.slice(0, room)];

  const subject = new Intl.ListFormat("en-GB").format(topics.map(({ name }) => name));
  return {
    title: `${protocol.name}: ${subject || `a cluster of ${servers}`}`,
    named: topics.map(({ position }) => position),
  };
}

/**
 * Returns the first fault of each kind.
 * @param {TimelineWindow} window
 * @returns {Topic[]}
 */
function faultsOf({ actions }) {
  /** @type {Map<string, Topic>} */
  const topics = new Map();
  for (const { text, at, refused } of actions) {
    const name = FAULTS[text.split(" ")[0]];
    if (!name || refused || topics.has(name)) continue;

    // Simultaneous faults share the step of the last one.
    const last = actions.findLast((other) => other.at === at && other.text.split(" ")[0] in FAULTS);
    topics.set(name, { name, position: last?.position ?? 0 });
  }
  return [...topics.values()];
}

/**
 * Returns what came of a run, the most remarkable first.
 * @param {KeyEvent[]} events
 * @param {TimelineWindow} window
 * @param {boolean} isSingleValue true if the protocol decides one value, and so has no leader
 * @returns {Topic[]}
 */
function outcomesOf(events, window, isSingleValue) {
  /** @param {KeyEvent["kind"]} kind */
  const all = (kind) => events.filter((event) => event.kind === kind);
  const elections = isSingleValue ? [] : all("elected");
  const overlap = leadershipsOf(window, window.to).find(({ row }) => row > 0);
  const secondLeader = overlap && elections.find(({ at }) => at >= overlap.from);
  const successor = elections.findLast(
    ({ servers }, n) => n > 0 && servers[0] !== elections[n - 1].servers[0],
  );

  // The first election only sets the scene for whatever the author did afterwards.
  const actedAt = window.actions.at(-1)?.position ?? 0;
  const election = elections.findLast(({ position }, n) => n > 0 || position > actedAt);

  /** @type {[event: KeyEvent | undefined, name: string][]} */
  const topics = [
    [all("violation")[0], "a violated invariant"],
    [isSingleValue ? all("outbid")[0] : undefined, "a race"],
    [secondLeader, "two leaders"],
    [all("truncated").findLast(isWrite), "a discarded write"],
    [all("split-vote").at(-1), "a split vote"],
    [secondLeader ? undefined : (successor ?? election), successor ? "a new leader" : "an election"],
    [all("committed").findLast(isWrite), isSingleValue ? "a chosen value" : "a committed write"],
  ];
  return topics.flatMap(([event, name]) => (event ? { name, position: event.position } : []));
}
