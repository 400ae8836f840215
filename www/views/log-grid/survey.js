// Plays a story once as it opens, to choose one picture for all its steps: the ring of servers, the log grid or both.

import { decidesOneValue } from "../../engine/terms.js";
import { Losses } from "../player/losses.js";
import { asksForEntry } from "../player/story/picture-answers.js";
import { lineOfStep, stepsOf } from "../player/story/story.js";
import { mentionsInLooks, mentionsInText, merged } from "./mentions.js";

/** @import { Frame, Info } from "../../engine/types" */
/** @import { Player } from "../player/player.js" */
/** @import { StepLogs } from "./reserve.js" */

/**
 * @typedef {object} Survey
 * @property {StepLogs[]} steps
 * @property {Survey[]} sides the survey of each run in a side-by-side comparison
 * @property {number} longest the highest index that any log reaches
 * @property {boolean} hasLogs false for a protocol that decides one value
 * @property {boolean} comparesLogs true if the logs conflict, or the story names an index or asks for an entry
 * @property {boolean} needsLogs true in that case, or if the story names an entry that the ring would fold away
 * @property {boolean} needsRing true unless the logs show all that the story is about
 * @property {boolean} needsIntervals true if the story points at the clients' operations
 */

/** The longest log whose last entry the ring can show at any size. Beyond that, it may only show terms. */
const MAX_ON_RING = 3;
/** Matches a mention of a client, which only the ring draws. */
const CLIENT = /\b(clients?|c\d)\b/i;

/**
 * Surveys the story of a run that is opening. Returns null if it has none.
 * @param {Player} player
 */
export async function surveyStory(player) {
  const { frame, info } = player;
  const steps = info ? stepsOf(info) : [];
  if (!frame || !info || steps.length === 0) return null;

  // A link to the user's own branch can't visit the story without leaving that branch.
  if (!frame.onStory) return surveyOf(info, [frame], [""]);

  const frames = await player.preview(steps.map(({ line }) => lineOfStep(info.story, line)));
  // A question appears together with the caption that leads up to it.
  const captions = steps.map(({ text }, n) =>
    steps[n - 1]?.waits === false ? `${steps[n - 1].text} ${text}` : text,
  );
  return surveyOf(info, frames, captions);
}

/**
 * @param {Info} info
 * @param {Frame[]} frames the frame at each step
 * @param {string[]} captions the text of each step
 * @returns {Survey}
 */
export function surveyOf(info, frames, captions) {
  const sides = (info.sides ?? []).map((side, n) =>
    surveyOf(
      side,
      frames.map((frame) => sideOf(frame, n)),
      captions,
    ),
  );

  const losses = new Losses();
  const steps = frames.map((frame, n) => {
    losses.follow(frame, info.protocol.slots);
    const mentions = merged(mentionsInText(withAnswers(captions[n], frame)), mentionsInLooks(frame));
    return { frame, mentions, losses: losses.recent(frame) };
  });

  const hasLogs = !decidesOneValue(info);
  const namesIndex = captions.some((text) => mentionsInText(text).indexes.length > 0);
  const comparesLogs =
    sides.some((side) => side.comparesLogs) ||
    (hasLogs && (namesIndex || frames.some(asksForEntry) || steps.some(hasConflict)));
  const needsLogs = comparesLogs || (hasLogs && steps.some(namesFoldedEntry));
  const isAboutRing =
    frames.some(showsRing) ||
    captions.some((text) => CLIENT.test(text)) ||
    info.story.some(({ kind }) => kind === "goal");

  return {
    steps,
    sides,
    longest: Math.max(...frames.map(({ log }) => log.last)),
    hasLogs,
    comparesLogs,
    needsLogs,
    needsRing: !comparesLogs || isAboutRing,
    needsIntervals: frames.some(({ looks }) =>
      looks.some((look) => look.kind === "panel" && look.panel === "clients"),
    ),
  };
}

/**
 * Returns one run's frame in a comparison, paused at the shared story's question.
 * @param {Frame} frame
 * @param {number} side
 * @returns {Frame}
 */
export function sideOf({ sides = [], pause, onStory }, side) {
  return { ...sides[side], pause, onStory };
}

/**
 * Returns a step's text, followed by the answers that are on screen with it.
 * @param {string} text
 * @param {Pick<Frame, "pause" | "onStory"> | null} frame
 */
export function withAnswers(text, frame) {
  const answers = frame?.onStory ? (frame.pause?.answers ?? []) : [];
  return [text, ...answers.map((answer) => answer.text)].join("\n");
}

/**
 * True if two servers hold different entries at one index, or one has had an entry overwritten.
 * @param {StepLogs} step
 */
function hasConflict({ frame, losses }) {
  /** @type {Map<number, string>} */
  const terms = new Map();
  const entries = frame.nodes.flatMap(({ cells }) => cells).filter(({ snapshotFrom }) => !snapshotFrom);
  for (const { index, term } of entries) terms.set(index, term);

  return (
    entries.some(({ index, term }) => terms.get(index) !== term) || [...losses.values()].some(({ by }) => by)
  );
}

/**
 * True if a step names an entry that the ring may not have room for: any but the last one of a short log.
 * @param {StepLogs} step
 */
function namesFoldedEntry({ frame, mentions }) {
  // The ring doesn't draw reads.
  const entries = frame.nodes.flatMap(({ cells }) => cells).filter(({ kind }) => kind !== "get");
  const last = Math.max(0, ...entries.map(({ index }) => index));
  const named = entries.filter(({ chip }) => mentions.commands.includes(chip));
  return named.some(({ index }) => index < last || index > MAX_ON_RING);
}

/**
 * True if a frame has a cut link, or points at something that the log grid doesn't draw.
 * @param {Frame} frame
 */
function showsRing({ cuts, looks, clients }) {
  const isClient = (/** @type {string} */ place) => clients.some(({ name }) => name === place);
  /** @param {Frame["looks"][number]} look */
  const isOnRing = (look) =>
    look.kind === "message" || look.kind === "group" || (look.kind === "place" && isClient(look.place));
  return cuts.length > 0 || looks.some(isOnRing);
}
