// Answers the first story's challenge. Whatever the user does there, the headline says whether x=1 is safe.

import { plainText } from "../../views/player/commands.js";

/** @import { Headline, SentencePart } from "../../engine/types" */

/** The write that the user is challenged to lose, which is the story's first. */
const WRITE = "x=1";
/** The number of characters that the engine allows a headline's details. */
const MAX_DETAILS = 138;

/** @type {(text: string) => SentencePart} */
const plain = (text) => ({ kind: "plain", text });

/**
 * Returns a headline whose details end with the state of x=1, in place of anything else that they say about it.
 * They can't start with it, because their first sentences refer back to the title.
 * @param {Headline} headline
 * @returns {Headline}
 */
export function withChallenge(headline) {
  const verdict = headline.firstWrite;
  if (verdict[0]?.text !== WRITE) return headline;

  /** @param {SentencePart[]} sentence */
  const isAboutIt = ([subject]) =>
    subject.kind === "entry" && subject.text === WRITE && subject.state === "committed";
  const sentences = [...headline.sentences.filter((sentence) => !isAboutIt(sentence)), verdict];
  while (sentences.length > 2 && sentences.map(plainText).join(" ").length > MAX_DETAILS)
    sentences.splice(-2, 1);

  return {
    ...headline,
    sentences,
    body: sentences.flatMap((one, n) => (n > 0 ? [plain(" "), ...one] : one)),
  };
}
