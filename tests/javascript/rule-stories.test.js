// What the six cards claim about their stories.

import { expect, test } from "vitest";
import { FIRST } from "../../www/content/protocols.js";
import { RULE_CARDS } from "../../www/content/rule-cards.js";
import { openingRun, recordedStory } from "../../www/content/rule-stories.js";
import { Run } from "./engines.js";

test("the cards are the rules that the sheet marks as good first rules", () => {
  const { columns } = Run.fromText(openingRun(FIRST)).sheet();
  const starts = columns.flat().flatMap(({ lines }) => lines.filter(({ isGoodStart }) => isGoodStart));
  expect(starts.map(({ rule }) => rule).sort()).toEqual(RULE_CARDS.map(({ rule }) => rule).sort());
});

test.each(RULE_CARDS)("$name: the client that was told x=1 is saved finds that x is missing", ({ rule }) => {
  const run = Run.fromText(recordedStory(FIRST, rule));
  run.seekLine(run.info().struck.restoresAt);

  const [{ ops }] = run.frame().clients;
  expect(ops.map(({ text, outcome }) => `${text}: ${outcome}`)).toEqual(["set x=1: ok", "get x: ok"]);
  expect(ops[1].reply).toBe("nothing there");
});
