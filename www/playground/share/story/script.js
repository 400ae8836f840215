// Turns a run's scenario into a story, by adding a caption and a stop at each step. The events don't change.

import { checkSize, fits, lengthProblem } from "./size.js";

/** @import { Frame, Info, Remark, Shared } from "../../../engine/types" */
/** @import { Call } from "../../../engine/worker-host.js" */

/**
 * An engine whose run nobody is watching.
 * @typedef {object} Scratch
 * @property {(source: { text: string } | { link: string }) => Promise<unknown>} open
 * @property {(calls: Call[]) => Promise<unknown[]>} all
 */

/** @typedef {{ at: number, position: number }} Cursor */

/** The lines of a printed scenario that only concern its story, and so have no effect on the events. */
const STORY_LINE =
  /^\s*(caption|stop|ask|answer|goal|look|leave|expect|open at|invite "(\\.|[^"\\])*" (back|without))\b.*\n/gm;
/** Matches a restored ending, which is another run. */
const RESTORED_ENDING = /^invite "(\\.|[^"\\])*" replay\n[\s\S]*/m;
/** Matches the start of an invitation, up to its action. */
const INVITATION = /^invite "(\\.|[^"\\])*" /gm;
/** Matches a caption together with the `look` lines next to it. */
const CAPTION_WITH_LOOKS = /(^look .*\n+)*^caption .*\n+(^look .*\n+)*/gm;
const LOOK_LINE = /^look .*$/gm;
const TITLE_LINE = /^title .*\n/m;
const OPENING_LINE = /^open at .*\n/m;
const NAMES_LINE = /^names .*\n/m;
const PROTOCOL_LINE = /^protocol .*\n/m;
/** A longer story is shared as it was written, because its list of steps would be unwieldy. */
const MAX_EDITABLE_STEPS = 50;
/** The engine takes a line that the script doesn't have for its last one. */
export const PAST_THE_END = 2 ** 31;

/**
 * Returns a printed scenario without its story.
 * @param {string} text
 */
export function withoutStory(text) {
  return text.replace(RESTORED_ENDING, "").replace(STORY_LINE, "").replace(INVITATION, "");
}

/**
 * Returns a printed scenario's header without its title and its names, which don't affect the run. A blank line ends the header.
 * @param {string} text
 */
export function settingsOf(text) {
  return withoutStory(text).replace(TITLE_LINE, "").replace(NAMES_LINE, "").split("\n\n")[0].trim();
}

/**
 * Returns the lines of a printed scenario that choose its protocol and its number of servers.
 * @param {string} text
 */
export const clusterOf = (text) => text.match(/^(protocol|servers) .*/gm)?.join("\n");

/**
 * Returns a printed scenario that gives its servers these names.
 * @param {string} text
 * @param {string[]} names empty if the servers keep their usual names
 */
export function withNamesLine(text, names) {
  const line = names.length > 0 ? `names ${names.join(" ")}\n` : "";
  return NAMES_LINE.test(text) ? text.replace(NAMES_LINE, line) : text.replace(PROTOCOL_LINE, `$&${line}`);
}

/**
 * Returns a printed scenario, without its title and its opening moment if it would be too large to open. A link has
 * room for both.
 * @param {string} text
 */
export function trimmedToFit(text) {
  return fits(text) ? text : text.replace(TITLE_LINE, "").replace(OPENING_LINE, "");
}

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

  await engine.open({ text: checkSize(withNamesLine(printed, names), "server names") });
  const [opened] = /** @type {Frame[]} */ (await engine.all([["frame"]]));
  if (opened.at !== frame.at || opened.position !== frame.position) await goTo(engine, frame);

  const links = await engine.all([
    ["toLink", [true]],
    ["toLink", [false]],
  ]);
  return { here: String(links[0]), whole: String(links[1]), text: withNamesLine(text, names) };
}

