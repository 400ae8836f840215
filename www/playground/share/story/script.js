// Helps to make a story of a run, in an engine that nobody is watching.

import { PAST_THE_END } from "../../../engine/bookmark.js";
import { edited } from "../../../engine/scenario.js";
import { editedWithinLimits } from "./size.js";

/** @import { Frame, Info, NewLook, Outline, Shared } from "../../../engine/types" */
/** @import { Call } from "../../../engine/worker-host.js" */

/**
 * An engine whose run nobody is watching.
 * @typedef {object} Scratch
 * @property {(source: { text: string } | { link: string }) => Promise<unknown>} open
 * @property {(calls: Call[]) => Promise<unknown[]>} all
 */

/** @typedef {{ at: number, position: number }} Cursor */
/** @typedef {NewLook | string} Look a highlight. A string is one that the engine has printed */

/** A longer story is shared as it was written, because its list of steps would be unwieldy. */
const MAX_EDITABLE_STEPS = 50;

/**
 * Gives names to the servers of a run that is shared at a moment.
 * @param {Scratch} engine
 * @param {Shared} shared
 * @param {string[]} names
 * @returns {Promise<Shared>}
 */
export async function renamed(engine, { here, text }, names) {
  await engine.open({ link: here });
  const [printed, frame] = /** @type {[string, Frame]} */ (await engine.all([["toText"], ["frame"]]));

  await engine.open({ text: await editedWithinLimits(engine, printed, [{ names }], "server names") });
  const [opened] = /** @type {Frame[]} */ (await engine.all([["frame"]]));
  if (opened.at !== frame.at || opened.position !== frame.position) await goTo(engine, frame);

  const links = await engine.all([
    ["toLink", [true]],
    ["toLink", [false]],
  ]);
  return {
    here: String(links[0]),
    whole: String(links[1]),
    text: (await edited(engine, text, [{ names }])).text,
  };
}

/**
 * True if a story is a few captions that are each followed by a stop, with any `look` lines next to them. The
 * Share dialog can rewrite such a story.
 * @param {Info["story"]} story
 * @param {Outline} outline
 */
export function isPlainStory(story, { looks }) {
  const alternates = story.every(({ kind }, n) => kind === (n % 2 === 0 ? "caption" : "stop"));
  const steps = story.length / 2;
  return Number.isInteger(steps) && steps > 0 && steps <= MAX_EDITABLE_STEPS && alternates && looks !== null;
}

/**
 * Moves an engine to a moment of its run. A time alone isn't enough, because several events may share it.
 * @param {Scratch} engine
 * @param {Cursor} cursor
 */
export async function goTo(engine, { at, position }) {
  const [, frame] = await engine.all([["seekTime", [at]], ["frame"]]);
  if (/** @type {Frame} */ (frame).position !== position) await engine.all([["seek", [position]]]);
}

/**
 * Moves an engine to the end of its script, past any pauses, and returns the frame there.
 * @param {Pick<Scratch, "all">} engine
 */
export async function toScriptEnd(engine) {
  const [, frame] = await engine.all([["seekLine", [PAST_THE_END]], ["frame"]]);
  return /** @type {Frame} */ (frame);
}

/**
 * Returns a caption and its highlights as the engine takes them.
 * @param {{ caption: string, looks: Look[] }} step
 */
export function pauseOf({ caption, looks }) {
  return {
    caption: withoutMarks(caption),
    looks: looks.map((look) => (typeof look === "string" ? { printed: look } : look)),
  };
}

/**
 * Returns the edit that gives a run these steps, and ends it at the last. The events don't change.
 * @param {(Cursor & Partial<Parameters<typeof pauseOf>[0]>)[]} steps one without a caption only extends the run
 */
export function withSteps(steps) {
  return {
    steps: steps.map(({ at, position, caption, looks = [] }) => ({
      at: Math.floor(at),
      position,
      pause: caption === undefined ? null : pauseOf({ caption, looks }),
    })),
  };
}

/**
 * Wraps an engine so that opening the same text again keeps its run. Seeking then starts from the run's checkpoints,
 * instead of replaying it. The caller must seek after opening, and mustn't act.
 * @param {Scratch} engine
 * @returns {Scratch}
 */
export function keepingRun(engine) {
  let current = "";
  return {
    async open(source) {
      const text = "text" in source ? source.text : "";
      if (text && text === current) return;

      current = "";
      await engine.open(source);
      current = text;
    },
    all: (calls) => engine.all(calls),
  };
}

/**
 * Removes direction marks. They come with pasted text and the author can't see them, but the language refuses them.
 * @param {string} text
 */
export function withoutMarks(text) {
  return text.replace(/\p{Bidi_Control}/gu, "");
}
