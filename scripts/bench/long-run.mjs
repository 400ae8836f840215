// Compares the cost of a frame of playback early and late in a run with random faults. It counts the CPU time of the
// page's whole process, because the worker's share can grow as much as the main thread's.

import { loadEngine } from "../build/engine.mjs";
import { playWithFaults } from "./faults.mjs";
import { atMost } from "./measure.mjs";

/** @import { Page } from "@playwright/test" */

const FEW_ACTIONS = 100;
const MANY_ACTIONS = 8_700;
const MAX_GROWTH = 2;

/** Ten seconds of playback, which is long enough to include work that is only done now and then. */
const FRAMES = 600;
const WARM_UP_FRAMES = 60;
const FRAME_MS = 1000 / 60;
/** The speed at which simulated time passes in real time. It brings two faults a second. */
const SPEED = 1 / 0.15;

/**
 * @param {import("./measure.mjs").Table} table
 * @param {Page} page
 * @param {string} address
 */
export async function measureLongRun(table, page, address) {
  await page.setViewportSize({ width: 1280, height: 800 });
  // With the clock in our hands, a busy machine plays the same frames as an idle one.
  await page.addInitScript(() => {
    globalThis.playgroundTestControls = { screenTime: 0, seed: 1 };
  });

  const early = await frameCosts(page, address, FEW_ACTIONS);
  const late = await frameCosts(page, address, MANY_ACTIONS);

  for (const scene of Object.keys(early)) {
    table.row(`a frame after ${FEW_ACTIONS} actions, ${scene}`, early[scene], "ms");
    table.row(`  after ${MANY_ACTIONS.toLocaleString("en")} actions`, late[scene], "ms");
    table.row("  ratio", late[scene] / early[scene], "×", atMost(MAX_GROWTH));
  }
}

/**
 * Returns the mean CPU time of a frame in each scene, in milliseconds.
 * @param {Page} page
 * @param {string} address
 * @param {number} actions how many the run starts with
 * @returns {Promise<Record<string, number>>}
 */
async function frameCosts(page, address, actions) {
  const { Run } = await loadEngine();
  const run = Run.fromText("consensus 1\nprotocol raft\nservers 5\n");
  const { at } = playWithFaults(run, Number.POSITIVE_INFINITY, actions);
  const text = run.text();
  run.free();

  await page.goto(`${address}?play=free`);
  await page.waitForFunction(() => document.querySelector("consensus-app")?.player?.frame);
  await page.keyboard.press("Shift"); // the page only keeps its address up to date once the user has acted
  await page.evaluate(open, { text, at });

  const stopped = await frameCost(page);
  await page.evaluate(() => document.querySelector("consensus-app").page.modes.open("chaos"));
  return { "once the faults have stopped": stopped, "while faults arrive": await frameCost(page) };
}

/** @param {Page} page */
async function frameCost(page) {
  const scene = { speed: SPEED, frameMs: FRAME_MS };
  await page.evaluate(play, { ...scene, frames: WARM_UP_FRAMES });

  const before = await rendererCpu(page);
  await page.evaluate(play, { ...scene, frames: FRAMES });
  return ((await rendererCpu(page)) - before) / FRAMES;
}

/**
 * Returns the CPU time that the browser's pages and their workers have used so far, in milliseconds.
 * @param {Page} page
 */
async function rendererCpu(page) {
  const session = await page.context().browser().newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  await session.detach();

  const renderers = processInfo.filter(({ type }) => type === "renderer");
  return renderers.reduce((sum, { cpuTime }) => sum + cpuTime * 1e3, 0);
}

/**
 * Runs in the page. Opens a run at its last action.
 * @param {{ text: string, at: number }} scene
 */
async function open({ text, at }) {
  const app = document.querySelector("consensus-app");
  await app.openText(text, false);
  await app.player.move((cursor) => cursor.runTo(at));
  await app.settled();
}

/**
 * Runs in the page. Plays and draws some frames.
 * @param {{ speed: number, frameMs: number, frames: number }} scene
 */
async function play({ speed, frameMs, frames }) {
  const app = document.querySelector("consensus-app");
  app.player.setSpeed(speed, true);
  app.player.play();

  for (let frame = 0; frame < frames; frame += 1) {
    await app.playFor(frameMs);
    await new Promise(requestAnimationFrame);
  }
  if (app.player.state !== "started") throw new Error("playback stopped early");
}
