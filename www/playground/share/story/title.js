// Proposes a story's title, which names the run's faults and what came of them.

import { decidesOneValue } from "../../../engine/terms.js";
import { isSameOp, isWrite } from "../../../views/player/story/key-steps.js";
import { leadershipsOf } from "../../../views/timeline/track-model.js";
import { isFault, shareChooser } from "./step-tables.js";

/** @import { Frame, Info, TimelineWindow } from "../../../engine/types" */
/** @import { StoryEvent } from "../../../views/player/story/key-steps.js" */
/** @typedef {{ info: Info, window: TimelineWindow, frame: Frame }} Run a whole run, with its last frame */

const MAX_TOPICS = 3;

/**
 * Returns a title such as “Raft: a partition, two leaders and a discarded write”.
 * @param {StoryEvent[]} events the events that the story tells, oldest first
 * @param {Run} run
 */
export function titleOf(events, run) {
  const { protocol, servers } = run.info;
  const faults = [...new Set(events.filter(isFault).flatMap((fault) => fault.info?.topic || []))];
  const outcomes = outcomesOf(events, run);

  // The outcome matters more than a second fault.
  const room = MAX_TOPICS - Math.min(faults.length, 1);
  const topics = [...faults.slice(0, Math.max(1, MAX_TOPICS - outcomes.length)), ...outcomes.slice(0, room)];

  const subject = new Intl.ListFormat("en-GB").format(topics);
  return `${protocol.name}: ${subject || `a cluster of ${servers}`}`;
}

/**
 * Returns what came of a run, the most remarkable first.
 * @param {StoryEvent[]} events
 * @param {Run} run
 */
function outcomesOf(events, { info, window, frame }) {
  const isSingleValue = decidesOneValue(info); // such a protocol has no leader
  /** @param {StoryEvent["kind"]} kind */
  const all = (kind) => events.filter((event) => event.kind === kind);
  const elections = isSingleValue ? [] : all("elected");
  const overlaps = leadershipsOf(window, window.to).filter(({ row }) => row > 0);
  const secondLeader = elections.slice(1).find(({ at }) => overlaps.some(({ from }) => from === at));
  const successor = elections.findLast(
    ({ servers }, n) => n > 0 && servers[0] !== elections[n - 1].servers[0],
  );

  // The first election only sets the scene for whatever the author did afterwards.
  const actedAt = shareChooser.authorActionsOf(events).at(0)?.position ?? 0;
  const election = elections.findLast(({ position }, n) => n > 0 || position > actedAt);

  /** @param {StoryEvent} event */
  const outcomeOf = ({ op }) =>
    frame.clients.find(({ name }) => name === op?.client)?.ops.find(({ seq }) => seq === op?.seq)?.outcome;
  const reads = all("answered").filter(({ content }) => content === "get");
  const staleRead = reads.find(({ isStale }) => isStale);
  const unansweredRead = reads.find((read) => outcomeOf(read) === "unknown");

  // A write that is committed or discarded in the end is named for that.
  const fates = [...all("committed"), ...all("truncated")];
  const open = events.filter((event) => isWrite(event) && !fates.some((fate) => isSameOp(fate, event)));
  const blocked = open.find(({ kind, op }) => kind === "cannot-commit" && op);
  const unansweredWrite = open.find((write) => outcomeOf(write) === "unknown");

  /** @type {[event: StoryEvent | undefined, name: string][]} */
  const topics = [
    [all("violation")[0], "a violated invariant"],
    [staleRead, "a stale read"],
    [all("stalled").find(({ isEnding }) => isEnding), "no progress"],
    [isSingleValue ? all("outbid")[0] : undefined, "a race"],
    [secondLeader, "two leaders"],
    [all("truncated").findLast(isWrite), "a discarded write"],
    [
      blocked ?? unansweredWrite,
      blocked ? "a write that couldn't commit" : "a write with an unknown outcome",
    ],
    [unansweredRead, "a read that got no answer"],
    [all("split-vote").at(-1), "a split vote"],
    [secondLeader ? undefined : (successor ?? election), successor ? "a new leader" : "an election"],
    [all("committed").find(({ op }) => op), isSingleValue ? "a chosen value" : "a committed write"],
    [unansweredRead || staleRead ? undefined : reads.find((read) => outcomeOf(read) === "ok"), "a read"],
  ];
  return topics.flatMap(([event, name]) => (event ? name : []));
}
