// Plays every sequence of a visitor's first few moves, and lists the headlines that they lead to.

import { plainText } from "../../../www/views/player/commands.js";

export const textOf = ({ title, body }) => `${title} / ${plainText(body)}`;

const momentIn = async (host) => ({ frame: host.frame, headline: await host.headline() });

/** Steps through the run again from a position, and returns every message that was in flight on the way. */
async function historyOf({ run, frame }, from) {
  const positions = Array.from({ length: frame.position - from }, (_, n) => from + n + 1);
  const results = await run.all([
    ...positions.flatMap((one) => [["seek", [one]], ["frame"]]),
    ["seekTime", [frame.at]],
  ]);
  return results.flatMap((result) => result?.messages ?? []);
}

/** Plays one opening. Each choice is an index into the moves that are on offer at that point. */
async function play(open, choices) {
  const host = await open();
  const moves = [];
  let before = null;

  for (const choice of choices) {
    const move = (await host.moves())[choice];
    if (moves.length === choices.length - 1) before = await momentIn(host);
    await host.make(move);
    moves.push(move);
  }

  const { events } = await host.run.do("feed", 0, 200);
  const arrows = (await host.arrows?.()) ?? [];
  const opening = {
    ...(await momentIn(host)),
    arrows,
    history: arrows.length > 0 ? await historyOf(host, before.frame.position) : [],
    name: moves.map(({ label }) => label).join(" > "),
    kind: moves.at(-1)?.kind,
    before,
    rows: events.filter(({ position }) => position > before?.frame.position).toReversed(),
    options: (await host.moves()).length,
  };
  host.close();
  return opening;
}

/** Yields every opening of up to `length` moves, shortest first. `open` returns a fresh host. */
export async function* openingsOf(open, length) {
  let level = [{ choices: [], options: (await play(open, [])).options }];

  for (let moves = 1; moves <= length; moves += 1) {
    const next = [];
    for (const parent of level)
      for (let choice = 0; choice < parent.options; choice += 1) {
        const choices = [...parent.choices, choice];
        const opening = await play(open, choices);
        next.push({ choices, options: opening.options });
        yield opening;
      }
    level = next;
  }
}

/** Lists each form of headline once for each kind of move, with its shortest opening, its state and its arrows. */
export class HeadlineList {
  examples = new Map();

  add(opening) {
    const form = `${opening.kind} ${textOf(opening.headline)}`.replace(/\d+(\.\d+)?/g, "#");
    const { times = 0, text = describe(opening) } = this.examples.get(form) ?? {};
    this.examples.set(form, { times: times + 1, text });
  }

  toString() {
    return [...this.examples.values()].map(({ times, text }) => `${times}× ${text}\n`).join("");
  }
}

/** Writes an arrow as `n1→n2 AppendEntries x=1`, followed by a tick if it agrees or a cross if it is lost. */
function arrowText({ from, to, kind, entries, verdict, lost }) {
  const marks = [entries.at(-1)?.chip, verdict === "yes" && "✓", verdict === "no" && "refused", lost && "✗"];
  return [`${from}→${to}`, kind, ...marks].filter(Boolean).join(" ");
}

function describe({ name, headline, frame, arrows }) {
  const servers = frame.nodes.map(({ name, role, term, cells }) => {
    const log = cells.map(({ chip, chosen }) => (chosen ? chip : `${chip}?`));
    return `${name} ${role} ${term} [${log.join(" ")}]`;
  });
  const requests = frame.clients.flatMap(({ name, ops }) =>
    ops.map(({ chip, outcome }) => `${name} ${chip} ${outcome}`),
  );
  const state = [...servers, ...requests].join(" | ");
  return [name, textOf(headline), state, arrows.map(arrowText).join(" | ")].filter(Boolean).join("\n    ");
}
