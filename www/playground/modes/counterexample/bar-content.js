// The captions and buttons of the search for a counterexample.

import { groupDigits } from "../../../ui/format.js";
import { ALONE } from "../../../views/player/story/content.js";

/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { Progress } from "../../search/parallel-search.js" */
/** @import { Counterexample } from "./mode.js" */

const BACK = { kind: "cancel", words: "Back" };

/**
 * Returns the content for a search that is running or has finished.
 * @param {Counterexample} mode
 * @returns {Partial<Content>}
 */
export function searchContent({ rules, progress }) {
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
    spoken: [], // the counts change too often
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
  return `${groupDigits(runs)} of ${groupDigits(of)} runs tried · ${groupDigits(rate)} events per second.${where}`;
}
