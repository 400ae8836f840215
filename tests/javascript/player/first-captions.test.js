import { expect, test } from "vitest";
import { firstStory } from "../../../www/content/scenarios.js";
import { leadersOf } from "../../../www/engine/leaders.js";
import { readingTime } from "../../../www/views/player/captions.js";
import { plainText } from "../../../www/views/player/commands.js";
import { toFirstStep } from "../../../www/views/player/controls.js";
import { FeedSource } from "../../../www/views/player/feed-source.js";
import { Screen } from "./screen.js";

/** Advances screen time while a condition holds, and returns the elapsed milliseconds. */
async function passWhile(screen, holds) {
  const begun = screen.now;
  while (holds() && screen.now < 30_000) await screen.pass(16);
  return screen.now - begun;
}

test.each(["raft", "paxos", "multi-paxos", "zab"])(
  "%s: the story's first caption is shown long enough to be read",
  async (protocol) => {
    const screen = await Screen.open(await firstStory(protocol));
    const { player, story } = screen;
    await screen.wait(player.move((cursor) => toFirstStep(cursor, true)));
    if (!player.frame.pause) player.play();
    await screen.pass(16);
    const [{ text }, { at }] = [screen.content, player];
    expect(text).toBe(story.steps[0].text);
    expect(await passWhile(screen, () => player.at === at)).toBeGreaterThanOrEqual(readingTime(text) - 100);
  },
);

test("after the first story, the headline follows the user's crash to a new leader that still has x=1", async () => {
  const screen = await Screen.open(await firstStory("raft"));
  const { player, presenter, story } = screen;
  story.endsFree = true;
  await screen.wait(player.move((cursor) => cursor.seekLine(player.info.story.at(-1).line)));
  await screen.pass(16);
  await screen.wait(presenter.player.move((cursor) => presenter.actAndPlay(cursor, ["crash", ["leader"]])));

  // The headline behind each title that the screen has shown.
  const shown = new Map();
  const hasWrite = (parts) =>
    Array.isArray(parts) && parts.some(({ kind, text }) => kind === "entry" && text === "x=1");
  await passWhile(screen, () => {
    const { headline } = FeedSource.of(player).feed ?? {};
    if (plainText(screen.content.headline) === headline?.title) shown.set(headline.title, headline);
    return !(headline?.kind === "steady" && hasWrite(screen.content.detail));
  });

  const subjects = [...shown.values()].map(({ kind, title }) => [kind, title.match(/n\d/)?.[0]]);
  const crashed = player.frame.nodes.find(({ up }) => !up);
  const [leader] = leadersOf(player.frame);
  expect(subjects.slice(-3)).toEqual([
    ["election", crashed.name],
    ["election", leader.name],
    ["steady", leader.name],
  ]);
  expect(screen.content.detail).toContainEqual({ kind: "entry", text: "x=1", state: "committed" });
});
