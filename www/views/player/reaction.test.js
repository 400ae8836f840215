import { expect, test, vi } from "vitest";
import { Reaction } from "./reaction.js";

test.each([
  [1, "stop"],
  [3, "play"],
])("in a three-move puzzle, move %i makes the player %s", (moves, event) => {
  const before = /** @type {any} */ ({ at: 0, position: 3, holds: [] });
  const send = vi.fn();
  const attempt = { moves, of: 3, reached: false };
  const outcome = { watch: "", rest: { text: "Nothing more can happen.", about: "" } };
  const player = /** @type {any} */ ({
    frame: { ...before, position: 4, nextAt: 9, attempt, outcome, checks: { broken: [] } },
    state: "idle",
    stopUntilAction: () => send("stop"),
    playUnlessPaused: () => send("play"),
    allowReading() {},
    changed: () => {},
  });
  const reaction = new Reaction(player);
  reaction.begin();
  expect(send).toHaveBeenCalledExactlyOnceWith(event);
  reaction.follow(player.frame, 0);
  expect(reaction.phase, "nothing has come of it yet").toBe(moves < 3 ? "waiting" : "reporting");
});
