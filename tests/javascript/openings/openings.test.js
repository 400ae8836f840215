// Checks that every one of a visitor's first moves gets an answer, and records the headlines and arrows for somebody to read.

import { expect, test } from "vitest";
import { leadersOf } from "../../../www/engine/leaders.js";
import { plainText } from "../../../www/views/player/commands.js";
import { FrontPage, HeadlessFigure } from "./hosts.js";
import { HeadlineList, openingsOf, textOf } from "./openings.js";

const PROTOCOLS = ["raft", "paxos", "multi-paxos", "zab"];
const LONG = 10 * 60_000;

const isLinked = ({ cuts }, a, b) => !cuts.some(({ from, to }) => from === a.name && to === b.name);
const leadersNear = (frame, node) => leadersOf(frame).filter((leader) => isLinked(frame, leader, node));
const hasMajority = (frame, node) =>
  2 * frame.nodes.filter((other) => other.up && isLinked(frame, node, other)).length > frame.nodes.length;
const isStalled = (frame) => !frame.nodes.some((node) => node.up && hasMajority(frame, node));
const names = (parts, chip) => parts.some((part) => part.kind === "entry" && part.text === chip);

/** Each invariant is true of an opening that keeps it. */
const FOR_ALL = {
  "a move changes the headline, unless the cluster stays stalled": ({ before, frame, headline }) =>
    textOf(headline) !== textOf(before.headline) || (isStalled(before.frame) && isStalled(frame)),

  "every arrow was sent since the move": ({ arrows, history }) => {
    const keyOf = ({ id, from, to, kind, term, entries }) =>
      [id, from, to, kind, term, entries.map(({ chip }) => chip)].join();
    return arrows.every((arrow) => history.some((sent) => keyOf(sent) === keyOf(arrow)));
  },

  "every arrow agrees with the picture": ({ arrows, frame }) =>
    arrows.every(({ from, to, term, lost }) => {
      const [sender, recipient] = [from, to].map((end) => frame.nodes.find(({ name }) => name === end));
      return sender.up && recipient.up && sender.term === term && lost !== isLinked(frame, sender, recipient);
    }),

  "the ticks for a commit or an election make exactly a quorum with their recipient": ({
    arrows,
    frame,
    rows,
    headline,
  }) => {
    const { kind } = rows.find(({ id }) => id === headline.keyEvent) ?? {};
    if (arrows.length === 0 || !["committed", "elected"].includes(kind)) return true;

    const ticks = arrows.filter(({ verdict }) => verdict === "yes");
    return (
      new Set(ticks.flatMap(({ from, to }) => [from, to])).size === Math.floor(frame.nodes.length / 2) + 1
    );
  },

  "a client that gives up is told more than the feed's row says": ({ frame, rows, headline }) => {
    const isInDoubt = ({ op }) =>
      frame.clients.find(({ name }) => name === op.client).ops.at(-1).outcome === "unknown";
    const timeouts = rows.filter((row) => row.kind === "answered" && isInDoubt(row));
    return timeouts.every(({ sentence }) => !headline.sentences.map(plainText).includes(plainText(sentence)));
  },
};

const WITH_A_LEADER = {
  "a follower that hears from no leader or candidate has timed out": ({ frame, kind }) => {
    // A figure rests before the timeouts if they would take a stranded leader away.
    if (
      kind === "partition" &&
      leadersOf(frame).some((one) => one.role === "Leading" && !hasMajority(frame, one))
    )
      return true;

    const running = frame.nodes.filter(({ up }) => up);
    return running.every((node) =>
      running.some((other) => other.kind !== "idle" && isLinked(frame, node, other)),
    );
  },

  "a server that reaches a working leader has rejoined it": ({ frame }) =>
    frame.nodes
      .filter(({ up, kind }) => up && ["seeking", "syncing"].includes(kind))
      .every((node) => !leadersNear(frame, node).some((leader) => hasMajority(frame, leader))),

  "the title names the server that deposes a working leader": ({ kind, before, rows, headline }) => {
    const [leader] = leadersOf(before.frame).filter((one) => hasMajority(before.frame, one));
    const isDeposed = rows.some((row) => row.kind === "stepped-down" && row.servers[0] === leader?.name);
    if (kind !== "heal" || !isDeposed) return true;

    const candidates = before.frame.nodes.filter((node) => node.kind === "seeking");
    return headline.kind === "stepped-down" && candidates.some(({ name }) => headline.title.startsWith(name));
  },

  "a stall names the last committed write": ({ frame, headline }) => {
    const saved = frame.clients.flatMap(({ ops }) => ops).filter(({ outcome }) => outcome === "ok");
    const last = saved.toSorted((a, b) => a.endedAt - b.endedAt).at(-1);
    return !isStalled(frame) || !last || names(headline.body, last.chip);
  },
};

/** Checks every opening, and returns the list of headlines. */
async function check(open, length, invariants) {
  const list = new HeadlineList();
  const faults = [];

  for await (const opening of openingsOf(open, length)) {
    list.add(opening);
    for (const [name, holds] of Object.entries(invariants))
      if (!holds(opening)) faults.push(`${name}: ${opening.name}: ${textOf(opening.headline)}`);
  }

  expect(faults).toEqual([]);
  return `${list}`;
}

function checkFigure(protocol, servers, length) {
  const open = () => HeadlessFigure.open(`protocol ${protocol}\nservers ${servers}`);
  return check(open, length, protocol === "paxos" ? FOR_ALL : { ...FOR_ALL, ...WITH_A_LEADER });
}

test.each(PROTOCOLS)(
  "a figure of %s answers every opening of three moves",
  async (protocol) => {
    await expect(await checkFigure(protocol, 3, 3)).toMatchFileSnapshot(
      `../../data/expected/openings/${protocol}.txt`,
    );
  },
  LONG,
);

test.each(PROTOCOLS)(
  "a figure of %s with five servers answers every opening",
  (protocol) => checkFigure(protocol, 5, process.env.CAMPAIGN === "full" ? 3 : 2),
  LONG,
);

test(
  "the front page says what has become of x=1 after every opening of two moves",
  async () => {
    const list = await check(FrontPage.open, 2, {
      "the details end with x=1, unless the title is about its loss": ({ frame, headline }) =>
        names(frame.harm ? headline.titleParts : headline.sentences.at(-1), "x=1"),
    });
    await expect(list).toMatchFileSnapshot("../../data/expected/openings/front-page.txt");
  },
  LONG,
);
