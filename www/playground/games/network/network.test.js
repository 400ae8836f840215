// Plays the “You are the network” puzzles on the page's engine: with strategies that need no thought, and
// in every possible order.

import { describe, expect, test } from "vitest";
import { open } from "../../../../tests/javascript/engines.js";
import { SUBJECTS } from "../subjects.js";
import { Network } from "./network.js";

/** Calls the engine the way the page does. */
const ask = async (text, calls) => {
  const run = await open(text);
  const answers = calls.map(([method, args = []]) => run[method](...args));
  run.free();
  return answers;
};

const isOver = ({ status }) => status === "won" || status === "lost";

/** Holds back every message but one and delivers it. Without a message, it lets time pass. */
async function only(network, message) {
  network.releaseAll();
  for (const { id } of network.messages) if (id !== message?.id) network.toggle(id);
  await network.advance();
}

/** Presses the main button. */
const press = (network) => (network.status === "blocked" ? network.releaseAll() : network.advance());

/** Each strategy plays one turn. */
const STRATEGIES = {
  "delivering in order": press,
  "always delivering the first message": (network) => only(network, network.messages[0]),
  "always delivering the last message": (network) => only(network, network.messages.at(-1)),
  "holding back the first message for as long as possible": (network) => {
    if (!network.hasStarted) network.toggle(network.messages[0].id);
    return press(network);
  },
  "holding back everything for as long as possible": (network) =>
    only(network, network.cue < 0 ? network.messages[0] : undefined),
};

/** Tries every order of deliveries and timeouts, and returns the different final turns. */
async function endings(network, seen = new Set()) {
  const { frame, messages, turn, cue } = network;
  const flying = messages.map(({ from, to, kind, says }) => [from, to, kind, says].join()).sort();
  const broken = frame.checks.broken.map(({ key }) => key).sort();
  const state = JSON.stringify([frame.nodes, frame.clients, flying, broken, turn.cues]);
  if (seen.has(state)) return [];
  seen.add(state);
  if (isOver(network)) return [{ status: network.status, turns: [...network.turns] }];
  const all = [];
  for (const message of cue < 0 ? messages : [...messages, undefined]) {
    await only(network, message);
    all.push(...(await endings(network, seen)));
    network.undo();
  }
  return all;
}

/** How to win each puzzle by following its last hint. `→` presses the button; a label clicks a message. */
const SOLUTIONS = {
  "Paxos 5": [
    "question 1.1",
    "→",
    "→",
    "→",
    "1.3 x=B",
    "question 1.1",
    "→",
    "→",
    "→",
    "→",
    "1.3 x=B",
    "→",
    "→",
  ],
  "Paxos 10": ["→", "promise 1.1", "→", "→", "→", "→", "→", "→", "promise 1.1", "→", "→", "→", "→", "→"],
  "Raft 7": ["→", "→", "x=A", "→", "→", "→", "→", "→", "x=A", "→"],
  "Raft 13": ["→", "vote t1", "→", "may I lead? t2", "→", "→", "→", "→", "→", "vote t1", "→", "→", "→"],
};

const PUZZLES = SUBJECTS.flatMap((subject) =>
  subject.puzzles.map((puzzle) => [subject.name, puzzle.after, subject, puzzle]),
);

describe.each(PUZZLES)("%s, the puzzle after round %i", (name, after, subject, puzzle) => {
  const begin = async (change = () => {}) => {
    const network = new Network(subject, puzzle, ask);
    change(network);
    await network.begin();
    return network;
  };
  const playOut = async (strategy) => {
    const network = await begin();
    while (!isOver(network)) await strategy(network);
    return network;
  };

  test.each(Object.keys(STRATEGIES))("is lost by %s", async (strategy) => {
    expect((await playOut(STRATEGIES[strategy])).status).toBe("lost");
  });

  test("violates no invariant and answers c1 if nothing is held back", async () => {
    const { frame } = await playOut(press);
    expect(frame.checks.broken).toEqual([]);
    expect(frame.clients[0].ops[0].outcome).toBe("ok");
  });

  test("is won by following the last hint", async () => {
    const network = await begin();
    for (const action of SOLUTIONS[`${name} ${after}`])
      if (action === "→") await press(network);
      else network.toggle(network.messages.find((message) => network.labelOf(message) === action).id);
    expect(network.status).toBe("won");
  });

  test("is the same when it is resumed, after every move", async () => {
    const network = await begin();
    await network.advance();
    await network.begin();

    for (const action of SOLUTIONS[`${name} ${after}`]) {
      if (action === "→") await press(network);
      else network.toggle(network.messages.find((message) => network.labelOf(message) === action).id);

      const resumed = new Network(subject, puzzle, ask);
      await resumed.resume(JSON.parse(JSON.stringify(network.attempt)));
      const shown = ({ turn, held, hint, status }) => [turn.played.text, turn.text, held, hint, status];
      expect(shown(resumed)).toEqual(shown(network));
    }
  });

  test("can't be won in any order once its rule is on", { timeout: 120_000 }, async () => {
    const network = await begin((network) => {
      network.without = network.without.filter((rule) => !network.card.rules.includes(rule));
    });
    expect(new Set((await endings(network)).map(({ status }) => status))).toEqual(new Set(["lost"]));
  });

  test("is played without the next round's rule, unless it ends the game", async () => {
    const { isFound } = await begin();
    expect(isFound).toBe(after === subject.rounds.length);
    if (!isFound) expect(puzzle.round).toBe(after + 1);
  });

  test("gives a more explicit hint after each failed attempt", async () => {
    const network = await begin();
    const hints = [];
    for (let attempt = 0; attempt < 4; attempt += 1) {
      hints.push(network.hint);
      await network.advance();
      await network.begin();
    }
    expect(hints).toEqual(["", puzzle.hints[0], puzzle.hints[1], puzzle.hints[1]]);
  });

  test("forgets the holds on messages whose turn is undone", async () => {
    const network = await begin();
    await network.advance();
    network.toggle(network.next.id);
    expect([network.undo(), network.undo()]).toEqual([true, false]);
    await network.advance();
    expect(network.status).toBe("open");
  });
});
