// Walks through a story like a user who only presses the highlighted button, with the mouse or a single key.
// `npm run verify:full` does this for every lesson, bug and puzzle at one of five screen sizes.

import { UNFOLDING } from "../../../www/views/player/captions.js";
import { settled } from "../support/playback.js";

/** These only fill the bar while the run plays, so nothing is lost if they vanish unread. */
const PLACEHOLDERS = [UNFOLDING];
/** How much screen time may pass without new text before the walk gives up, in milliseconds. */
const MAX_SILENCE_MS = 60_000;
/** The screen time between two looks at the story bar, in milliseconds. */
const FRAME_MS = 100;
/** An upper bound on the number of stops in a story. */
const MAX_STOPS = 80;
/** Reading speed, as used for subtitles: characters per second, and a minimum time in milliseconds. */
const READING = { perSecond: 17, least: 2_000 };
/** The maximum number of words in a caption or question. */
const MAX_WORDS = 35;

/**
 * The result of a walk. `blind` lists stops without a visible highlighted button, `cut` text that didn't fit,
 * `moved` stops where the button had moved, `failed` unmet expectations, `hasty` captions that disappeared
 * too soon to be read, and `long` captions with too many words.
 * @typedef {{ stops: number, captions: number, blind: string[], cut: string[], moved: string[], failed: string[], hasty: string[], long: string[], slowest: { ms: number, at: string }, end: string }} Walk
 */

/**
 * Walks from the current position to the end of the story.
 * @param {import("@playwright/test").Page | import("@playwright/test").Frame} page the playground, or a page that contains a figure
 * @param {object} [how]
 * @param {number} [how.choice] the index of the answer to choose, capped at the last one
 * @param {string} [how.key] a key to press instead of clicking
 * @param {import("@playwright/test").Locator} [how.holder] the iframe element in the host page
 * @returns {Promise<Walk>}
 */
export async function walk(page, { choice = 0, key = "", holder = undefined } = {}) {
  /** @type {Walk} */
  const found = {
    ...{ stops: 0, captions: 0, blind: [], cut: [], moved: [], failed: [], hasty: [], long: [] },
    slowest: { ms: 0, at: "" },
    end: "",
  };
  let place = "";
  await settled(page);
  await page.evaluate(recordCaptions, PLACEHOLDERS);
  for (let pressed = ""; found.stops < MAX_STOPS;) {
    const reached = await page.evaluate(nextStop, {
      pressed,
      frameMs: FRAME_MS,
      maxSilenceMs: MAX_SILENCE_MS,
    });
    const stop = { ...reached, ...(await page.evaluate(appearanceOfStop)) };
    const at = `${stop.step}: ${stop.words.slice(0, 60)}`;
    if (pressed && stop.ms > found.slowest.ms) found.slowest = { ms: Math.round(stop.ms), at };
    found.stops += 1;
    const recorded = await page.evaluate(captionsSince);
    // The stop's own captions stay on screen.
    const passed = pressed ? recorded.filter(({ text }) => ![stop.text, stop.headline].includes(text)) : [];
    found.captions += passed.length + 1;
    found.hasty.push(
      ...passed.filter((caption) => !wasShownLongEnough(caption)).map(({ text }) => `${at} ← ${text}`),
    );
    for (const words of [...passed.map(({ text }) => text), stop.text, stop.headline])
      if (countWords(words) > MAX_WORDS) found.long.push(words);
    if (!stop.lit.length) found.blind.push(at);
    if (stop.cut) found.cut.push(`${at} (${stop.cut})`);
    place ||= stop.place;
    if (stop.place && !isNear(stop.place, place)) found.moved.push(`${at} (${stop.place}, not ${place})`);
    if (stop.isOver || !stop.lit.length) return { ...found, failed: stop.failed, end: stop.offer };
    pressed = stop.stamp;
    if (key && !stop.shows) {
      await page.keyboard.press(key);
      continue;
    }
    const { x, y } = stop.lit[Math.min(choice, stop.lit.length - 1)];
    const around = (await holder?.boundingBox()) ?? { x: 0, y: 0 };
    await (holder?.page() ?? page).mouse.click(around.x + x, around.y + y);
  }
  return { ...found, end: "never" };
}

/** Installs `recordCaption`, which notes each caption and how much screen time it gets. Runs in the page. */
function recordCaptions(placeholders) {
  window.captions = [];
  const known = new Set(["", ...placeholders]); // captions shown at a stop count as read
  let last = { text: "", ms: 0 };
  window.recordCaption = ({ text = "", headline, offer } = {}, ms) => {
    if (text !== last.text) {
      last = { text, ms: 0 };
      if (!known.has(text)) window.captions.push(last);
    }
    last.ms += ms;
    if (offer && !["skip", "halt", "ahead"].includes(offer.kind)) known.add(text).add(headline);
  };
}

/** Returns the captions shown since the last stop. Runs in the page. */
function captionsSince() {
  return window.captions.splice(0);
}

