// What the headline, the feed, *Why?*, the cards and *Share* say about runs that are easy to explain wrongly.

import { expect, test } from "vitest";
import { DirectEngine } from "../../www/engine/direct.js";
import { Draft } from "../../www/playground/share/story/draft.js";
import { plainText } from "../../www/views/player/commands.js";
import { Run, scenarios, toScriptEnd } from "./engines.js";

const ALL = scenarios("tests/data/explanations");

function played(name) {
  const run = Run.fromText(ALL.find(({ path }) => path.endsWith(`/${name}.scenario`)).text);
  run.seek(toScriptEnd(run));
  return run;
}

const rowsOf = (run) => run.feed(0, 200).events.toReversed();

/** Presses Step from the start of a run to its cursor, and returns the cards. */
function cardsOf(run) {
  const end = run.frame().position;
  run.seek(1);

  const cards = [];
  while (run.frame().position < end && run.skipBroadcast(true))
    cards.push(run.broadcastCard(run.frame().position));
  return cards;
}

test.each(ALL)("$path meets its expectations", ({ text }) => {
  const run = Run.fromText(text);
  run.seek(toScriptEnd(run));
  expect(run.frame().failures).toEqual([]);
});

test.each([
  ["stored-so-committed", /x=5 reached a majority and was committed\. x=2 reached 3 of 5, but was never/],
  ["stranded-and-retried", /its x=1 is on only 1 of 3/],
  ["stranded-and-retried", /has committed c1's retry of x=1/],
  ["members-is-on-0-of-4", /reaches only 0 of 4 servers\. It can't commit its own removal\./],
  ["ra-251", /n2 gave up on handing over to n3\./],
  ["follower-never-proposed", /^c1 timed out(?!.*majority)/],
])("the headline of %s matches %s", (name, expected) => {
  const { title, body } = played(name).feed(0, 0).headline;
  expect(`${title} ${plainText(body)}`).toMatch(expected);
});

test.each([
  ["rule-notice", "stepped-down", "n5", /^It learned of term 2 .* retries a command\.$/],
  ["add-is-abandoned", "steady", "n4", /n2 gave up on adding n4, which stays a learner\./],
  ["zab-never-proposed", "request", "x=2", /n5 turned x=1 away\./],
  ["inherited-write", "request", "x=1", /^n2 committed x=1 at index 2, along with(?!.* of 5)/],
])(
  "the headline of %s is of kind %s and about %s, and its body matches %s",
  (name, kind, subject, expected) => {
    const { headline } = played(name).feed(0, 0);
    expect(headline).toMatchObject({ kind, title: expect.stringContaining(subject) });
    expect(plainText(headline.body)).toMatch(expected);
  },
);

test.each([
  ["timeout-at-a-paused-leader", "c1 timed out", "n5 paused.", /can't/],
  ["timeout-blames-another-command", "c1 timed out", "its links to n2, n3 and n4 were cut", /x=2/],
  [
    "outbid-by-the-wrong-ballot",
    "n2 gave up ballot 6.2",
    "n3 timed out and asked for promises in ballot 6.3",
    /4\.2|healed/,
  ],
  ["omnipaxos-118", "x=2 was chosen", "n3 accepted x=2", /n2 accepted/],
  ["counted-nobody", "n5 committed x=1", "n5 counted 0 of 5", / ,/],
  ["nebula-4472", "n2 was elected", "n1 crashed.", /term 1/],
  ["tikv-5640", "x=1 at index 2, along with an entry from its own term", "a later term's entry", /majority/],
  ["winner-gave-up", "n1 learned the chosen value", "the value in ballot 1.1 is chosen", /2\.2/],
])("in %s, “%s” is explained by “%s”", (name, row, cause, neighbour) => {
  const run = played(name);
  const { id } = rowsOf(run).find(({ sentence }) => plainText(sentence).includes(row));
  const causes = run.causes(id).causes.map(({ sentence }) => plainText(sentence));

  expect(causes.join(" ")).toContain(cause);
  expect(causes.join(" ")).not.toMatch(neighbour);
});

test("a leader commits its removal before it steps down", () => {
  const rows = rowsOf(played("steps-down-then-commits"));
  const { position } = rows.find(({ kind }) => kind === "stepped-down");
  expect(rows.filter((row) => row.position === position).map(({ kind }) => kind)).toEqual([
    "committed",
    "stepped-down",
  ]);
});

test.each([
  ["share-drops-the-removal", "n2 is asked to remove n3."],
  ["inherited-write", "n2 commits x=1 at index 2, along with an entry from its own term."],
  ["redirected-write", "c1 is redirected from n2 to n5. c1 had submitted x=1 to n2."],
])("the story of %s has the caption “%s”", async (name, expected) => {
  const run = played(name);
  const { steps } = await Draft.propose(new DirectEngine(Run), run.toText(), run.frame());
  expect(steps.map(({ caption }) => caption)).toContain(expected);
});

test("rival candidates' requests don't share a card", () => {
  const combined = cardsOf(played("duva-367")).filter(
    ({ earlier, message }) => earlier && message?.kind === "RequestVote",
  );

  expect(combined.length).toBeGreaterThan(0);
  for (const { title, message } of combined) expect(title).toContain(`from ${message.from}.`);
});

test("a card about a crashed server's channels names the server whose details it shows", () => {
  const cards = cardsOf(played("channels-of-a-crashed-leader"));
  const { note, changes } = cards.findLast(({ title }) => title.startsWith("The channels n1–n3"));
  expect([note, changes[0].name]).toEqual(["Details shown for n4", "n4.role"]);
});

test.each([
  ["submit c1 -> n3 set x=2", "x=2", "request"],
  ["partition n1", "Partition", "fault"],
  ["pause n1 for 1s", "Pause n1", "fault"],
  ["wipe n1", "Erase n1", "fault"],
  ["disk n1 hangs", "Disk n1", "fault"],
  ["disk n1 sync", "Disk n1", "maintenance"],
  ["hold timers n1", "Hold", "fault"],
  ["hold timers", "Hold", "control"],
  ["fire n2 election", "Timeout n2", "control"],
])("the engine calls `%s` “%s”, and its effect is %s", (line, label, effect) => {
  const run = Run.fromText("consensus 1\nprotocol raft\n");
  run.act(line);
  expect(run.window(0, 1, 1, "time").actions[0].info).toMatchObject({
    kind: line.split(" ")[0],
    label,
    effect,
  });
});
