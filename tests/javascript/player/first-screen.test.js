import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { FirstScreen } from "../../../www/playground/app/first-screen.js";

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

/** Returns a first screen whose story is paused at its invitation. */
function waiting() {
  const invitation = { kind: "invite", line: 9, text: "Crash n1" };
  const player = {
    info: { story: [invitation] },
    frame: { pause: {} },
    seekLine: vi.fn(async () => {}),
    runTo: vi.fn(async () => {}),
    move: (make) => make(player),
    playTo: async () => true,
  };
  const story = { onStory: true, line: 9, steps: [{ line: 3 }] };
  const reportErrors = vi.fn(async (doing) => doing);
  const firstScreen = new FirstScreen(
    /** @type {any} */ ({ player, story, lesson: { isFirst: true }, reportErrors }),
  );
  return { firstScreen, player };
}

test("the first screen loops after a pause until the user acts", async () => {
  const { firstScreen, player } = waiting();
  await firstScreen.begin(player);
  await vi.advanceTimersByTimeAsync(2_500);
  expect(player.seekLine.mock.calls).toEqual([[3], [3]]);
  firstScreen.end();
  await vi.runAllTimersAsync();
  expect(player.seekLine).toHaveBeenCalledTimes(2);
  expect(player.runTo).toHaveBeenCalledExactlyOnceWith(5_000_000);
});

test("the first screen doesn't loop once another run has been opened", async () => {
  const { firstScreen, player } = waiting();
  await firstScreen.begin(player);
  firstScreen.stop();
  await vi.runAllTimersAsync();
  expect(player.seekLine).toHaveBeenCalledTimes(1);
});
