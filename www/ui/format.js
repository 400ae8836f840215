// Formats times, numbers and lists.

/**
 * Formats a time for a clock or a column, always with three decimals.
 * @param {number} micros
 */
export function formatSeconds(micros) {
  return `${(Math.floor(micros / 1000) / 1000).toFixed(3)} s`;
}

/**
 * Formats a time in milliseconds: `1,262 ms`, or `12.1 ms` for short times. Long times are truncated rather
 * than rounded, to match the timeline.
 * @param {number} micros
 */
export function formatTime(micros) {
  const isShort = Math.abs(micros) < 100_000 && micros % 1000;
  const ms = micros / 1000;
  const [whole, part] = (isShort ? ms.toFixed(1) : `${Math.trunc(ms)}`).split(".");
  return `${groupDigits(whole)}${part ? `.${part}` : ""} ms`;
}

const MINUTE = 60_000_000;
/** Beyond this, milliseconds are no longer useful. Only logs from real clusters last this long. */
const LONG = 10 * MINUTE;

/**
 * `12 min 5 s`, `3 h 20 min`.
 * @param {number} micros
 */
function formatLongDuration(micros) {
  const minutes = Math.floor(micros / MINUTE);
  const [whole, unit, rest, part] =
    minutes < 60
      ? [minutes, "min", Math.floor(micros / 1_000_000) % 60, "s"]
      : [Math.floor(minutes / 60), "h", minutes % 60, "min"];
  return `${groupDigits(whole)} ${unit}${rest ? ` ${rest} ${part}` : ""}`;
}

/**
 * Formats a timeline position, rounded down: `1,262 ms`, or `event 12` on the step scale.
 * @param {"time" | "steps"} scale
 * @param {number} place
 */
export function formatPosition(scale, place) {
  if (scale === "steps") return `event ${Math.floor(place)}`;
  return place < LONG ? formatTime(Math.floor(place / 1000) * 1000) : formatLongDuration(place);
}

/**
 * Formats a moment as a time. In manual mode no time passes, so it uses the event number.
 * @param {{ position: number, at: number }} moment
 * @param {boolean} byHand
 */
export function formatMoment({ position, at }, byHand) {
  return byHand ? formatPosition("steps", position) : formatTime(at);
}

/**
 * `12345` → `12,345`.
 * @param {string | number} digits
 */
export function groupDigits(digits) {
  return String(digits).replace(/\B(?=(\d{3})+(?!\d))/g, ",");
}

/**
 * `term` → `Term`.
 * @param {string} text
 */
export function capitalise(text) {
  return text[0].toUpperCase() + text.slice(1);
}

/**
 * `1 vote`, `2 votes`.
 * @param {number} count
 * @param {string} noun
 */
export function counted(count, noun) {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/**
 * `n1`, `n1 and n2`, `n1, n2 and n3`.
 * @param {string[]} list
 */
export function listed(list) {
  return list.length < 2 ? list.join("") : `${list.slice(0, -1).join(", ")} and ${list.at(-1)}`;
}

/** @typedef {{ text: string, outcome: string, reply: string, replyKind?: string }} Operation */

/**
 * Formats an operation and its result, if it has one: `set x=1`, `get x → 1`.
 * @param {Operation} op
 */
export function operationText({ text, outcome, reply, replyKind }) {
  return outcome === "ok" && replyKind !== "done" ? `${text} → ${reply}` : text;
}

/**
 * The word for a client's successful write. The engine's reply says “stored”, but the page keeps that word for one
 * server's copy, which may never be committed.
 */
export const SAVED = "saved";

/**
 * Returns the word for a successful operation that has no value to return.
 * @param {{ kind: string }} op
 */
export function successOf({ kind }) {
  return kind === "sync" ? "done" : SAVED;
}

/**
 * Describes a result from the client's perspective: `x=1 is saved`, `x is 1`, `there is no x`. Returns an
 * empty string while the operation is pending.
 * @param {Operation & { kind: string, key: string, chip: string, summary?: string }} op
 */
export function answerText({ text, kind, key, chip, outcome, reply, replyKind, summary }) {
  if (summary) return summary;
  if (outcome === "pending") return "";
  if (outcome !== "ok") return `${chip} ${outcome === "failed" ? "failed" : "has no result"}`;
  if (replyKind === "missing") return `there is no ${key}`;
  if (replyKind === "done") return `${chip} is ${successOf({ kind })}`;
  return kind === "get" ? `${key} is ${reply}` : `${text} → ${reply}`;
}

const SENTENCE_BREAK = /(?<=[\p{Sentence_Terminal}…][”"]?)\s+|(?<=[。？！][」』）”]?)(?![」』）”？！])\s*/gu;
/** Matches two or more single letters with full stops, such as "e.g." or the German "z. B.". */
const ABBREVIATION = /(?<![^\s(])\p{L}\.(?:\s?\p{L}\.)+/gu;

/**
 * Returns the gaps between a text's sentences.
 * @param {string} text
 */
function sentenceBreaks(text) {
  const masked = text.replace(ABBREVIATION, (letters) => letters.replaceAll(".", "_"));
  return Array.from(masked.matchAll(SENTENCE_BREAK), ({ 0: gap, index }) => ({
    from: index,
    to: index + gap.length,
  }));
}

/**
 * Splits text into sentences. Chinese and Japanese have full stops of their own, and no space after them.
 * @param {string} text
 */
export function sentencesOf(text) {
  const breaks = sentenceBreaks(text);
  const starts = [0, ...breaks.map(({ to }) => to)];
  return starts.map((start, n) => text.slice(start, breaks[n]?.from)).filter(Boolean);
}

/**
 * Separates a question from the statements that lead up to it. Consecutive questions stay together.
 * @param {string} text
 */
export function splitQuestion(text) {
  const gap = sentenceBreaks(text).findLast(({ from, to }) => {
    const punctuation = text.substring(from - 2, from); // it may include a closing quote
    return to < text.length && !/[?؟？]/.test(punctuation);
  });

  return gap ? { lead: text.slice(0, gap.from), question: text.slice(gap.to) } : { lead: "", question: text };
}

/**
 * True if most of a text's ordinary words run from right to left. Words with a capital or a digit don't count, nor do
 * commands, because `n1`, `AppendEntries` and `x=1` are the same in every language.
 * @param {string} text
 */
export function isRightToLeft(text) {
  const words = text.split(/[^\p{L}\p{M}\d=]+/u).filter((word) => /^[^\p{Lu}\d=]+$/u.test(word));
  const scripts = /[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}]/u;
  return 2 * words.filter((word) => scripts.test(word)).length > words.length;
}

/**
 * Returns the `dir` attribute for an author's text.
 * @param {string} text
 */
export const directionOf = (text) => (isRightToLeft(text) ? "rtl" : "auto");

/**
 * Cuts text to a number of characters, including an ellipsis.
 * @param {string} text
 * @param {number} width
 */
export const truncate = (text, width) => (text.length > width ? `${text.slice(0, width - 1)}…` : text);
