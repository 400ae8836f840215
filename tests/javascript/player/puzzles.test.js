// Every puzzle can be solved with its own menus and the main button, and the main button alone replays the link.

import { expect, test } from "vitest";
import { lesson, puzzleKeys } from "../../../www/content/scenarios.js";
import { ActionMenus } from "../../../www/views/run/action-menus.js";
import { Run } from "../engines.js";
import { Screen } from "./screen.js";

/** The most seconds of screen time that it may take to see a solution work. */
const PATIENCE = 120;

/** Presses the main button, and watches until playback stops. */
const WATCH = "watch";
const TO_SERVER = "Send to a particular server";
const fire = (server) => [server, "Fire its election timer"];
const cut = (from, to) => [`${from}-${to}`, `Cut the link from ${from} to ${to} only`];

/** A solution to each puzzle. A move is a target in the picture, and then the labels to choose from its menu. */
const SOLUTIONS = {
  "make-n3-lead": [fire("n3")],
  "make-two-leaders-at-once": [["n3", "Cut n3 off"]],
  "split-the-vote-of-four": [cut("n1", "n4"), cut("n2", "n3"), fire("n1"), fire("n2")],
  "lose-what-the-leader-has-stored": [["n1", "Crash n1"], WATCH, ["n1", "Restart n1"]],
  "lose-an-entry-that-three-of-five-have-stored": [fire("n5"), fire("n5")],
  "save-a-write-and-leave-its-client-in-the-dark": [
    ["c1", "Block replies from n3"],
    ["c1", "Write x=1"],
  ],
  "stop-a-cluster-and-crash-nobody": [cut("n1", "n3"), cut("n2", "n3"), ["c1", "Write x=1"]],
  "leave-a-hole-in-a-log": [
    cut("n3", "n1"),
    ["c1", "Write x=1"],
    WATCH,
    ["n1-n3", "Restore the link between n1 and n3"],
    ["c1", "Write y=2"],
  ],
  "elect-a-leader-that-lacks-a-committed-entry": [cut("n3", "n2"), ["c1", "Write x=1"], WATCH, fire("n2")],
  "read-an-old-value": [
    ["n1-n3", "Hold messages from n3 to n1"],
    ["c1", "Write x=2"],
    WATCH,
    ["c2", TO_SERVER, "To n1 (following)", "Read x"],
  ],
  "make-a-command-run-twice": [
    ["c1", "Increment n"],
    ["ClientRequest", "Duplicate it"],
  ],
  "choose-two-values": [
    cut("n1", "n3"),
    ["c1", "Write x=1"],
    WATCH,
    ["c2", TO_SERVER, "To n3 (acceptor)", "Write x=2"],
  ],
};

/** Chooses from the menu of a server, a client, a link or a kind of message. */
async function choose(screen, [name, ...labels]) {
  const { player, presenter } = screen;
  const message = player.frame.messages.find(({ kind }) => kind === name);
  const menus = new ActionMenus({ run: player.run, player }, null);

  let item = { more: (await screen.wait(menus.contentOf(message ? `m${message.id}` : name))).items };
  for (const label of labels) {
    const items = item.more.filter(({ enabled }) => enabled);
    expect(items.map((one) => one.label)).toContain(label);
    item = items.find((one) => one.label === label);
  }

  await screen.wait(player.move((cursor) => presenter.actAndPlay(cursor, ["act", [item.line]])));
  screen.draw();
}

/** Presses the main button, which must neither make a move nor give up. */
function press(screen) {
  const { kind } = screen.content.offer;
  expect(["play", "ahead", "moment"]).toContain(kind);
  return screen.wait(screen.presenter.performOffer(kind));
}

async function watch(screen) {
  await press(screen);
  for (let n = 0; n < PATIENCE && screen.player.isPlaying; n += 1) await screen.pass(1_000);
}

/** Presses the main button until the puzzle is solved. An impatient user doesn't wait for playback to stop. */
async function pressUntilSolved(screen, isImpatient = false) {
  for (let n = 0; n < PATIENCE && !screen.player.frame.attempt?.reached; n += 1) {
    if (isImpatient || !screen.player.isPlaying) await press(screen);
    await screen.pass(isImpatient ? 50 : 1_000);
  }
  expect(screen.content.headline).toMatch(/^Solved in \d/);
}

test.each(puzzleKeys())("%s is solved from its menus, and the main button replays its link", async (key) => {
  const screen = await Screen.open(await lesson(key));
  const { player, story } = screen;
  const goal = story.steps.find(({ kind }) => kind === "goal");
  await screen.wait(player.move((cursor) => cursor.seekLine(goal.line)));
  screen.draw();

  for (const move of SOLUTIONS[key]) await (move === WATCH ? watch(screen) : choose(screen, move));
  await pressUntilSolved(screen);

  const link = await screen.wait(player.run.do("toLink", false));

  // Whatever happens later, the explanation stays with what solved the puzzle.
  const { detail } = screen.content;
  if (key === "choose-two-values") expect(detail).toBe(player.frame.harm.harm);
  const later = Run.fromLink(link);
  later.seek(player.frame.position + 20);
  const { attempt, harm } = later.frame();
  expect(attempt.solution?.since).toBe(player.frame.attempt.solution?.since);
  expect(attempt.solution?.text ?? "").toBe(harm?.harm ?? detail);

  for (const isImpatient of [false, true]) {
    const other = await Screen.open({ link });
    expect(other.content).toMatchObject({ heading: "Puzzle", offer: { words: "Play the moves" } });
    await pressUntilSolved(other, isImpatient);
    expect(other.player.frame.attempt.moves).toBe(player.frame.attempt.moves);
  }
});
