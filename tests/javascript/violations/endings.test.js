// Plays lessons on a browserless screen and records every text that the story bar shows on the way.

import { expect, test } from "vitest";
import { UNFOLDING, WITHOUT } from "../../../www/views/player/captions.js";
import { scenarios } from "../engines.js";
import { Screen } from "../player/screen.js";

const INVITATION = 'invite "See b=2 committed anyway" without commit-own-term-only\n';
const READ_OF_B = "submit c4 -> n5 set d=4\ndeliver all\nsubmit c1 -> n5 get b\ndeliver all\n";
const LESSON = scenarios("www/lessons").find(({ text }) => text.includes(INVITATION)).text;
/** The lesson up to its invitation, with a read that lets a client see the damage. */
const FIGURE_8 = LESSON.split(INVITATION)[0] + READ_OF_B + INVITATION;

/** Opens Figure 8 at the first line of its story that matches. */
async function figure8(isThere) {
  const screen = await Screen.open(FIGURE_8);
  await screen.wait(
    screen.player.move((cursor) => cursor.seekLine(screen.player.info.story.find(isThere).line)),
  );
  screen.draw();
  return screen;
}

/** Presses the main button, and returns the different headlines that appear until playback stops. */
async function headlines(screen) {
  const shown = [];
  screen.press();
  do {
    await screen.pass(100);
    const { headline, text } = screen.content;
    if (shown.at(-1) !== (headline || text)) shown.push(headline || text);
  } while (screen.player.isPlaying);
  return shown;
}

test("a caption is dimmed while the next step plays", async () => {
  const screen = await figure8(({ kind }) => kind === "stop");
  const [first, second] = screen.story.steps.map(({ text }) => text);
  const { position } = screen.player.frame;
  screen.press();
  while (screen.player.frame.position === position) await screen.pass(50);
  expect(screen.content).toMatchObject({ text: first, isPast: true });
  await screen.wait(screen.player.move((cursor) => cursor.go()));
  expect(screen.content.text, "stopping between steps describes the event").not.toBe(first);
  expect((await headlines(screen)).at(-1)).toBe(second);
});

test("Figure 8 without its rule gets one headline, about the write that a client was told is saved", async () => {
  const screen = await figure8(({ kind }) => kind === "invite");
  const shown = await headlines(screen);
  expect(shown.slice(shown.indexOf(WITHOUT))).toEqual([WITHOUT, UNFOLDING, "b=2 is lost."]);
  expect(screen.content.text).toBe("c2 was told it was saved, but c1 was told that there is no b.");

  // Some of the chain's moments are pauses of this run, which playback would otherwise pass by itself.
  const { steps } = await screen.wait(screen.player.run.do("why", "violation"));
  for (const { position } of steps) {
    await screen.wait(screen.player.seek(position));
    await screen.pass(200);
    expect([screen.player.frame.position, screen.player.isPlaying]).toEqual([position, false]);
  }
});
