// Proposes a story's title and captions. The captions are the engine's own sentences, so they're true of the
// run.

import { decidesOneValue } from "../../../engine/terms.js";
import { formatSeconds } from "../../../ui/format.js";
import { plainText } from "../../../views/player/commands.js";
import { isWrite } from "../../../views/player/story/key-steps.js";
import { leadershipsOf } from "../../../views/timeline/track-model.js";

/** @import { Headline, Info, KeyEvent, TimelineWindow } from "../../../engine/types" */

/** A headline describes the state of the cluster, so it doesn't say that one of these has just happened. */
const TOLD_BY_SENTENCE = ["action", "recovered"];
const SENTENCE_END = /(?<=[.?!])\s+/;
const MAX_SENTENCES = 2;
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

/** Writes one story's captions, so that none of them repeats another. */
export class Captions {
  /** @param {string[]} existing the captions that the story already has */
  constructor(existing = []) {
    this.written = [...existing];
    /** The titles of the headlines so far, including those that an event's sentence replaced. */
    this.titles = new Set();
  }

  /**
   * @param {KeyEvent | null} event null for a moment between key events
   * @param {Headline} headline the headline at that moment
   * @param {number} at the time of that moment
   */
  write(event, headline, at) {
    const { title } = headline;
    const details = plainText(headline.body);
    const sentence = event ? plainText(event.sentence) : title;

    const isNews = !this.titles.has(title) && !this.written.some((caption) => caption.startsWith(title));
    this.titles.add(title);

    const isCommit = event?.kind === "committed" && isWrite(event);
    const lead = event && TOLD_BY_SENTENCE.includes(event.kind) ? sentence : title;
    const choices = [isNews && !isCommit ? joined(lead, details) : sentence, joined(sentence, details)];
    const caption =
      choices.find((choice) => !this.written.includes(choice)) ??
      `${sentence} The time is ${formatSeconds(at)}.`;

    this.written.push(caption);
    return caption;
  }
}

/**
 * Follows a sentence with the first detail that says something else.
 * @param {string} lead
 * @param {string} details
 */
function joined(lead, details) {
  const sentences = new Set([...lead.split(SENTENCE_END), ...details.split(SENTENCE_END)].filter(Boolean));
  return [...sentences].slice(0, MAX_SENTENCES).join(" ");
}

/**
 * Returns a title that says what happens in a run, such as “Raft: a partition, two leaders and a discarded
 * write”.
 * @param {Info} info
 * @param {KeyEvent[]} events
 * @param {TimelineWindow} window the whole run
 */
export function titleOf(info, events, window) {
  const { protocol, servers } = info;
  const performed = window.actions.filter(({ refused }) => !refused);
  const faults = [...new Set(performed.flatMap(({ text }) => FAULTS[text.split(" ")[0]] ?? []))];
  const outcomes = outcomesOf(events, window, decidesOneValue(info));

  // The outcome matters more than a second fault.
  const room = MAX_TOPICS - Math.min(faults.length, 1);
  const topics = [...faults.slice(0, Math.max(1, MAX_TOPICS - outcomes.length)), ...outcomes.slice(0, room)];
  if (topics.length === 0) return `${protocol.name}: a cluster of ${servers}`;
  return `${protocol.name}: ${new Intl.ListFormat("en-GB").format(topics)}`;
}

/**
 * Returns what came of a run, the most remarkable first.
 * @param {KeyEvent[]} events
 * @param {TimelineWindow} window
 * @param {boolean} isSingleValue true if the protocol decides one value, and so has no leader
 */
function outcomesOf(events, window, isSingleValue) {
  /** @param {KeyEvent["kind"]} kind */
  const all = (kind) => events.filter((event) => event.kind === kind);
  const hasTwoLeaders = !isSingleValue && leadershipsOf(window, window.to).some(({ row }) => row > 0);
  const elections = isSingleValue ? 0 : all("elected").length;

  /** @type {[happened: boolean, topic: string][]} */
  const topics = [
    [all("violation").length > 0, "a violated invariant"],
    [isSingleValue && all("outbid").length > 0, "a race"],
    [hasTwoLeaders, "two leaders"],
    [all("truncated").some(isWrite), "a discarded write"],
    [all("split-vote").length > 0, "a split vote"],
    [elections > 1 && !hasTwoLeaders, "a new leader"],
    [elections === 1, "an election"],
    [all("committed").some(isWrite), isSingleValue ? "a chosen value" : "a committed write"],
  ];
  return topics.filter(([happened]) => happened).map(([, topic]) => topic);
}
