import { expect, test } from "vitest";
import { Clock } from "./clock.js";

/**
 * The events that bring a clock into each state.
 * @type {Record<string, Parameters<Clock["send"]>[0][]>}
 */
const WAYS = { rests: [], passes: ["play"], leads: ["go"], paused: ["play", "stop"] };

/** Each transition: the initial state, the event and the resulting state. */
const STEPS = [
  "rests act passes",
  "passes jump rests",
  "passes rest rests",
  "paused act paused", // a user who paused playback has to resume it
  "paused rest paused",
  "paused play passes",
  "paused leave rests",
  "leads jump leads",
  "leads arrive passes",
  "rests arrive rests", // a navigation that was stopped doesn't resume playback on arrival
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
  expect(clock.passes).toBe(false);
  clock.release("answer");
  expect(clock.passes).toBe(true);
});
