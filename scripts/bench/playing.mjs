// Measures the main thread's work per frame during playback at 60 frames per second. A frame never waits for
// the worker, because the worker's response is drawn in the following frame.

import { atMost, bestOfMedians, bestOfP95s, RUNS } from "./measure.mjs";
import { CROWD, CROWDED_AT, crowded, PLAYING_FROM, playing } from "./scenarios.mjs";

/** @import { Page } from "@playwright/test" */

const FRAME_MS = 1000 / 60;
/** The names of the Chromium trace events that count as script time. These events can be nested. */
const SCRIPT = [
  "FunctionCall",
  "FireAnimationFrame",
  "RunMicrotasks",
  "TimerFire",
  "HandlePostMessage",
  "EventDispatch",
  "EvaluateScript",
  "MinorGC",
  "MajorGC",
];
const LAYOUT = ["UpdateLayoutTree", "Layout"];

/**
 * @typedef {object} Scene
 * @property {string} text the scenario
 * @property {number} from the start time in microseconds
 * @property {number} speed the playback speed
 * @property {number} frames the number of frames to measure
 * @property {number} warm the number of warm-up frames to discard
 */

/**
 * @typedef {{ name: string, ph: string, pid: number, tid: number, ts: number, dur: number, tdur?: number }}
 *   TraceEvent
 */

/** @type {Scene} */
const BUSY = { text: playing(), from: PLAYING_FROM, speed: 1, frames: 240, warm: 60 };
/** Fast enough for an event every other frame, and short enough that most messages stay in flight. */
const CROWDED = { text: crowded(), from: CROWDED_AT, speed: 2, frames: 24, warm: 4 };

/**
 * @param {import("./measure.mjs").Table} table
 * @param {Page} page
 * @param {string} address
 */
export async function measurePlaying(table, page, address) {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.addInitScript(fixFrameRate, FRAME_MS);
  await page.goto(address);
  await page.waitForFunction(() => document.querySelector("consensus-app")?.player?.frame);

  const crowd = await measureScene(page, CROWDED, [...SCRIPT, ...LAYOUT]);
  const flights = await page.evaluate(
    () => document.querySelector("consensus-app").player.frame.messages.length,
  );
  if (flights < CROWD) throw new Error(`only ${flights} messages are in flight at the end`);
  const whole = `script and layout per frame, 9 servers and ${flights} to 72 messages, p95`;
  table.row(whole, bestOfP95s(crowd("wall")), "ms");
  table.row("  median", bestOfMedians(crowd("wall")), "ms");

  const few = await measureScene(page, BUSY, SCRIPT);
  table.row("script per frame, 5 servers, p95", bestOfP95s(few("wall")), "ms", atMost(4));
  table.row("  CPU time", bestOfP95s(few("cpu")), "ms");
  table.row("  median", bestOfMedians(few("wall")), "ms");
}

/**
 * Plays a scene `RUNS` times. Returns a function that selects the frames' wall-clock or CPU times.
 * @param {Page} page
 * @param {Scene} scene
 * @param {string[]} counted the names of the trace events to count
 */
async function measureScene(page, scene, counted) {
  const runs = [];
  for (let run = 0; run < RUNS; run += 1) {
    await page.evaluate(open, scene);
    const events = await traced(page, () => page.evaluate(play, scene.warm + scene.frames));
    runs.push(workOfFrames(events, counted).slice(scene.warm));
  }
  return (part) => runs.map((frames) => frames.map((frame) => frame[part]));
}

/**
 * Runs in the page. Advances the animation clock by a fixed step per frame, whatever the real frame rate.
 * @param {number} step in milliseconds
 */
function fixFrameRate(step) {
  const real = window.requestAnimationFrame.bind(window);
  let now = 0;
  let last = 0;
  window.framesDrawn = 0;
  window.requestAnimationFrame = (draw) =>
    real((time) => {
      if (time !== last) {
        last = time;
        now += step;
        window.framesDrawn += 1;
      }
      draw(now);
    });
}

/**
 * Runs in the page. Opens a scene at its start time.
 * @param {Scene} scene
 */
async function open({ text, from, speed }) {
  const app = document.querySelector("consensus-app");
  await app.openText(text, false);
  await app.player.move((cursor) => cursor.seekTime(from));
  app.player.setSpeed(speed);
}

/**
 * Runs in the page. Plays some frames, and returns the number of messages still in flight.
 * @param {number} frames
 */
async function play(frames) {
  const { player } = document.querySelector("consensus-app");
  const end = window.framesDrawn + frames;
  player.play();
  while (window.framesDrawn < end) await new Promise(requestAnimationFrame);
  player.stopUntilAction();
  return player.frame.messages.length;
}

/**
 * Records a Chromium trace while `work` runs.
 * @param {Page} page
 * @param {() => Promise<unknown>} work
 * @returns {Promise<TraceEvent[]>}
 */
async function traced(page, work) {
  const browser = page.context().browser();
  await browser.startTracing(page, { categories: ["devtools.timeline", "v8"] });
  await work();
  return JSON.parse((await browser.stopTracing()).toString()).traceEvents;
}

/**
 * Sums the wall-clock and CPU milliseconds of the counted events in each frame.
 * @param {TraceEvent[]} events
 * @param {string[]} counted
 */
function workOfFrames(events, counted) {
  const thread = ({ pid, tid }) => `${pid} ${tid}`;
  const drawn = events.filter(({ name }) => name === "FireAnimationFrame");
  const page = mostFrequent(drawn.map(thread));
  const isOnPageThread = (event) => event.ph === "X" && thread(event) === page;
  const starts = [...new Set(drawn.filter(isOnPageThread).map(({ ts }) => ts))].sort((a, b) => a - b);
  const frames = starts.map(() => ({ wall: 0, cpu: 0 }));
  for (const { ts, dur, tdur = dur } of outermost(
    events.filter((event) => isOnPageThread(event) && counted.includes(event.name)),
  )) {
    const frame = frames[starts.findLastIndex((start) => start <= ts)];
    if (!frame) continue;
    frame.wall += dur / 1e3;
    frame.cpu += tdur / 1e3;
  }
  return frames;
}

/** @param {string[]} names */
function mostFrequent(names) {
  const counts = new Map();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].toSorted(([, a], [, b]) => b - a)[0]?.[0];
}

/**
 * Returns the events that aren't nested inside another one.
 * @param {TraceEvent[]} events
 */
function outermost(events) {
  const list = [];
  let end = -1;
  for (const event of events.toSorted((a, b) => a.ts - b.ts || b.dur - a.dur)) {
    if (event.ts < end) continue;
    list.push(event);
    end = event.ts + event.dur;
  }
  return list;
}
