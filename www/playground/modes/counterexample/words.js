// The captions and buttons of the “What breaks?” mode, for the search and for the runs it finds.

import { counted, grouped } from "../../../ui/format.js";
import { ALONE } from "../../../views/player/story/content.js";

/** @import { Player } from "../../../views/player/player.js" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { Progress } from "../../search/parallel-search.js" */
/** @import { View } from "./mode.js" */

const BACK = { kind: "cancel", words: "Back" };
const COMPUTER = { kind: "watch", words: "Watch the computer’s run" };
const MINE = { kind: "mine", words: "Watch the manual run" };

/**
 * Returns the content for a search that is running or has finished.
 * @param {View} view
 * @returns {Partial<Content>}
 */
export function searchWords({ rules, progress, beats, rarity = "" }) {
  const heading = `Rule off: ${rules.map(({ words }) => words).join(" ")}`;
  const here = { ...ALONE, heading, links: [BACK] };
  const impact = beats?.impact;

  if (impact)
    return {
      ...here,
      tone: "failure",
      headline: impact.harm,
      text: impact.clients,
      detail: rarity,
      offer: { kind: "watch", words: "Watch it happen", lit: true },
      links: [
        { kind: "rule", words: "Replay with the rule" },
        { kind: "own", words: "Break it yourself" },
        BACK,
      ],
    };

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
 * Describes the counterexample's length and the effort it took to find.
 * @param {View["found"]} found
 * @param {Progress | null} progress
 */
export function sizeOf(found, progress) {
  if (!found || !progress) return "";
  const { runs, events, ms } = progress;
  const size = `${counted(found.after, "move")}, shrunk from ${found.before}.`;
  const effort = `${counted(runs, "run")} and ${grouped(events)} events`;
  return `${size} Found in ${(ms / 1000).toFixed(1)} s, after ${effort}.`;
}

/**
 * Returns the content for the challenge, which compares the user's attempt with the search's.
 * @param {View} view
 * @param {Content} content
 * @returns {Partial<Content>}
 */
export function ownWords({ mine, found, handed }, { text, headline, links }) {
  const computerMoves = found ? found.after : null;
  if (!mine) {
    const rival =
      computerMoves === null ? "The computer is searching too." : "The computer has already found a way.";
    return {
      heading: "Break it yourself",
      text,
      headline,
      detail: rival,
      links: found ? [COMPUTER, BACK] : [BACK],
    };
  }

  const both = { kind: "both", words: "Share both runs" };
  const rivalScore = computerMoves === null ? "" : `, and the computer took ${computerMoves}`;
  const score = `You did it in ${counted(mine.moves, "move")}${rivalScore}.`;
  if (!handed)
    return {
      heading: "Break it yourself",
      tone: "failure",
      text: score,
      headline: mine.impact,
      detail: "",
      offer: found ? { ...COMPUTER, lit: true } : { ...BACK, lit: true },
      links: found ? [both, BACK] : links,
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
 * @param {Player} player
 * @returns {Partial<Content>}
 */
export function foundWords(
  { shows, mine, beats },
  { offer, text, headline, detail, links: own },
  { moving, frame },
) {
  const others = mine ? [shows === "mine" ? COMPUTER : MINE] : [];
  const back = own.filter(({ kind }) => kind === "late");
  const links = [...others, ...(beats ? [{ kind: "pictures", words: "Show the summary" }] : []), ...back];

  const holds = shows === "ruled" && !moving && frame?.checks.holds === frame?.checks.of;
  const verdict = holds
    ? {
        text: "",
        headline: "With the rule on, every guarantee is kept.",
        detail: "The steps are the same, but nothing is lost.",
      }
    : { text, headline, detail };

  return {
    ...verdict,
    heading: shows === "mine" ? "The manual run" : "The computer’s run",
    links,
    offer: offer.kind === "return" ? { ...BACK, words: offer.words, lit: offer.lit } : offer,
  };
}
