// The captions and buttons of the search for a counterexample, and of the challenge to find one by hand.

import { counted, grouped } from "../../../ui/format.js";
import { ALONE } from "../../../views/player/story/content.js";

/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { Progress } from "../../search/parallel-search.js" */
/** @import { View } from "./mode.js" */

const BACK = { kind: "cancel", words: "Back" };
const LEAVE = { kind: "cancel", words: "Leave the challenge" };
const COMPUTER = { kind: "watch", words: "Watch the computer’s run" };
const MINE = { kind: "mine", words: "Watch the manual run" };

/**
 * Returns the content for a search that is running or has finished.
 * @param {View} view
 * @returns {Partial<Content>}
 */
export function searchWords({ rules, progress }) {
  const heading = `Rule off: ${rules.map(({ words }) => words).join(" ")}`;
  const here = { ...ALONE, heading, links: [BACK], badge: null };

  if (progress?.stand === "failed")
    return {
      ...here,
      headline: "The search stopped.",
      text: progress.error,
      offer: { ...BACK, lit: true },
      links: [],
    };

  if (progress?.stand === "nothing")
    return {
      ...here,
      headline: "No run broke a guarantee.",
      text: `That isn't a proof, because other runs still might. ${progress.tried.map((what) => `${what}.`).join(" ")}`,
      offer: { kind: "more", words: "Keep searching", lit: true },
    };

  const offer = { ...BACK, words: "Cancel", lit: false };
  return {
    ...here,
    headline: "What breaks?",
    detail: progress ? describeProgress(progress) : "",
    offer,
    links: [],
  };
}

/**
 * Describes the search's progress.
 * @param {Progress} progress
 */
function describeProgress({ stand, runs, of, events, ms, inPage }) {
  if (stand !== "searching") return "Found a failure. Looking for the shortest run that triggers it…";
  const rate = Math.round((events / Math.max(ms, 1)) * 1000);
  const where = inPage ? " Web workers aren't available here, so the search will be slower." : "";
  return `${grouped(runs)} of ${grouped(of)} runs tried · ${grouped(rate)} events per second.${where}`;
}

/**
 * Returns the content for the challenge, which compares the user's attempt with the search's.
 * @param {View} view
 * @param {Content} content
 * @returns {Partial<Content>}
 */
export function ownWords({ mine, found, isFromLink }, { text, headline, offer, links }) {
  const computerMoves = found ? found.after : null;
  if (!mine) {
    const rival =
      computerMoves === null ? "The computer is searching too." : "The computer has already found a way.";
    return {
      heading: "Break it yourself",
      text,
      headline,
      detail: rival,
      links: [...(found ? [COMPUTER] : []), ...(offer.kind === "return" ? [] : [LEAVE])],
    };
  }

  const both = { kind: "both", words: "Share both runs" };
  const rivalScore = computerMoves === null ? "" : `, and the computer took ${computerMoves}`;
  const score = `You did it in ${counted(mine.moves, "move")}${rivalScore}.`;
  if (!isFromLink)
    return {
      heading: "Break it yourself",
      tone: "failure",
      text: score,
      headline: mine.impact,
      detail: "",
      offer: { ...(found ? COMPUTER : LEAVE), lit: true },
      links: found ? [both, LEAVE] : links,
    };

  return {
    ...ALONE,
    heading: "Human versus computer",
    headline: "Two runs break a guarantee.",
    text: `The manual run takes ${counted(mine.moves, "move")}, and the computer’s takes ${computerMoves}.`,
    offer: { ...MINE, lit: true },
    links: [COMPUTER, BACK],
  };
}

/**
 * Returns the content shown while one of the runs is playing.
 * @param {View} view
 * @param {Content} content
 * @returns {Partial<Content>}
 */
export function foundWords({ shows, mine }, { offer, links }) {
  const other = mine ? [shows === "mine" ? COMPUTER : MINE] : [];
  return {
    heading: shows === "mine" ? "The manual run" : "The computer’s run",
    links: [...other, ...links.filter(({ kind }) => kind === "late")],
    offer: offer.kind === "return" ? { ...BACK, words: offer.words, lit: offer.lit } : offer,
  };
}
