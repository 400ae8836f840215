// Lays out the moves of every position of every puzzle, in the order in which a player could meet them.

import { expect, test } from "vitest";
import { ask, PUZZLES, positionsOf } from "../../../../tests/javascript/games.js";
import { SIZES } from "../../../ui/colour.js";
import { overlap, squareAround } from "../../../views/draw/geometry.js";
import { computeLayout, layoutKey } from "../../../views/stage/layout.js";
import { overlayOf } from "../overlay.js";
import { presetFor } from "../picture.js";
import { placeButtons } from "./buttons.js";
import { Network } from "./network.js";

/** The stage's size on a small phone, on a usual one held either way, and on a laptop below twelve rules. */
const STAGES = [
  [304, 326, SIZES.small],
  [374, 326, SIZES.small],
  [490, 280, SIZES.small],
  [930, 380, SIZES.page],
];

const layouts = new Map();

/** Returns the buttons of the current position, and what they have to keep clear of. */
function layOut({ picture, moves, turn }, [width, height, type], known) {
  const { frame, seats } = picture;
  const preset = presetFor(picture);
  const layout = layouts.getOrInsertComputed(`${width} ${layoutKey(frame, preset, seats)}`, () =>
    computeLayout(frame, preset, width, height, { type, seats }),
  );
  const { space } = overlayOf({ frame, layout, info: turn.played.info, at: 1, still: false }, picture);
  return { buttons: placeButtons(moves, space, known), taken: space.taken };
}

/** Returns what is wrong with a position's buttons, given those of the position before it. */
function faultsOf({ buttons, taken }, before) {
  return buttons.flatMap(({ id, move, box, path }) => {
    const others = buttons.filter((one) => one.id !== id);
    const was = before?.buttons.find((one) => one.id === id)?.box ?? box;
    const faults = {
      "covers a button": others.some((other) => overlap(other.box, box)),
      "covers the picture": taken.some((area) => overlap(area, box)),
      "has a hidden head": move.message && buttons.some((one) => overlap(one.box, squareAround(path.b, 2))),
      "has moved": was !== box,
    };
    return Object.keys(faults).flatMap((fault) => (faults[fault] ? `${move.key} ${fault}` : []));
  });
}

test.each(PUZZLES)(
  "in %s, buttons and arrowheads are in plain view, and stay where they are",
  async (_, subject, puzzle) => {
    const { start } = await positionsOf(subject, puzzle);
    const network = new Network(subject, puzzle, ask);
    await network.begin();

    const known = STAGES.map(() => new Map());
    const seen = new Set();
    const faults = [];
    async function visit(position, before) {
      seen.add(position);
      const boards = STAGES.map((stage, n) => layOut(network, stage, known[n]));
      for (const [n, board] of boards.entries())
        faults.push(
          ...faultsOf(board, before[n]).map((fault) => `${STAGES[n][0]}: ${fault} after ${network.keys}`),
        );

      for (const [key, next] of position.next) {
        if (seen.has(next)) continue;
        await network.make(key);
        await visit(next, boards);
        network.undo();
        for (const [n, stage] of STAGES.entries()) boards[n] = layOut(network, stage, known[n]);
      }
    }

    await visit(start, []);
    expect(faults).toEqual([]);
  },
);
