import { expect, test } from "vitest";
import { openingScenario } from "../../../www/content/scenarios.js";
import { Screen } from "./screen.js";

/** Returns a run in which the user has acted after the first story, and then switched off a rule. */
async function withoutRule(rule) {
  const screen = await Screen.open(openingScenario());
  const { presenter, player, story } = screen;
  const act = (call) => screen.wait(player.move((cursor) => presenter.actAndPlay(cursor, call)));
  story.endsFree = true;
  await screen.wait(player.move((cursor) => cursor.seekLine(player.info.story.at(-1).line)));

  await act(["crash", ["n1"]]);
  await screen.pass(5_000);
  await act(["switchRule", [rule, false]]);
  await screen.pass(50);
  expect(screen.content.offer.words).toBe("Skip to the damage");

  screen.press();
  await screen.pass(6_000);
  return screen;
}

test("switching off a rule after the story shows the failure, and offers to switch it on again", async () => {
  const { player, content } = await withoutRule("up-to-date-log");
  expect(player.isTicking).toBe(false);
  expect(content).toMatchObject({ tone: "failure", offer: { words: "Switch it on again" } });
});

test("if switching off a rule has caused no failure, the page offers to search for one", async () => {
  const { presenter } = await withoutRule("one-vote-per-term");
  expect(presenter.content({ searches: true })).toMatchObject({
    lastAction: "n1 crashed",
    offer: { kind: "breaks", lit: true },
  });
});
