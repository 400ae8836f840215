// Answers the first story's challenge. Whatever the user does there, the headline says whether x=1 is safe.

import { plainText } from "../../views/player/commands.js";
import { isWrite } from "../../views/player/story/key-steps.js";

/** @import { Cell, Frame, Headline, SentencePart } from "../../engine/types" */

/** The write that the user is challenged to lose, and its index in the log. */
const WRITE = { key: "x", chip: "x=1", index: 1 };
/** The number of characters that the engine allows a headline's details. */
const MAX_DETAILS = 138;

/** @type {(text: string) => SentencePart} */
const plain = (text) => ({ kind: "plain", text });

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
  const verdict = isSaved && verdictOn(frame);
  if (!verdict) return headline;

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
 * @param {Frame} frame
 * @returns {SentencePart[] | null} null if the log has grown too long for the frame to show the entry
 */
function verdictOn({ nodes, clients, off, log }) {
  /** @type {(text: string, state?: "committed" | "discarded") => SentencePart[]} */
  const sentence = (text, state = "committed") => [
    { kind: "entry", text: WRITE.chip, state },
    plain(` ${text}`),
  ];

  const isReplaced = clients
    .flatMap(({ ops }) => ops)
    .some(
      ({ key, chip, kind, outcome, replyKind }) =>
        key === WRITE.key &&
        chip !== WRITE.chip &&
        isWrite({ content: kind }) &&
        outcome === "ok" &&
        replyKind !== "refused",
    );
  if (isReplaced) return sentence("was replaced by a later write, not lost.");
  if (log.from > WRITE.index) return null;

  const disks = nodes.filter(({ cells }) => cells.some(isCopyOnDisk)).length;
  const count = `${disks} of ${nodes.length} disks`;
  if (disks === 0) return sentence("isn't on any disk.", "discarded");
  if (2 * disks <= nodes.length) return sentence(`is at risk: it's on only ${count}.`);
  return sentence(off.length > 0 ? `is still on ${count}.` : `is safe on ${count}.`);
}

/** @param {Cell} cell */
function isCopyOnDisk({ index, snapshotFrom, chosen, durable, damaged }) {
  const isCopy = snapshotFrom === undefined ? index === WRITE.index && chosen : index >= WRITE.index;
  return isCopy && durable && !damaged;
}
