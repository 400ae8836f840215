// Translates key presses and button clicks into player operations.

import { isBeforeGoal } from "../../engine/goals.js";
import { isManual } from "../../engine/manual-mode.js";
import { track } from "../../ui/pending.js";
import { lineOfStep, stepsOf } from "./story/story.js";
import { nextStoryStep } from "./time/story-pace.js";

/** @import { Cursor } from "./cursor.js" */
/** @import { Move } from "./keys.js" */
/** @import { Offer } from "./story/offer.js" */
/** @import { Player } from "./player.js" */
/** @import { Story } from "./story/story.js" */

/** The most of a puzzle's opening that one press skips, in microseconds. */
const MAX_OPENING = 60_000_000;

/** @type {Partial<Record<Move, (cursor: Cursor) => Promise<unknown>>>} */
const MOVES = {
  nextTurn: (cursor) => cursor.next(true),
  backTurn: (cursor) => cursor.previous(true),
  step: (cursor) => cursor.step(),
  stepBack: (cursor) => cursor.step(false),
  first: (cursor) => cursor.seek(0),
  last: (cursor) => cursor.last(),
};

/**
 * @param {Player} player
 * @param {Move} move
 */
export async function move(player, move) {
  if (move === "play") return play(player);
  player.pause(); // stepping through a run stops playback
  await player.press((cursor) => MOVES[move]?.(cursor));
}

/**
 * Starts or stops playback.
 * @param {Player} player
 */
async function play(player) {
  if (!player.isPlaying) await player.caughtUp();

  if (player.isPlaying) player.pause();
  else if (player.frame?.pause?.kind === "goal") await playFromGoal(player);
  else if (player.frame?.pause) await proceed(player);
  else player.play();
}

/**
 * Performs the action that the story button offers in the current run.
 * @param {Player} player
 * @param {Offer["kind"]} kind
 */
export async function performOffer(player, kind) {
  if (kind === "play" && player.frame?.attempt) await player.move(skipOpening);

  const { pause, attempt } = player.frame ?? {};
  if (kind === "proceed") await proceed(player);
  else if (kind === "skip") await skip(player);
  else if (kind === "return") await player.move((cursor) => cursor.toStory());
  else if (kind === "halt") player.pause();
  else if (kind === "moment") await player.move(toNextMoment);
  else if (kind === "play" && pause?.kind === "goal") await playFromGoal(player);
  else if (kind === "play" && pause && (pause.kind === "stop" || attempt)) await proceed(player);
  else {
    await player.move((cursor) => kind === "again" && cursor.seek(0));
    if (!player.frame?.pause) player.play();
  }
}

/**
 * Runs up to an attempt's goal. Playback would otherwise stop there, before it had shown any move.
 * @param {Cursor} cursor
 */
async function skipOpening(cursor) {
  const { frame } = cursor;
  if (isBeforeGoal(frame) && !frame.pause) await cursor.runTo(frame.at + MAX_OPENING);
}

/**
 * Starts playback at a story goal. What follows it in the story is the author's solution, so an attempt leaves the story.
 * On any other branch, it is somebody's moves, which are replayed.
 * @param {Player} player
 */
async function playFromGoal(player) {
  await player.move((cursor) => {
    const { pause, onStory } = cursor.frame;
    return pause && (onStory ? cursor.jump(["leave"], ["proceed"]) : cursor.proceed());
  });
  player.play();
}

/**
 * Continues from the story's current pause to the next one.
 * @param {Player} player
 */
export function proceed(player) {
  const line = player.frame?.pause?.line;
  // A quick double press must not skip the next pause.
  return player.playFrom((cursor) => (cursor.frame.pause?.line === line ? cursor.passPause() : cursor.go()));
}

/**
 * Moves to the next moment. In manual mode there may be none, so the next due event is triggered instead,
 * unless the user's moves are being counted.
 * @param {Cursor} cursor
 */
export async function toNextMoment(cursor) {
  const hasMoved = await cursor.next();
  const { frame } = cursor;
  if (hasMoved || frame.attempt || !isManual(frame)) return;

  const { dueCall } = await track(import("../../engine/due-next.js"));
  const call = dueCall(frame);
  if (call) await cursor.act(call);
}

/**
 * Skips straight to the story's next step.
 * @param {Player} player
 */
function skip(player) {
  return player.playFrom((cursor) => {
    const next = player.frame?.pause ? null : nextStoryStep(player);
    return next ? cursor.seekLine(next.line) : cursor.go();
  });
}

/**
 * Jumps to the story's first step if the run is still at the start.
 * @param {Cursor} cursor
 * @param {boolean} [isPlaying] true if playback starts from there, and so shouldn't begin at the step's pause
 */
export async function toFirstStep(cursor, isPlaying = false) {
  const { frame, info } = cursor;
  const [first] = stepsOf(info);
  if (!first || info.openAt || !frame.onStory || frame.pause || frame.position > 1) return;

  await (isPlaying ? cursor.seekLine(first.line) : toStep(cursor, first.line));
}

/**
 * Jumps to a story step.
 * @param {Cursor} cursor
 * @param {number} line
 */
export function toStep(cursor, line) {
  return cursor.seekLine(lineOfStep(cursor.info.story, line));
}

/**
 * Goes back one story step, or one moment if the user has left the story.
 * @param {Cursor} cursor
 * @param {Story} story
 */
export async function goBack(cursor, { steps, now, onStory }) {
  if (!onStory || now < 0) {
    await cursor.previous();
    return;
  }

  const from = positionKey(cursor);
  for (let n = now; n >= 0; n -= 1) {
    await toStep(cursor, steps[n].line);
    if (positionKey(cursor) !== from) return;
  }

  await cursor.seek(0);
}

/**
 * Returns a key for the run's position. Time alone isn't enough, because passing a pause takes no time.
 * @param {Cursor} cursor
 */
function positionKey({ frame }) {
  return `${frame.at} ${frame.position} ${frame.line} ${frame.pause !== null}`;
}

/**
 * Jumps to the step named in a URL, or to the last one if the story has since become shorter.
 * @param {Cursor} cursor
 * @param {Story} story
 * @param {number} [step] the step number, starting at 1
 */
export async function toNamedStep(cursor, { steps }, step = 1) {
  // Visit the previous step first, so that entries lost since then are shown struck out.
  const route = step > 1 ? steps.slice(0, step).slice(-2) : [];
  for (const { line } of route) await toStep(cursor, line);
}
