import { expect, test } from "vitest";
import { scenarios } from "../engines.js";
import { Screen } from "./screen.js";

const STARTS = scenarios("www/content/starts").map(({ path, text }) => [
  /([\w-]+)\.scenario$/.exec(path)[1],
  text,
]);
const MAX_MS = 60_000;
/** Delays between presses in milliseconds, from hurried to leisurely. */
const PAUSES = [0, 100, 350, 800, 2_000];

test.each(STARTS)(
  "%s: the story's button leads to the end regardless of the delay between presses",
  async (_, text) => {
    for (const pause of PAUSES) {
      const screen = await Screen.open(text);
      const { story } = screen;
      const pressed = [];
      while (screen.now < MAX_MS && !(story.onStory && story.isOver)) {
        pressed.push(screen.content.offer.words);
        screen.press();
        // The bar ignores presses for 300 ms after a double click.
        await screen.pass(pressed.length % 2 ? pause : Math.max(pause, 300));
      }
      expect(screen.faults).toEqual([]);
      expect(screen.now, `every ${pause} ms: ${pressed.join(", ")}`).toBeLessThan(MAX_MS);
    }
  },
);
