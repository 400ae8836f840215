// Checks that no engine result shown on the page reveals the rule that the quiz asks for.

import { expect, test } from "vitest";
import { loadEngine } from "../../scripts/build/engine.mjs";
import { recordedStory } from "../../www/content/rule-stories.js";
import { disguised, quizRules } from "../../www/playground/modes/quiz/mode.js";
import { hideAnswer } from "../../www/playground/search/hide-answer.js";
import { textOf } from "./sources.js";

const { Run } = await loadEngine();

/** The run is queried at every nth step. */
const STRIDE = process.env.CAMPAIGN === "full" ? 1 : 12;

/** A quiz waits at its only stop, and a story at several. */
function isAtEnd(run) {
  const { scriptDone, pause } = run.frame();
  return scriptDone || pause?.does === "restore" || (pause !== null && run.info().story.length === 1);
}

/** Returns the results of the page's queries at the sampled steps of a run. */
async function answers(run, cover) {
  const calls = [
    ["info"],
    ["frame"],
    ["moments", [0, 5_000]],
    ["rules"],
    ["appliedRules", [5]],
    ["explain", [1]],
    ["branches"],
    ["toText"],
  ];
  const ask = async (wanted) => wanted.map(([method, args = []]) => run[method](...args));
  const all = [];
  for (let step = 0, isOver = false; !isOver; step += 1) {
    isOver = isAtEnd(run) || !run.step();
    if (step % STRIDE && !isOver) continue;
    const results = await ask(calls);
    all.push(cover ? await hideAnswer(calls, results, ask) : results);
  }
  return all;
}

test("the quiz only asks about the safety rules in the open boxes", () => {
  const run = Run.fromText(recordedStory("raft", "up-to-date-log"));
  const keys = quizRules(run.rules(), run.sheet()).map(({ key }) => key);
  expect(keys).toContain("up-to-date-log");
  expect(keys).not.toContain("joint-consensus");
  expect(keys).not.toContain("random-timeout");
});

const CASES = [
  ["raft", "up-to-date-log"],
  ["raft", "more-than-half"],
  ["raft", "one-vote-per-term"],
  ["raft", "count-after-confirmation"],
  ["paxos", "adopt-reported-value"],
  ["paxos", "decide-on-majority"],
];

test.each(CASES)("a run of %s without %s doesn't reveal which rule is off", async (protocol, key) => {
  const text = recordedStory(protocol, key);
  const rule = Run.fromText(text)
    .rules()
    .find((one) => one.key === key);
  const leaks = (all) =>
    [key, rule.words, rule.whenOff].filter((words) => JSON.stringify(all).includes(words));
  expect(leaks(await answers(Run.fromText(text), false)).length).toBeGreaterThan(1);
  expect(leaks(await answers(Run.fromText(textOf(disguised(text))), true))).toEqual([]);
});

test("rule explanations and violations are hidden until the user has guessed", async () => {
  const run = Run.fromText(textOf(disguised(recordedStory("raft", "up-to-date-log"))));
  const said = new Set();
  do {
    const { position } = run.frame();
    if (position)
      for (const { text, verdict } of run.explain(position).sentences) said.add(`${verdict}: ${text}`);
  } while (!isAtEnd(run) && run.step());
  const overridden = [...said]
    .filter((words) => words.startsWith("overridden: "))
    .map((words) => words.slice(12));
  expect(overridden).not.toEqual([]);
  run.seek(0);
  const all = await answers(run, true);
  const shown = JSON.stringify(all);
  for (const words of overridden) expect(shown).not.toContain(words);
  expect(run.frame().checks.broken.map(({ key }) => key)).toContain("leader-completeness");
  expect(all.at(-1)[1].checks.broken).toEqual([]);
});

test.each(["why", "toLink", "shared", "scenarioForAnswer"])(
  "%s is refused until the user has guessed",
  async (method) => {
    await expect(hideAnswer([[method, []]], ["x"], async () => [])).rejects.toThrow("give the answer away");
  },
);
