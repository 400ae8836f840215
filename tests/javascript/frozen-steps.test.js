// Pages and scripts refer to steps and answers by number, so a published number must keep its meaning.
//
// Each line of tests/data/frozen/steps.txt is a story's address, or the link to a run without captions, followed by its
// steps. A step is its position and the start of the run's fingerprint there, or its time in a comparison. A question
// adds its right answer and the number of answers, as in `=1/3`.

import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { loadEngine } from "../../scripts/build/engine.mjs";
import { comparisonRun } from "../../www/engine/comparison/run.js";
import { DirectEngine } from "../../www/engine/direct.js";
import { FigureSteps } from "../../www/playground/embed/steps.js";
import { lineOfStep, stepsOf } from "../../www/views/player/story/story.js";
import { root, scenarios } from "./engines.js";

const FILE = new URL("tests/data/frozen/steps.txt", root);
const { Run, Beside } = await loadEngine();

const nameOf = (file) => path.basename(file, ".scenario");
const storiesIn = (folder, addressOf) => scenarios(folder).map((one) => [addressOf(one.path), one.text]);
const stories = new Map([
  ...storiesIn("www/lessons", nameOf),
  ...storiesIn("www/content/starts", (file) => `starts/${nameOf(file)}`),
  ...storiesIn("www/content/rules", (file) => `rules/${path.basename(path.dirname(file))}/${nameOf(file)}`),
]);

const frozen = new Map(
  readFileSync(FILE, "utf8")
    .trimEnd()
    .split(/\r?\n/)
    .map((line) => line.split(" "))
    .map(([address, ...steps]) => [address, steps]),
);

const eventAt = (run) => `${run.frame().position}:${run.fingerprint().slice(0, 4)}`;

function storySteps(text) {
  const isComparison = /^compare /m.test(text);
  const run = isComparison ? comparisonRun(Beside.fromText(text)) : Run.fromText(text);
  const info = run.info();

  // A question is only settled at a later step.
  const answers = new Map();
  const steps = stepsOf(info).map(({ line }) => {
    run.seekLine(lineOfStep(info.story, line));
    const { at, question } = run.frame();
    if (question) answers.set(question.line, `=${question.right}/${question.answers.length}`);
    return { line, event: isComparison ? `${at}us` : eventAt(run) };
  });

  run.free();
  return steps.map(({ line, event }) => event + (answers.get(line) ?? ""));
}

async function automaticSteps(link) {
  const run = Run.fromLink(link);
  const player = { frame: run.frame(), at: 0 };
  const steps = new FigureSteps({ run: new DirectEngine(Run, run), player, story: { steps: [] } });
  await steps.onRunOpened();

  const events = steps.events.map(({ position }) => {
    run.seek(position);
    return eventAt(run);
  });
  run.free();
  return events;
}

test("every published step leads to the same event, and every question has the same right answer", async () => {
  const current = new Map([...stories].map(([address, text]) => [address, storySteps(text)]));
  for (const address of frozen.keys())
    if (address.startsWith("#")) current.set(address, await automaticSteps(address));

  const published = [...frozen].map(([address, { length }]) => [
    address,
    current.get(address)?.slice(0, length),
  ]);
  expect(new Map(published)).toEqual(frozen);

  if (process.env.FREEZE)
    writeFileSync(FILE, [...current].map((line) => `${line.flat().join(" ")}\n`).join(""));
});
