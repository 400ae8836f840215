// Checks the sequence diagram of every step of the lessons and rule stories, and of runs with random faults.

import { expect, test } from "vitest";
import { linesOf } from "../../../www/playground/modes/chaos/chaos.js";
import { hash32 } from "../../../www/playground/search/shuffle.js";
import { layoutOf } from "../../../www/views/diagram/layout.js";
import { lineOfStep, stepsOf } from "../../../www/views/player/story/story.js";
import { drawnMessages, isLookedAt } from "../../../www/views/stage/spotlight.js";
import { Run, scenarios } from "../engines.js";
import { layoutErrorsOf, movedRows } from "./layout-errors.js";

const WIDTHS = [640, 375];
const SEEDS = process.env.CAMPAIGN === "full" ? 30 : 3;
const PROTOCOLS = ["raft", "paxos", "multi-paxos", "zab"];

test.each(["www/lessons", "www/content/rules"])("every step in %s is drawn in its true order", (folder) => {
  const faults = [];
  for (const { path, text } of scenarios(folder)) {
    const run = Run.fromText(text);
    const info = run.info();
    for (const [n, { line }] of stepsOf(info).entries()) {
      run.seekLine(lineOfStep(info.story, line));
      const frame = run.frame();
      const { position } = frame;
      const history = run.diagramEvents(position, 400, "");
      const layouts = WIDTHS.map((width) => layoutOf(history, info, width));

      const drawn = layouts[0].arrows.map(({ message }) => message.id);
      const missing = drawnMessages(frame).filter(
        (message) => isLookedAt(message, frame) && !drawn.includes(message.id),
      );
      const found = [
        ...layouts.flatMap(layoutErrorsOf),
        ...missing.map(({ id }) => `message ${id} is missing`),
      ];
      faults.push(...found.map((fault) => `${path}, step ${n + 1}: ${fault}`));
    }
    run.free();
  }
  expect(faults).toEqual([]);
});

/** Plays random faults on a network that loses, delays and duplicates messages. */
function randomRun(protocol, seed) {
  const run = Run.fromText(`consensus 1
protocol ${protocol}
servers ${[3, 5, 9][seed % 3]}
clients 2
seed ${seed}
network latency 5ms..40ms loss 10% duplicate 10% reorder 10%
`);
  let drawn = 0;
  for (let turn = 1; turn <= 16; turn += 1) {
    run.run(turn * 200_000);
    for (const line of linesOf(run.frame(), (end) => hash32(seed, ++drawn) % end)) run.act(line);
  }
  return run;
}

const RUNS = PROTOCOLS.flatMap((protocol) => Array.from({ length: SEEDS }, (_, n) => [protocol, n + 1]));

test.each(RUNS)(
  "%s with seed %i is drawn in its true order, and finished rows don't move",
  (protocol, seed) => {
    const run = randomRun(protocol, seed);
    const info = run.info();
    const { position } = run.frame();
    const { events, clients } = run.diagramEvents(position, 300, "");

    const traced = run
      .events(events[0].position, events.length - 1)
      .map(({ ended }) => new Set(ended.map(({ id }) => id)));
    expect(events.slice(1).map(({ delivered, lost }) => new Set([...delivered, ...lost]))).toEqual(traced);
    expect(layoutErrorsOf(layoutOf(run.diagramEvents(position, 2_000, ""), info, 640))).toEqual([]);
    run.free();

    const faults = [];
    let before = { rows: [], arrows: [] };
    for (let count = 1; count <= events.length; count += 1) {
      const layout = layoutOf({ events: events.slice(0, count), clients }, info, 375);
      faults.push(...movedRows(before, layout).map((key) => `${key} moves at ${events[count - 1].position}`));
      if (count % 25 === 0) faults.push(...layoutErrorsOf(layout));
      before = layout;
    }
    expect(faults).toEqual([]);
  },
);
