// The answer to a rule's question. The story's last screen and the question's static page both show it, so this
// module must load in Node too.

import { lessonTeaching } from "../../../content/rule-lessons.js";

/** @import { PromiseView, RuleView, SheetView } from "../../../engine/types" */

/**
 * @typedef {object} Answer
 * @property {string} words what the rule requires
 * @property {string} whenOff what a server does without it
 * @property {{ name: string, words: string } | null} protects null for a rule that only belongs to an option
 * @property {string} condition with variables between backticks, or empty
 * @property {string} source a citation
 * @property {{ key: string, title: string } | null} lesson
 */

const PROGRESS = { name: "Progress", words: "Without this rule, the cluster can stall or slow down." };

/**
 * @param {RuleView} rule
 * @param {object} context
 * @param {string} context.protocol the protocol's key
 * @param {SheetView} context.sheet
 * @param {PromiseView[]} context.invariants
 * @param {{ lessons: { key: string, title: string }[] }[]} context.chapters the course
 * @returns {Answer}
 */
export function ruleAnswer(rule, { protocol, sheet, invariants, chapters }) {
  const lines = [...sheet.columns.flat(), ...sheet.folded].flatMap((box) => box.lines);
  const invariant = invariants.find(({ key }) => key === rule.promise);
  const lessonKey = lessonTeaching(protocol, rule.key);

  return {
    words: rule.words,
    whenOff: rule.whenOff,
    protects: rule.kind === "liveness" ? PROGRESS : (invariant ?? null),
    condition: lines.find((line) => line.rule === rule.key)?.condition ?? "",
    source: rule.source,
    lesson: chapters.flatMap(({ lessons }) => lessons).find(({ key }) => key === lessonKey) ?? null,
  };
}
