// Proposes a story's captions. They are made from the engine's own sentences, so they're true of the run.

import { formatSeconds, sentencesOf } from "../../../ui/format.js";
import { plainText } from "../../../views/player/commands.js";

/** @import { Headline, KeyEvent, PastActionView } from "../../../engine/types" */
/** @import { Detail } from "./details.js" */

/** A headline describes the state of the cluster, so it doesn't say that one of these has just happened. */
const TOLD_BY_SENTENCE = ["action", "recovered"];
/** The headline at one of these is about something else, or says less than their own sentence. */
const TOLD_ALONE = ["committed", "detail"];
const MAX_SENTENCES = 2;

/**
 * Words several simultaneous faults of one kind, by the keyword of their scenario lines.
 * @type {Record<string, (servers: string, count: number) => string>}
 */
const TOGETHER = {
  cut: (_, count) => `${count} links were cut.`,
  restore: (_, count) => `${count} links were restored.`,
  crash: (servers) => `${servers} crashed.`,
  restart: (servers) => `${servers} restarted.`,
};

/** Writes one story's captions, so that none of them repeats another. */
export class Captions {
  /**
   * @param {string[]} existing the captions that the story already has
   * @param {KeyEvent[]} events all of the run's key events
   */
  constructor(existing, events) {
    this.written = [...existing];
    /** The titles of the headlines so far, including those that an event's sentence replaced. */
    this.titles = new Set();
    /** A headline repeats recent events, which would read as if they had happened after its title. */
    this.history = new Set(events.map(({ sentence }) => plainText(sentence)));
  }

  /**
   * @param {Pick<KeyEvent | Detail, "kind" | "sentence"> | null} event null for a moment between events
   * @param {Headline} headline the headline at that moment
   * @param {number} at the time of that moment
   */
  write(event, { kind, title, body }, at) {
    const sentence = event ? plainText(event.sentence) : title;
    const isAlone = event !== null && TOLD_ALONE.includes(event.kind);
    const isNews = !this.titles.has(title) && !this.written.some((caption) => caption.includes(title));
    if (!isAlone) this.titles.add(title);

    // A headline's details may refer to its title, so they never follow another sentence.
    const details = sentencesOf(plainText(body)).filter((detail) => !this.history.has(detail));
    const state = kind === "request" ? [] : [title]; // that title would only repeat the submission
    const full = event && TOLD_BY_SENTENCE.includes(event.kind) ? [sentence, ...state] : [title, ...details];
    const choices = isNews && !isAlone ? [full, [sentence]] : [[sentence], [sentence, title]];

    // Simultaneous faults may need a sentence each.
    const length = Math.max(MAX_SENTENCES, event?.kind === "action" ? sentencesOf(sentence).length : 0);
    /** @param {string[]} parts */
    const joined = (parts) => [...new Set(parts.flatMap(sentencesOf))].slice(0, length).join(" ");
    const caption =
      choices.map(joined).find((choice) => !this.written.includes(choice)) ??
      `${sentence} The time is ${formatSeconds(at)}.`;

    this.written.push(caption);
    return caption;
  }
}

/**
 * Returns one description of several actions that happened at the same time.
 * @param {KeyEvent[]} events
 * @param {PastActionView[]} actions
 * @returns {KeyEvent}
 */
export function merged(events, actions) {
  /** @type {Map<string, KeyEvent[]>} */
  const kinds = new Map();
  for (const event of events) {
    const keyword = actions.find(({ position }) => position === event.position)?.text.split(" ")[0] ?? "";
    kinds.set(keyword, [...(kinds.get(keyword) ?? []), event]);
  }

  /** @param {KeyEvent[]} some */
  const serversOf = (some) => [...new Set(some.flatMap(({ servers }) => servers))];
  const sentences = Array.from(kinds, ([keyword, alike]) =>
    alike.length > 1 && keyword in TOGETHER
      ? TOGETHER[keyword](new Intl.ListFormat("en-GB").format(serversOf(alike)), alike.length)
      : alike.map(({ sentence }) => plainText(sentence)).join(" "),
  );
  const sentence = [{ kind: /** @type {const} */ ("plain"), text: sentences.join(" ") }];
  return { ...events[events.length - 1], servers: serversOf(events), sentence };
}
