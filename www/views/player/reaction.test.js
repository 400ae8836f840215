import { expect, test, vi } from "vitest";
import { Reaction } from "./reaction.js";

test("the hint on what to watch is drawn while paused, even if it arrives after the action is drawn", () => {
  const before = /** @type {any} */ ({ at: 0, position: 3, holds: [] });
  const player = /** @type {any} */ ({
    frame: { ...before, position: 4, outcome: { watch: "n1 is down. Who takes over?" } },
    playUnlessPaused() {},
    changed: vi.fn(),
  });
  const reaction = new Reaction(player);
  reaction.begin(before, [["act", ["crash n1"]]]);
  expect(reaction.text).toBe("n1 is down. Who takes over?");
  expect(player.changed).toHaveBeenCalledOnce();
});

test("an action whose caption isn't ready yet gets it in a later frame", () => {
  const before = /** @type {any} */ ({ at: 0, position: 3, holds: [], checks: { broken: [] } });
  const player = /** @type {any} */ ({
    frame: { ...before, position: 4 },
    playUnlessPaused() {},
    changed: () => {},
  });
  const reaction = new Reaction(player);
  reaction.begin(before, [["act", ["crash n1"]]]);
  expect(reaction.text).toBe("");
  player.frame = { ...player.frame, outcome: { watch: "n1 is down. Who takes over?" } };
  reaction.follow(player.frame, 0);
  expect(reaction.text).toBe("n1 is down. Who takes over?");
});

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
  reaction.begin(before, [["act", ["crash n1"]]]);
  expect(send).toHaveBeenCalledExactlyOnceWith(event);
  reaction.follow(player.frame, 0);
  expect(reaction.phase, "nothing has come of it yet").toBe(moves < 3 ? "waiting" : "reporting");
});
