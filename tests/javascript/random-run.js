// A sandbox run in which a user acts at random.

import { freshText } from "./sources.js";

/** Returns a function that picks one of some items, in an order that only depends on the seed. */
export function seededPicker(seed) {
  let state = seed * 7_919 + 1;
  return (items) => {
    state = (state * 48_271) % 2_147_483_647;
    return items[state % items.length];
  };
}

/** Returns the lines of one kind of move: a request, a partition, or an item in one of the menus. */
function movesIn(run, pick, value) {
  const { nodes, clients, messages, cuts } = run.frame();
  const [server, other, client] = [pick(nodes).name, pick(nodes).name, pick(clients).name];
  const leader = nodes.find(({ kind, up }) => kind === "leading" && up)?.name ?? server;
  const menu = (target) => run.actions(target).flatMap(({ enabled, line }) => (enabled ? line : []));

  const write = [`submit ${client} -> ${pick([leader, leader, server])} set x=${value}`];
  const split = [cuts.length > 0 ? "heal" : `partition ${[...new Set([leader, other])].join(" ")} ${client}`];
  const ofMessage = messages.length > 0 ? menu(`m${pick(messages).id}`) : [];
  const read = [`submit ${client} -> ${leader} get x`];
  return pick([write, write, read, split, split, menu(leader), menu(server), menu(client), ofMessage]);
}

/** Plays a run with 3 or 5 servers. The user may switch a rule off, and acts both in and between rounds of messages. */
export function randomRun(Run, protocol, seed) {
  const pick = seededPicker(seed);
  const run = Run.fromText(freshText(protocol, pick([3, 5, 5])).replace(/seed \d+/, `seed ${seed}`));
  const wait = (choices) => run.run(run.frame().at + pick(choices) * 1_000);
  if (seed % 5 === 0) run.switchRule(pick(run.rules()).key, false);

  wait([0, 1_500, 1_500, 1_500]);
  for (let left = pick([2, 4, 6, 12]); left > 0; left -= 1) {
    const move = pick(movesIn(run, pick, left));
    if (move) run.act(move);
    wait([0, 20, 45, 70, 300, 900, 1_800]);
  }
  wait([100, 1_500, 1_500]);
  return run;
}
