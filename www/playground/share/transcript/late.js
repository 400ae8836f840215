// Works out whether a message arrived late. This matters because most consensus bug reports
// involve a message that was overtaken.

/** @import { LinkView } from "../../../engine/types" */
/** @import { Message } from "./record.js" */

/**
 * Returns a note on when a late message was sent, or an empty string if it wasn't late.
 * @param {Message} message
 * @param {{ end: number, took: number, since: string }} journey when it arrived (or the current position, if
 *   it's in flight), and how long it took, in microseconds and as text
 * @param {Message[]} all
 * @param {LinkView[]} links
 */
export function latenessNote(message, { end, took, since }, all, links) {
  return isSlow(message, took, links) || isOvertaken(message, end, all) ? `sent ${since} earlier` : "";
}

/**
 * Returns true if a message took longer than its link's maximum latency plus jitter.
 * @param {Message} message
 * @param {number} took
 * @param {LinkView[]} links
 */
function isSlow({ from, to }, took, links) {
  const own =
    links.find(({ ends: [a, b] }) => a === from && b === to) ?? links.find(({ ends }) => !ends.length);
  return own !== undefined && took > own.network.most + own.network.jitter;
}

/**
 * Returns true if a later message arrived first, either from the same sender or from anyone in a newer term.
 * A message also counts as overtaken if its receiver had already moved to a newer term.
 * @param {Message} message
 * @param {number} end
 * @param {Message[]} all
 */
function isOvertaken({ sentIn, from, to, term }, end, all) {
  return all.some((other) => {
    if (other.sentIn <= sentIn || other.sentIn >= end) return false;
    if (other.from === to) return isNewer(other.term, term);
    const isThere = other.to === to && !other.lost && other.endedIn !== null && other.endedIn < end;
    return isThere && (other.from === from || isNewer(other.term, term));
  });
}

/**
 * @param {string} one such as `term 2`, or an empty string
 * @param {string} other
 */
function isNewer(one, other) {
  const [[name, count], [word, before]] = [one.split(" "), other.split(" ")];
  return name === word && Number(count) > Number(before);
}
