import { expect, test } from "vitest";
import { Clock } from "./clock.js";

/**
 * The events that bring a clock into each state.
 * @type {Record<string, Parameters<Clock["send"]>[0][]>}
 */
const WAYS = { idle: [], started: ["play"], seeking: ["go"], paused: ["play", "pause"] };

/** Each transition: the initial state, the event and the resulting state. */
const STEPS = [
  "idle playUnlessPaused started",
  "started jump idle",
  "started stop idle",
  "paused playUnlessPaused paused", // a user who paused playback has to resume it
  "paused stop paused",
  "paused play started",
  "paused reset idle",
  "seeking jump seeking",
  "seeking arrive started",
  "idle arrive idle", // a navigation that was stopped doesn't resume playback on arrival
  "paused arrive paused",
].map((step) => step.split(" "));

test.each(STEPS)("%s, %s: %s", (from, event, to) => {
  const clock = new Clock(() => {});
  for (const one of [...WAYS[from], event]) clock.send(/** @type {any} */ (one));
  expect(clock.state).toBe(to);
});

test("playback is held until the last hold is released", () => {
  const clock = new Clock(() => {});
  clock.send("play");
  for (const hold of ["menu", "answer", "answer"]) clock.hold(hold);
  for (const hold of ["menu", "answer"]) clock.release(hold);
  expect(clock.isTicking).toBe(false);
  clock.release("answer");
  expect(clock.isTicking).toBe(true);
});
