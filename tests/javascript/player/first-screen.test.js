import { expect, test, vi } from "vitest";
import { FirstScreen } from "../../../www/playground/app/first-screen.js";

/** Returns a first screen whose story is on its way to its invitation. */
function playing() {
  const invitation = { kind: "invite", line: 9, text: "Crash n1" };
  const player = {
    info: { story: [invitation] },
    frame: { pause: {} },
    seekLine: vi.fn(async () => {}),
    runTo: vi.fn(async () => {}),
    move: (make) => make(player),
    playTo: () => new Promise(() => {}),
  };
  const story = { onStory: true, line: 9, steps: [{ line: 3 }] };
  const reportErrors = vi.fn(async (doing) => doing);
  const firstScreen = new FirstScreen(
    /** @type {any} */ ({ player, story, lesson: { isFirst: true }, reportErrors }),
  );
  return { firstScreen, player };
}

test("a user who interrupts the opening starts from the moment at which the value is saved", async () => {
  const { firstScreen, player } = playing();
  await firstScreen.begin(player);
  firstScreen.end();
  firstScreen.end();
  expect(player.runTo).toHaveBeenCalledExactlyOnceWith(5_000_000);
});
