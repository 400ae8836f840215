import { expect, test } from "vitest";
import { Run, scenarios } from "../../../tests/unit/engines.js";
import { lineOfStep, stepsOf } from "../player/story/story.js";
import { gridOf } from "./model.js";
import { reserveFor } from "./reserve.js";
import { surveyOf } from "./survey.js";

const LOG_REPAIR = "a-leader-makes-six-messy-logs-its-own";

function surveyed(key) {
  const run = Run.fromText(scenarios("www/lessons").find(({ path }) => path.includes(key)).text);
  const info = run.info();
  const steps = stepsOf(info);
  const frames = steps.map(({ line }) => {
    run.seekLine(lineOfStep(info.story, line));
    return run.frame();
  });
  return {
    info,
    survey: surveyOf(
      info,
      frames,
      steps.map(({ text }) => text),
    ),
  };
}

test.each([
  ["is about an election", "a-majority-of-votes-makes-a-leader", { needsRing: true, needsLogs: false }],
  ["has conflicting logs", LOG_REPAIR, { needsRing: false, needsLogs: true }],
  ["asks for an entry", "how-much-is-safe", { needsRing: false, needsLogs: true }],
  ["also cuts a link", "which-write-will-stay", { needsRing: true, needsLogs: true }],
  ["names an index and a client", "three-servers-agree-on-one-command", { needsRing: true, needsLogs: true }],
  ["decides one value", "which-value-will-be-chosen", { needsRing: true, needsLogs: false }],
])("the picture of a lesson that %s", (_, key, needs) => {
  expect(surveyed(key).survey).toMatchObject(needs);
});

test.each([366, 930])("at a width of %i, Log repair has the same twelve columns at every step", (width) => {
  const { info, survey } = surveyed(LOG_REPAIR);
  const grid = { info, width, size: 13, names: 34 };
  const reserve = reserveFor(survey.steps, grid);

  const layouts = survey.steps.map((step) => {
    const { columns } = gridOf({ ...step, ...grid, reserve, repeatsTerms: true });
    return columns.map((column) => `${column.title}:${column.width}`).join(" ");
  });
  expect(new Set(layouts).size).toBe(1);
  expect(layouts[0].replaceAll(/:\d+/g, "")).toBe("1 2 3 4 5 6 7 8 9 10 11 12");
});