/**
 * Whether a caption was shown for long enough to be read.
 * @param {{ text: string, ms: number }} caption
 */
function wasShownLongEnough({ text, ms }) {
  return ms + FRAME_MS >= Math.max(READING.least, (1_000 * text.length) / READING.perSecond);
}

/** @param {string} text */
function countWords(text) {
  return text.split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)).length;
}

/**
 * Whether two positions are equal apart from rounding.
 * @param {string} a
 * @param {string} b
 */
function isNear(a, b) {
  const other = b.split(" ").map(Number);
  return a.split(" ").every((side, n) => Math.abs(Number(side) - other[n]) <= 1);
}

/**
 * Plays to the next stop, and returns its text and how long new text took to appear. Runs in the page.
 */
async function nextStop({ pressed, frameMs, maxSilenceMs }) {
  const found = document.querySelector("consensus-app, consensus-playground");
  const app = found.figure ?? found;
  const read = () => {
    const content = app.bar?.content;
    if (!content) return null;
    const { now, text, headline, offer, steps } = content;
    const stands = !["skip", "halt", "ahead"].includes(offer.kind);
    return {
      content,
      stands,
      stamp: `${now} ${steps[now]?.line} ${headline} ${offer.words}`,
      words: `${text} ${headline}`,
      text,
      headline,
    };
  };
  /** Identifies the current text: the story's step, plus the caption if this is a side run. */
  const textKey = ({ content, text }) => `${content.now} ${content.heading ? text : ""}`;
  await app.settled();
  let seen = read();
  const before = seen && textKey(seen);
  let played = 0;
  let silence = 0;
  let ms = 0;
  while ((!seen?.stands || seen.stamp === pressed) && silence < maxSilenceMs) {
    window.recordCaption(seen?.content, frameMs);
    await app.playFor(frameMs);
    // Waiting for a real frame each time would take a third as long as watching the lesson.
    app.draw();
    await (app.player.isTicking ? app.updateComplete : app.settled());
    const next = read();
    played += frameMs;
    silence = next?.words === seen?.words ? silence + frameMs : 0;
    seen = next;
    if (!ms && seen && textKey(seen) !== before) ms = played;
  }
  ms ||= played;
  await app.settled();
  window.recordCaption(read()?.content, 0);
  const { stamp, words, text, headline } = read();
  return { ms, stamp, words, text, headline };
}

/** Returns the appearance of the stop that is on screen. Runs in the page. */
function appearanceOfStop() {
  const found = document.querySelector("consensus-app, consensus-playground");
  const app = found.figure ?? found;
  const { content, renderRoot: root } = app.bar;
  const go = root.querySelector(".go");
  const answers = [...root.querySelectorAll(".answers button")];
  // A link that shows the puzzle's solution.
  const shows = content.links.some(({ kind }) => kind === "proceed");
  const lit = answers.length ? answers : [...root.querySelectorAll(shows ? ".link" : ".go:is(.first, .lit)")];
  // In a narrow figure, the button is in the right corner, and grows to the left.
  const { left, right, y } = go.getBoundingClientRect();
  const x = found.figure && window.innerWidth < 520 ? right : left;
  return {
    shows,
    step: `step ${content.now + 1}`,
    offer: content.offer.words,
    failed: undecided().concat(app.player.frame.failures),
    isOver: ["lesson", "again", "try"].includes(content.offer.kind),
    place: answers.length ? "" : [x, y].map(Math.round).join(" "), // answers may need more room than a button
    lit: lit.filter(isInSight).map(middleOf),
    cut: [...root.querySelectorAll(".narration, .text, .answers button, .note, .go")]
      .flatMap(overflowSizes)
      .join(),
  };

  /** Returns an element's dimensions if its text overflows. */
  function overflowSizes({ className, scrollHeight, clientHeight, scrollWidth, clientWidth }) {
    const fits = scrollHeight <= clientHeight + 1 && scrollWidth <= clientWidth + 1;
    return fits ? [] : [`${className}: ${scrollWidth} × ${scrollHeight} in ${clientWidth} × ${clientHeight}`];
  }

  function middleOf(element) {
    const box = element.getBoundingClientRect();
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  }

  /** Returns the past questions whose answers the run hasn't determined. */
  function undecided() {
    const { story } = app;
    const asked = [...story.asked.values()].filter(({ line }) => line < story.line);
    return asked.filter(({ right }) => right === null).map(({ text }) => `undecided: ${text}`);
  }

  /** Whether a click at the element's centre would hit it. */
  function isInSight(element) {
    const { x, y } = middleOf(element);
    let hit = document.elementFromPoint(x, y);
    while (hit?.shadowRoot?.elementFromPoint(x, y) && hit.shadowRoot.elementFromPoint(x, y) !== hit)
      hit = hit.shadowRoot.elementFromPoint(x, y);
    return hit !== null && (element === hit || element.contains(hit));
  }
}
