// Recognises an experiment: a story that opens in the sandbox and is told in its headline. The first caption
// asks a question, the next ones mark the key moments, and the last one gives the answer. Each is followed by
// a `stop`.

import { lineOfStep } from "../../views/player/story/story.js";

/** @import { Info } from "../../engine/types" */

const TITLE_PREFIX = "Experiment: ";
/** The story lines that the headline can show. Questions, goals and invitations need the story bar. */
const LINE_KINDS = ["caption", "stop"];
const OWN_LABEL = /^\(\w\)/;

/** @param {Pick<Info, "title" | "story"> | null} info */
export function isExperiment(info) {
  if (!info?.title.startsWith(TITLE_PREFIX)) return false;
  return info.story.every(({ kind }) => LINE_KINDS.includes(kind));
}

/**
 * Returns the label for an experiment with this title.
 * @param {string} title
 */
export function experimentName(title) {
  return title.replace(TITLE_PREFIX, "");
}

/**
 * Returns the moments at which an experiment pauses, with their labels. Those are the step numbers, unless
 * some captions start with a label of their own, such as “(a)”.
 * @param {Info["story"]} story
 * @param {Map<number, { at: number, position: number }>} marks the positions of the story's lines
 * @returns {import("../../views/timeline/track-model.js").Flag[]}
 */
export function stopsOf(story, marks) {
  const captions = story.filter(({ kind }) => kind === "caption");
  const labels = captions.map(({ text }) => OWN_LABEL.exec(text)?.[0] ?? "");
  const hasOwnLabels = labels.some(Boolean);

  return captions.flatMap(({ line }, n) => {
    const mark = marks.get(lineOfStep(story, line));
    return mark
      ? [{ at: mark.at, position: mark.position, label: hasOwnLabels ? labels[n] : String(n + 1) }]
      : [];
  });
}
