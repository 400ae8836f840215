// Compares the cost of an event in the sandbox with the Diagram tab open and with the Events tab open, early and late
// in a run with random faults.

import { loadEngine } from "../build/engine.mjs";
import { playWithFaults } from "./faults.mjs";
import { atMost, RUNS } from "./measure.mjs";
import { cpuClock, playEvents } from "./page.mjs";

const MINUTE = 60_000_000;
/** The measured events start this long before the last fault, in microseconds. */
const LEAD = 3_000_000;
const EVENTS = 40;
const MAX_RATIO = 1.3;
/** How much more a step may cost after ten minutes than after one. */
const MAX_GROWTH = 1.5;

/**
 * @param {import("./measure.mjs").Table} table
 * @param {import("@playwright/test").Page} page
 * @param {string} address
 */
export async function measureDiagram(table, page, address) {
  const { Run } = await loadEngine();
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(address);
  await page.waitForFunction(() => document.querySelector("consensus-app")?.player?.frame);
  const cpu = await cpuClock(page);

  const stepCosts = [];
  for (const minutes of [1, 10]) {
    const run = Run.fromText("consensus 1\nprotocol raft\nservers 5\n");
    const at = playWithFaults(run, minutes * MINUTE).at - LEAD;
    await page.evaluate((text) => document.querySelector("consensus-app").openText(text, false), run.text());
    run.free();

    for (const [name, play] of Object.entries({ playing: playEvents, stepping: stepEvents })) {
      const least = { events: Number.POSITIVE_INFINITY, diagram: Number.POSITIVE_INFINITY };
      for (let turn = 0; turn < 2 * RUNS; turn += 1) {
        const tab = turn % 2 ? "diagram" : "events";
        await page.evaluate(rewind, { tab, at });
        const before = await cpu();
        await page.evaluate(play, { count: EVENTS, at, crowd: 0 });
        least[tab] = Math.min(least[tab], ((await cpu()) - before) / EVENTS);
      }

      table.row(`${name} one event after ${minutes} min, with Events`, least.events, "ms");
      table.row("  with Diagram", least.diagram, "ms");
      table.row("  ratio", least.diagram / least.events, "×", atMost(MAX_RATIO));
      if (play === stepEvents) stepCosts.push(least.events);
    }
  }

  table.row("a step after 10 min, relative to 1 min", stepCosts[1] / stepCosts[0], "×", atMost(MAX_GROWTH));
}

/**
 * Runs in the page. Opens a tab at a time, and forgets the future so that every event is new.
 * @param {{ tab: string, at: number }} scene
 */
async function rewind({ tab, at }) {
  const app = document.querySelector("consensus-app");
  const { player, page } = app;
  Reflect.deleteProperty(player, "isTicking"); // `playEvents` overrides it
  app.address.writeSoon = () => {};
  page.sandbox.stepper.closeCard();

  await player.move((cursor) => cursor.seekTime(at));
  await player.run.setVisited({ time: at, steps: player.frame.position });
  await page.sandbox.reveal(tab);
  await app.settled();
}

/**
 * Runs in the page. Presses Step, which replaces the Events tab with the step's card, and waits for each result.
 * @param {{ count: number }} options
 */
async function stepEvents({ count }) {
  const app = document.querySelector("consensus-app");
  for (let n = 0; n < count; n += 1) {
    await app.page.sandbox.move("step");
    await app.settled();
  }
}
