// A student who makes a puzzle's own moves must be led to “Solved” by the main button, and their link must replay them.

import { afterEach, expect, test, vi } from "vitest";
import { lesson, puzzleKeys } from "../../../www/content/scenarios.js";
import { move } from "../../../www/views/player/controls.js";
import { Run } from "../engines.js";
import { Screen } from "./screen.js";

afterEach(() => vi.useRealTimers());

/** The most seconds of screen time that it may take to see a solution work. */
const PATIENCE = 120;

/** Returns the goal's line, and the moves of “Show me one way” with their times. */
function solutionOf(text) {
  const run = Run.fromText(text);
  const { story } = run.info();
  const { line } = story.find(({ kind }) => kind === "goal");
  run.seekLine(line);
  const start = run.frame().position;

  run.seekLine(story.at(-1).line);
  const { actions } = run.window(0, run.frame().at + 1, 1, "time");
  return { line, moves: actions.filter(({ position }) => position > start) };
}

/** Presses a button whenever playback has stopped, until the puzzle is solved. */
async function pressUntilSolved(screen, press) {
  for (let n = 0; n < PATIENCE && !screen.player.frame.attempt?.reached; n += 1) {
    if (!screen.player.isPlaying) await screen.wait(press());
    await screen.pass(1_000);
  }
  expect(screen.content.headline).toMatch(/^Solved in \d/);
}

test.each(puzzleKeys())("%s is solved with the main button, and its link replays the moves", async (key) => {
  const text = await lesson(key);
  const { line, moves } = solutionOf(text);
  const screen = await Screen.open(text);
  const { player, presenter } = screen;
  await screen.wait(player.move((cursor) => cursor.seekLine(line)));
  screen.draw();

  for (const { at, text } of moves)
    await screen.wait(
      player.move(async (cursor) => {
        if (cursor.frame.at < at) await cursor.runTo(at);
        await presenter.actAndPlay(cursor, ["act", [text]]);
      }),
    );
  await pressUntilSolved(screen, () => {
    expect(screen.content.offer.words).not.toBe("Try again");
    return presenter.performOffer(screen.content.offer.kind);
  });

  const other = await Screen.open({ link: await screen.wait(player.run.do("toLink", false)) });
  await pressUntilSolved(other, () => move(other.player, "play"));
  expect(other.player.frame.attempt.moves).toBe(player.frame.attempt.moves);
});
