import { expect, test } from "vitest";
import { course } from "../../scripts/build/course.mjs";
import { PROTOCOLS } from "../../www/content/protocols.js";
import { RULES_TAUGHT } from "../../www/content/rule-lessons.js";
import { openingRun } from "../../www/content/rule-stories.js";
import { ruleAnswer } from "../../www/playground/modes/rules/answer-content.js";
import { Run } from "./engines.js";

const chapters = course();
const all = PROTOCOLS.flatMap(({ key: protocol }) => {
  const run = Run.fromText(openingRun(protocol));
  const context = { protocol, sheet: run.sheet(), invariants: run.frame().checks.promises, chapters };
  return run.rules().map((rule) => ({ rule, answer: ruleAnswer(rule, context) }));
});

test("a safety rule's answer names its invariant, and a liveness rule's names progress", () => {
  for (const { rule, answer } of all) {
    const expected = { safety: rule.invariant, liveness: "Progress" }[rule.kind];
    if (expected !== undefined) expect(answer.protects?.name, rule.key).toBe(expected);
  }
});

test("every listed rule and lesson exists, and no rule has two lessons", () => {
  const found = all.map(({ rule, answer }) => `${answer.lesson?.key} ${rule.key}`);
  const listed = Object.values(RULES_TAUGHT)
    .flatMap(Object.entries)
    .flatMap(([lesson, rules]) => rules.map((rule) => `${lesson} ${rule}`));
  expect(listed.filter((pair) => !found.includes(pair))).toEqual([]);
});
