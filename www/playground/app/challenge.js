// Answers the first story's challenge. Whatever the user does there, the headline says whether x=1 is safe.

import { plainText } from "../../views/player/commands.js";
import { isWrite } from "../../views/player/story/key-steps.js";

/** @import { Frame, Headline, SentencePart } from "../../engine/types" */

/** The write that the user is challenged to lose, which is the story's first. */
const WRITE = { key: "x", chip: "x=1" };
/** The number of characters that the engine allows a headline's details. */
const MAX_DETAILS = 138;

/** @type {(text: string) => SentencePart} */
const plain = (text) => ({ kind: "plain", text });

/** @type {SentencePart[]} */
const REPLACED = [
  { kind: "entry", text: WRITE.chip, state: "committed" },
  plain(" was replaced by a later write, not lost."),
];

/**
 * Returns a headline whose details end with the state of x=1, in place of anything else that they say about it.
 * They can't start with it, because their first sentences refer back to the title.
 * @param {Headline} headline
 * @param {Frame} frame
 * @returns {Headline}
 */
export function withChallenge(headline, frame) {
  const isSaved = frame.clients.some(
    ({ ops: [first] }) => first?.chip === WRITE.chip && first.outcome === "ok",
  );
  if (!isSaved || headline.firstWrite.length === 0) return headline;

  const verdict = isReplaced(frame) ? REPLACED : headline.firstWrite;

  /** @param {SentencePart[]} sentence */
  const isAboutIt = ([subject]) =>
    subject.kind === "entry" && subject.text === WRITE.chip && subject.state === "committed";
  const sentences = [...headline.sentences.filter((sentence) => !isAboutIt(sentence)), verdict];
  while (sentences.length > 2 && sentences.map(plainText).join(" ").length > MAX_DETAILS)
    sentences.splice(-2, 1);

  return {
    ...headline,
    sentences,
    body: sentences.flatMap((one, n) => (n > 0 ? [plain(" "), ...one] : one)),
  };
}

/**
 * True if a later write to the same key has succeeded.
 * @param {Frame} frame
 */
function isReplaced({ clients }) {
  return clients
    .flatMap(({ ops }) => ops)
    .some(
      ({ key, chip, kind, outcome, replyKind }) =>
        key === WRITE.key &&
        chip !== WRITE.chip &&
        isWrite({ content: kind }) &&
        outcome === "ok" &&
        replyKind !== "refused",
    );
}
