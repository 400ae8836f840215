// Checks that every card in “Which rule would you drop?” loses x=1 quickly enough to hold the user's
// attention.

import { afterEach, expect, test, vi } from "vitest";
import { playToLoss, TEXTS, TITLES } from "../../../www/playground/modes/drop/mode.js";
import { open } from "../engines.js";
import { Screen } from "./screen.js";

afterEach(() => vi.useRealTimers());

const MAX_MS = 10_000;

test.each(TITLES.map((title, n) => [title, TEXTS[n]]))(
  "%s: within ten seconds, the client that was told x=1 is saved finds that x is missing",
  async (_, text) => {
    const run = await open(text);
    run.seekLine(run.info().story.at(-1).line);
    const screen = await Screen.open(text);
    const { player, faults } = screen;
    playToLoss(player, run.frame());
    const before = screen.now;
    while (screen.now - before < MAX_MS && !player.frame.harm?.falseAnswers.length) await screen.pass(100);
    const [{ ops }] = player.frame.clients;
    expect(ops.map(({ text, outcome }) => `${text}: ${outcome}`)).toEqual(["set x=1: ok", "get x: ok"]);
    expect(ops[1].reply).toBe("nothing there");
    await screen.pass(1_000);
    expect([player.frame.scriptDone, player.frame.failures, faults]).toEqual([true, [], []]);
  },
);
