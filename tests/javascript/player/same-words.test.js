// What the story bar says is a function of the run, so a link to a moment must say what the screen said there.

import { expect, test } from "vitest";
import { lesson, openingScenario } from "../../../www/content/scenarios.js";
import { captionTextOf } from "../../../www/views/player/story/content.js";
import { Screen } from "./screen.js";

/** Opens a story at its first invitation or goal. */
async function openAtPause(text) {
  const screen = await Screen.open(text);
  const { line } = screen.player.info.story.find(({ kind }) => kind === "invite" || kind === "goal");
  await screen.wait(screen.player.move((cursor) => cursor.seekLine(line)));
  screen.draw();
  return screen;
}

function act(screen, line) {
  return screen.wait(screen.player.move((cursor) => screen.presenter.actAndPlay(cursor, ["act", [line]])));
}

async function wordsOf(screen) {
  await screen.pass(300);
  const { detail, lastAction, about, offer } = screen.content;
  const count = screen.presenter.actionCount;
  return { caption: captionTextOf(screen.content), detail, lastAction, about, offer, count };
}

test.each([
  ["a crash", openingScenario(), ["crash n2"], /majority/],
  ["a stall", openingScenario(), ["crash n1", "crash n2"], /stalled/],
  ["a damaged entry", openingScenario(), ["damage n1 entry 1"], /x=1 survived/],
  [
    "lost data",
    openingScenario(),
    ["crash n1", "wipe n2", "restart n2", "restart n1", "submit c1 get x"],
    /x=1/,
  ],
  ["a puzzle", await lesson("make-n3-lead"), ["crash n2"], /2 of 3 moves left/],
])("after %s, a link says what the screen said", async (_, text, lines, caption) => {
  const screen = await openAtPause(text);
  const moments = [];
  for (const line of lines) {
    await act(screen, line);
    for (const ms of [0, 8_000]) {
      await screen.pass(ms);
      screen.player.pause();
      moments.push({
        words: await wordsOf(screen),
        link: await screen.wait(screen.player.run.do("toLink", true)),
      });
      screen.player.play();
    }
  }
  expect(moments.at(-1).words).toMatchObject({
    caption: expect.stringMatching(caption),
    count: lines.length,
  });

  for (const { words, link } of moments) expect(await wordsOf(await Screen.open({ link }))).toEqual(words);
});

test("Undo returns to the very moment before each action, and then to the story", async () => {
  const screen = await openAtPause(openingScenario());
  const { player, presenter } = screen;
  const moment = () => ({ at: player.at, position: player.frame.position, onStory: player.frame.onStory });

  const moments = [];
  for (const line of ["crash n1", "crash n2", "restart n1"]) {
    moments.unshift(moment());
    await act(screen, line);
    await screen.pass(1_000);
    player.stopUntilAction();
    await screen.pass(100);
  }

  for (const before of moments) {
    await screen.wait(presenter.goBack());
    expect(moment()).toEqual(before);
  }
});

test("a puzzle whose goal takes time is solved without another press", async () => {
  const screen = await openAtPause(await lesson("stop-a-cluster-and-crash-nobody"));
  for (const line of ["cut follower.1 -> leader", "cut follower.2 -> leader", "submit c1 set x=1"])
    await act(screen, line);

  while (screen.player.isPlaying) await screen.pass(500);
  expect(screen.content.headline).toBe("Solved in 3 moves.");
});
