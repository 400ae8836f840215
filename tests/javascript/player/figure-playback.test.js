// Checks that a figure's playback doesn't depend on when its frames are drawn. The engine takes longer than a frame.

import { expect, test } from "vitest";
import { partsOf } from "../../../www/playground/embed/attributes.js";
import { Figure } from "../../../www/playground/embed/figure.js";
import { LiveFigure } from "../../../www/playground/embed/live.js";
import { FigureSteps } from "../../../www/playground/embed/steps.js";
import { readingTime } from "../../../www/views/player/captions.js";
import { Screen } from "./screen.js";

const FIRST =
  "Three servers have just started. None of them leads yet, so each waits for its timer to expire.";
const STORY = `consensus 1
protocol raft
caption "${FIRST}"
until leader within 2s
caption "One of them has won."
submit x=1
run 500ms
caption "The write is committed."
`;

class FigureScreen extends Screen {
  host = { hasAttribute: (name) => name === "autoplay" };
  opener = { cameFrom: null, opening: Promise.resolve() };
  shown = partsOf(null);
  steps = new FigureSteps(this);
  live = new LiveFigure(this);
  isInView = true;
  followRun = Figure.prototype.followRun;
  followAutoplay = Figure.prototype.followAutoplay;
  onVisibilityChange = Figure.prototype.onVisibilityChange;

  get run() {
    return this.player.run;
  }

  draw() {
    Figure.prototype.advance.call(this, this.now);
  }

  /** Makes a move, and keeps drawing until well after it has finished. */
  async move(make) {
    await Promise.all([this.player.move(make), this.pass(600)]);
  }
}

async function openAtStep(text, index) {
  const figure = await FigureScreen.open(text);
  await figure.steps.onRunOpened();
  await figure.move((cursor) => figure.steps.goTo(cursor, index));
  return figure;
}

test.each([STORY, STORY.replace(/^caption .*\n/gm, "$&stop\n")])(
  "going to the last step after an action doesn't start playback (%#)",
  async (text) => {
    const figure = await openAtStep(text, 1);
    await figure.move((cursor) => cursor.act(["crash", ["leader"]]));
    await figure.move((cursor) => figure.steps.goTo(cursor, 2));
    expect([figure.story.now, figure.player.state]).toEqual([2, "idle"]);
  },
);

test.each([true, false])(
  "autoplay waits for a first caption that has been drawn (in view: %s)",
  async (isInView) => {
    const figure = await openAtStep(STORY, 0);
    figure.onVisibilityChange(isInView);
    figure.followAutoplay();
    if (!isInView) await figure.pass(10_000);
    figure.onVisibilityChange(true);

    await figure.pass(readingTime(FIRST) - 100);
    expect(figure.player.at).toBe(0);
    await figure.pass(1_000);
    expect(figure.player.at).toBeGreaterThan(0);
  },
);
