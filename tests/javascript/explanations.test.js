// What the headline, *Why?* and *Share* say about runs that are easy to explain wrongly.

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

test.each(ALL)("$path meets its expectations", ({ text }) => {
  const run = Run.fromText(text);
  run.seek(toScriptEnd(run));
  expect(run.frame().failures).toEqual([]);
});

test.each([
  [
    "stored-so-committed",
    /x=5 was committed, with copies on 3 of 5 servers\. x=2 reached 3 of 5, but was never/,
  ],
  ["stranded-and-retried", /its x=1 is on only 1 of 3/],
  ["stranded-and-retried", /has committed c1's retry of x=1/],
  ["rule-notice", /^n5 stepped down\. It saw term 2 .* retries a command\.$/],
  ["members-is-on-0-of-4", /reaches only 0 of 4 servers\. It can't commit its own removal\./],
  ["add-is-abandoned", /^n4 has caught up\..* n2 gave up on adding n4, which stays a learner\./],
  ["ra-251", /n2 gave up on handing over to n3\./],
])("the headline of %s matches %s", (name, expected) => {
  const { title, body } = played(name).feed(0, 0).headline;
  expect(`${title} ${plainText(body)}`).toMatch(expected);
});

test.each([
  ["timeout-at-a-paused-leader", "c1 timed out", "n5 paused.", /can't/],
  ["timeout-blames-another-command", "c1 timed out", "n5 can't commit x=1", /x=2/],
  [
    "outbid-by-the-wrong-ballot",
    "n2 gave up ballot 6.2",
    "n3 timed out and asked for promises in ballot 6.3",
    /4\.2|healed/,
  ],
  ["omnipaxos-118", "x=2 was chosen", "n3 accepted x=2", /n2 accepted/],
  ["counted-nobody", "n5 committed x=1", "n5 counted 0 of 5", / ,/],
  ["nebula-4472", "n2 was elected", "n1 crashed.", /term 1/],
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

test("a long story keeps the removal that causes its elections", async () => {
  const run = played("share-drops-the-removal");
  const { steps } = await Draft.propose(new DirectEngine(Run), run.text(), run.frame());
  expect(steps.map(({ caption }) => caption)).toContain("n2 is asked to remove n3.");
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
