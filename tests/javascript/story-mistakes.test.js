// A figure finds no mistake in a story that Share has written.

import { expect, test } from "vitest";
import { PROTOCOLS } from "../../www/content/protocols.js";
import { DirectEngine } from "../../www/engine/direct.js";
import { Draft } from "../../www/playground/share/story/draft.js";
import { Run } from "./engines.js";
import { randomRun, seededPicker } from "./random-run.js";

const RUNS = process.env.CAMPAIGN === "full" ? 250 : 5;
const engine = new DirectEngine(Run);

async function mistakesOf(draft) {
  const text = await draft.text(engine);
  return Run.failedLines(text).map(({ line, text: message }) => `${text.split("\n")[line - 1]}: ${message}`);
}

const CASES = PROTOCOLS.flatMap(({ key }) => Array.from({ length: RUNS }, (_, n) => [key, n + 1]));

test.each(CASES)(
  "the story of %s's random run %i has no mistake, even with more steps",
  async (key, seed) => {
    const run = randomRun(Run, key, seed);
    const draft = await Draft.propose(engine, run.toText(), run.frame());
    run.free();
    expect(await mistakesOf(draft)).toEqual([]);

    const pick = seededPicker(seed);
    for (let n = 0; n < 3; n += 1) await draft.add(engine, pick(draft.eventsBetween(null, undefined)));
    expect(await mistakesOf(draft)).toEqual([]);
  },
);

test("an election's step only highlights a vote while no other step comes between them", async () => {
  const run = Run.fromText("consensus 1\nprotocol raft\nservers 5\n");
  run.seekTime(1_500_000);
  const draft = await Draft.propose(engine, run.toText(), run.frame());
  const votesShown = async () =>
    (await draft.text(engine)).split("is elected")[1].match(/look message/g).length;
  expect(await votesShown()).toBe(2);

  const { position } = draft.events.find(({ kind }) => kind === "elected");
  run.seek(position - 1);
  const index = await draft.add(engine, { at: run.frame().at, position: position - 1 });
  expect(await votesShown()).toBe(1);

  draft.remove(index);
  expect(await votesShown()).toBe(2);
});