/**
 * Returns the `look` lines that belong to each caption.
 * @param {string} text a printed scenario
 * @returns {string[][]}
 */
export function looksOfCaptions(text) {
  return Array.from(text.matchAll(CAPTION_WITH_LOOKS), ([lines]) => lines.match(LOOK_LINE) ?? []);
}

/**
 * True if a story is a few captions that are each followed by a stop, with any `look` lines next to them. The
 * Share dialog can rewrite such a story.
 * @param {Info["story"]} story
 * @param {string} text the printed scenario
 */
export function isPlainStory(story, text) {
  const alternates = story.every(({ kind }, n) => kind === (n % 2 === 0 ? "caption" : "stop"));
  const hasStrayLook = text.replace(CAPTION_WITH_LOOKS, "").match(LOOK_LINE) !== null;
  const steps = story.length / 2;
  return Number.isInteger(steps) && steps > 0 && steps <= MAX_EDITABLE_STEPS && alternates && !hasStrayLook;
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
 * Cuts a scenario at some moments. Only the engine knows which line, and how much of a wait, leads to each
 * one.
 * @param {Scratch} engine
 * @param {string} text a printed scenario without a story
 * @param {Cursor[]} cursors in order
 * @returns {Promise<string[]>} the text that leads up to each moment
 */
export async function cutAt(engine, text, cursors) {
  const times = cursors.map(({ at }) => at);
  const positions = cursors.map(({ position }) => position);

  await engine.open({ text });
  const [pieces] = await engine.all([["cutAt", [times, positions]]]);
  return /** @type {string[]} */ (pieces);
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
 * Returns the scenario of a story. Throws if the title or a caption is too long.
 * @param {string[]} pieces see `cutAt`
 * @param {string} title
 * @param {{ caption: string, looks: string[] }[]} steps one for each piece
 */
export function storyText(pieces, title, steps) {
  if (lengthProblem("title", title)) throw new Error("Shorten the title to share this story.");
  const long = steps.findIndex(({ caption }) => lengthProblem("caption", caption));
  if (long >= 0) throw new Error(`Shorten the caption of step ${long + 1} to share this story.`);

  const written = steps.map(({ caption, looks }, n) => {
    const lines = [captionLine(caption), ...looks, "stop"];
    return `${pieces[n]}${lines.join("\n")}\n`;
  });
  return written.join("").replace("\n", () => `\ntitle ${quoted(title)}\n`);
}

/**
 * Returns the numbers of a story's lines that a figure would report.
 * @param {Scratch} engine
 * @param {string} story
 */
export async function failedLinesOf(engine, story) {
  const [remarks] = /** @type {Remark[][]} */ (await engine.all([["failedLines", [story]]]));
  return remarks.map(({ line }) => line);
}

/**
 * Returns a story without the `look` lines that match nothing. A step can only show a message that ended after the
 * step before it, so this depends on which steps the story has.
 * @param {string} story
 * @param {number[]} failed see `failedLinesOf`
 */
export function withoutEmptyLooks(story, failed) {
  const isEmpty = (/** @type {string} */ line, /** @type {number} */ n) =>
    failed.includes(n + 1) && line.match(LOOK_LINE);
  return story
    .split("\n")
    .filter((line, n) => !isEmpty(line, n))
    .join("\n");
}

/** @param {string} caption */
export function captionLine(caption) {
  // A brace would start a value, such as {leader}.
  return `caption ${quoted(caption.replaceAll("{", "{{"))}`;
}

/**
 * Returns text as a string of the scenario language, on one line.
 * @param {string} text
 */
function quoted(text) {
  const line = withoutMarks(text)
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim();
  return `"${line.replace(/["\\]/g, "\\$&")}"`;
}

/**
 * Removes direction marks. They come with pasted text and the author can't see them, but the language refuses them.
 * @param {string} text
 */
export function withoutMarks(text) {
  return text.replace(/\p{Bidi_Control}/gu, "");
}
