import { expect, test } from "vitest";
import { AHEAD, Captions, readingTime, WITHOUT } from "./captions.js";

const caption = (
  /** @type {string} */ text,
  /** @type {number} */ position,
  /** @type {object} */ more = {},
) => /** @type {any} */ ({ text, position, grade: "notable", authored: false, ...more });
/** Passes a frame to the captions and returns how long playback waits. */
const waitAfter = (
  /** @type {Captions} */ captions,
  /** @type {any} */ frame,
  isPlaying = true,
  toRead = 0,
) => {
  const player = /** @type {any} */ ({
    frame: { caption: null, told: null, ...frame },
    isPlaying,
    toRead,
    allowReading: (ms) => (player.toRead = ms),
  });
  captions.follow(player);
  return player.toRead;
};

test("playback waits for story captions to be read, but not for events", () => {
  expect(readingTime("n1 leads.")).toBe(2_000);
  expect(readingTime("x".repeat(170))).toBe(10_000);
  const captions = new Captions();
  const said = caption("x".repeat(170), 1, { authored: true });
  expect(waitAfter(captions, { caption: said })).toBe(10_000);
  expect(waitAfter(captions, { caption: said }, true, 500)).toBe(500);
  expect(waitAfter(captions, { told: caption("n1 leads.", 2, { grade: "turning" }) })).toBe(0);
});

test("with a rule off, playback only waits for the opening caption", () => {
  const captions = new Captions();
  const wait = () => {
    const player = /** @type {any} */ ({
      frame: { caption: null },
      isPlaying: true,
      isWithoutRule: true,
      toRead: 0,
      allowReading: (ms) => (player.toRead = ms),
    });
    captions.follow(player);
    return player.toRead;
  };
  const ms = wait();
  for (const opening of [WITHOUT, AHEAD]) expect(ms).toBeGreaterThanOrEqual(readingTime(opening));
  expect(wait()).toBe(0);
});

test("starting playback doesn't wait for a caption that was already visible", () => {
  const captions = new Captions();
  const said = caption("The author says so.", 1, { authored: true });
  waitAfter(captions, { caption: said }, false);
  expect(waitAfter(captions, { caption: said })).toBe(0);
});
