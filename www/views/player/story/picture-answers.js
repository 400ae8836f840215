// Lets the user answer a question by clicking on the picture. Each answer starts with the thing to click: a
// server (`n2: it is alive`), an entry (`x=1: it comes last`) or a commit point
// (`Up to x=1: a majority has it`). Every chapter of the course ends with such a question, and its title ends
// with a question mark.

/** @import { Answer, Cell, Frame } from "../../../engine/types" */

/** The prefix of an answer that names a commit point. */
const LINE = "Up to ";
/** Matches the stage target of a clickable entry and captures the answer's index. */
const TARGET = /^answer (\d+)$/;

/**
 * Returns the answers to the question at which the story is paused.
 * @param {Pick<Frame, "onStory" | "pause">} frame
 */
export function openAnswers({ onStory, pause }) {
  return onStory && pause?.kind === "ask" ? pause.answers : [];
}

/**
 * True if a question asks how far a log is committed.
 * @param {Answer[]} answers
 */
export function asksForLine(answers) {
  return answers.some(({ text }) => text.startsWith(LINE));
}

/**
 * Returns the index of the answer that names an entry or the commit line after it, or −1.
 * @param {Answer[]} answers
 * @param {Pick<Cell, "chip">} cell
 */
export function answerOfEntry(answers, { chip }) {
  const line = asksForLine(answers) ? LINE : "";
  return answerNamed(answers, `${line}${chip}`);
}

/**
 * Returns the index of the answer that consists of `name`, optionally followed by a colon and a reason.
 * @param {Answer[]} answers
 * @param {string} name
 */
export function answerNamed(answers, name) {
  return answers.findIndex(({ text }) => text === name || text.startsWith(`${name}:`));
}

/**
 * True if the question is answered by clicking an entry.
 * @param {Frame} frame
 */
export function asksForEntry(frame) {
  const answers = openAnswers(frame);
  return (
    answers.length > 0 &&
    frame.nodes.some(({ cells }) => cells.some((cell) => answerOfEntry(answers, cell) >= 0))
  );
}

/**
 * Returns the stage target for an answer.
 * @param {number} answer the answer's index
 */
export function targetOfAnswer(answer) {
  return `answer ${answer}`;
}

/**
 * True if a stage target is an entry that answers the question.
 * @param {string} target
 */
export function isAnswer(target) {
  return TARGET.test(target);
}

/**
 * Returns the index of the answer that the user clicked on the picture, or −1.
 * @param {Answer[]} answers
 * @param {string} target a server name or a result of `targetOfAnswer`
 */
export function answerAt(answers, target) {
  const [, entry] = TARGET.exec(target) ?? [];
  return entry ? Number(entry) : answers.findIndex(({ place }) => place === target);
}
