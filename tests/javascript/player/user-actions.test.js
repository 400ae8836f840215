// The user may act outside the story at any stop of any lesson. A button must then be highlighted, pressing
// it must change the picture, and the return link must lead back to the same step. Every third stop is
// sampled, or all of them with CAMPAIGN=full.

import { expect, test } from "vitest";
import { Presenter } from "../../../www/views/player/presenter.js";
import { Story } from "../../../www/views/player/story/story.js";
import { Run, scenarios } from "../engines.js";
import { connectTo, openPlayer } from "./open-player.js";

const LESSONS = scenarios("www/lessons").filter(({ text }) => !/^compare /m.test(text));
/**
 * The playback speed, followed by the frame time and the longest wait for a highlighted button in
 * milliseconds.
 */
const SPEED = 8;
const FRAME_MS = 16;
const MAX_MS = 9_000;
const LONG = 30 * 60_000;
const STRIDE = process.env.CAMPAIGN === "full" ? 1 : 3;

/** The user actions to try, in rotation. */
const ACTIONS = [
  ({ leader }) => ["crash", [leader]],
  ({ leader, others }) => (others.length ? ["partition", [[[leader], others]]] : ["crash", [leader]]),
  ({ clients, leader }) =>
    clients[0] ? ["submit", [clients[0].name, null, "set x=77"]] : ["crash", [leader]],
  ({ follower }) => ["crash", [follower]],
];

async function open(text) {
  const player = await openPlayer(connectTo(Run), text);
  const story = new Story();
  const presenter = new Presenter(player, story, (doing) => doing);
  story.begin(player.info);
  player.setSpeed(SPEED);
  return presenter;
}

/** The time on the screen, in milliseconds. */
let clock = 0;

/**
 * Advances frame by frame until the story bar's content matches. Returns that content, or null on timeout.
 */
async function watch(presenter, isThere) {
  const { player } = presenter;
  for (let ms = 0; ms <= MAX_MS; ms += FRAME_MS * SPEED) {
    clock += FRAME_MS;
    await player.tick(FRAME_MS);
    presenter.followStory(player.frame);
    presenter.follow(player.frame, clock);
    const content = presenter.content({});
    if (isThere(content)) return content;
  }
  return null;
}

const positionOf = ({ frame }) => `line ${frame.line}, event ${frame.position}, ${frame.at} µs`;

/**
 * Acts at a stop, presses the highlighted button and returns to the story. Returns a description of any
 * problem.
 */
async function tryStop(presenter, act) {
  const { player } = presenter;
  const here = positionOf(player);
  const { nodes, clients } = player.frame;
  const up = nodes.filter((node) => node.up);
  if (up.length === 0) return "";
  const leader = (up.find(({ kind }) => kind === "leading") ?? up[0]).name;
  const follower = up.at(-1).name;
  const others = nodes.flatMap(({ name }) => (name === leader ? [] : [name]));
  await presenter.player.move((cursor) =>
    presenter.actAndPlay(cursor, ACTIONS[act % ACTIONS.length]({ leader, follower, others, clients })),
  );
  const lit = await watch(presenter, ({ offer }) => offer.lit);
  if (!lit) return `${here}: no button is highlighted`;
  const { kind, words } = lit.offer;
  const before = positionOf(player);
  if (kind !== "lesson") await presenter.performOffer(kind); // a solved puzzle offers the next lesson
  const isOther = () => positionOf(player) !== before;
  if (kind !== "lesson" && !(await watch(presenter, isOther))) return `${here}: “${words}” changes nothing`;
  if (!player.frame.onStory) await presenter.performOffer("return");
  return positionOf(player) === here ? "" : `${here}: returning leads to ${positionOf(player)}`;
}

test(
  "after a user action, the highlighted button has an effect and the story resumes at the same step",
  async () => {
    const faults = [];
    let stops = 0;
    for (const { path, text } of LESSONS) {
      const presenter = await open(text);
      for (const { line, kind } of presenter.player.info.story) {
        if (kind === "caption") continue;
        await presenter.player.move((cursor) => cursor.seekLine(line));
        presenter.followStory(presenter.player.frame);
        // This stop is passed together with the previous one.
        if (presenter.player.frame.pause?.line !== line) continue;
        stops += 1;
        if (stops % STRIDE) continue;
        const fault = await tryStop(presenter, stops).catch(({ message }) => `line ${line}: ${message}`);
        if (fault) faults.push(`${path}: ${fault}`);
      }
    }
    console.log(`${LESSONS.length} lessons, ${stops} stops`);
    expect(faults).toEqual([]);
  },
  LONG,
);
