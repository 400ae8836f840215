import { afterEach, expect, test, vi } from "vitest";
import { openingScenario } from "../../../www/content/scenarios.js";
import { Screen } from "./screen.js";

afterEach(() => vi.useRealTimers());

const ACTIONS = [
  ["submit", ["c1", null, "set x=1"]],
  ["crash", ["n1"]],
];

/** Returns a run in which the user has acted and then switched off the up-to-date log rule. */
async function withoutRule(text, toBegin) {
  const screen = await Screen.open(text);
  const { presenter, player, story } = screen;
  story.endsFree = true;
  await screen.wait(toBegin(player));
  for (const act of ACTIONS) {
    await screen.wait(presenter.player.move((cursor) => presenter.actAndPlay(cursor, act)));
    await screen.pass(5_000);
  }
  const { position } = player.frame;
  await screen.wait(
    presenter.player.move((cursor) =>
      presenter.actAndPlay(cursor, ["switchRule", ["up-to-date-log", false]]),
    ),
  );
  await screen.pass(50);
  expect(player.isTicking).toBe(true);
  expect(screen.content).toMatchObject({
    lastAction: "you switched a rule off",
    headline: expect.stringMatching(/^Switched off: A server only votes for a candidate whose log/),
    offer: { words: "Skip to the damage" },
  });
  screen.press();
  await screen.pass(4_000);
  return { screen, position };
}

test("switching off a rule after the story shows the failure, and stepping back switches it on again", async () => {
  const toEnd = (player) => player.move((cursor) => cursor.seekLine(player.info.story.at(-1).line));
  const { screen, position } = await withoutRule(openingScenario(), toEnd);
  const { presenter, player } = screen;
  expect(player.frame.checks.broken.length).toBeGreaterThan(0);
  expect(player.isTicking).toBe(false);
  expect(screen.content.offer.words).toBe("Switch it on again");
  await screen.wait(presenter.goBack());
  expect(player.frame).toMatchObject({ off: [], position });
});

test("if switching off a rule has caused no failure, the page offers to search for one", async () => {
  const text = 'consensus 1\ntitle "Free play"\nprotocol raft\nuntil leader within 2s\n';
  const { screen } = await withoutRule(text, async (player) => player.play());
  expect(screen.content.headline).toBe("Nothing has gone wrong without that rule so far.");
  expect(screen.presenter.content({ searches: true }).offer).toMatchObject({ kind: "breaks", lit: true });
});
