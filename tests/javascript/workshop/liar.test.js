// A server that lies, by running as two copies under one name.

import { expect, test } from "vitest";
import { freshProgramCluster } from "../../../www/workshop/program/stages.js";
import { attack, load, play, Run, shipped, violated } from "./harness.js";
import { plant } from "./planted-bugs.js";

const TWIN = "twin n4 of n1\nclients 2\n";

/** Each server reports its commands to n2, which acknowledges them. */
const REPORTS = `let heard = [], acks = 0;
onRequest((command) => send("n2", "Report", { me, size: servers.length, value: command.value }));
on("Report", (m, from) => {
  heard.push([from, m.me, m.size, m.value].join(" "));
  apply(heard.length, { client: "c1", seq: heard.length, op: "append", key: "heard", value: heard.at(-1) + ";" });
  send(from, "Ack");
});
on("Ack", () => apply(++acks, null));`;

test("an honest server hears both copies under one name, and its messages go to both", async () => {
  await load(REPORTS, "byzantine");
  const script = `${TWIN}submit c1 -> n1 set x=a\nrun 100ms\nsubmit c2 -> n4 set x=b\nrun 200ms`;
  const { nodes } = play(script).frame();
  expect(nodes[1].state).toBe("heard=n1 n1 3 a;n1 n1 3 b;");
  expect(nodes.map(({ applied }) => applied)).toEqual([2, 2, 0, 2]);
});

test("a copy's message to itself doesn't reach the other copy", async () => {
  await load('onRequest(() => send(me, "Note")); on("Note", () => apply(1, null));', "byzantine");
  const { nodes } = play(`${TWIN}submit c1 -> n4 set x=a\nrun 200ms`).frame();
  expect(nodes.map(({ applied }) => applied)).toEqual([0, 0, 0, 1]);
});

test("the frame marks both copies, even in a run that came from a link", async () => {
  await load(REPORTS, "byzantine");
  const run = Run.fromLink(
    Run.fromText(Run.edited("", freshProgramCluster("byzantine", 3).edits).text).toLink(false),
  );
  expect(run.toText()).toContain("twin n4 of n1\n");
  expect(run.frame().nodes.map(({ name, isLiar, twinOf }) => [name, isLiar, twinOf])).toEqual([
    ["n1", true, undefined],
    ["n2", undefined, undefined],
    ["n3", undefined, undefined],
    ["n4", true, "n1"],
  ]);
});

const MISDEEDS = [
  ["throws", "onRequest(() => null.field);", "no-errors"],
  ["answers without applying", 'onRequest((c) => reply(c, "ok"));', "acknowledged-writes"],
  ["applies what it likes", "onRequest((c) => apply(1, c));", "state-machine-safety"],
];

test.each(MISDEEDS)("a server that %s only fails if it's honest", async (_, source, invariant) => {
  await load(source, "byzantine");
  const submitTo = (one, other) =>
    `${TWIN}submit c1 -> ${one} set x=a\nsubmit c2 -> ${other} set x=b\nrun 200ms`;
  expect(violated(submitTo("n1", "n4"))).toEqual([]);
  expect(violated(submitTo("n2", "n3"))).toEqual([invariant]);
});

test.each([
  ["twin n5 of n1", /twin n4 of n1/],
  ["twin n4 of n4", /n4/],
  ["twin n4 of c1", /c1 is a client/],
  ["twin n4 of n1\ntwin n5 of n2", /duplicate `twin` line/],
  ["twin n4 of n1\nservers 5", /`servers` comes too late/],
  ["servers 12\ntwin n13 of n1", /too many servers/],
])("%j is rejected", async (settings, message) => {
  await load(REPORTS, "byzantine");
  expect(() => play(settings)).toThrow(message);
});

test("a violation describes the lie, but only if both of the liar's copies have sent a message", async () => {
  await load('onRequest((c) => send(c.value, "Do", c)); on("Do", (c) => apply(1, c));', "byzantine");
  const frameAfter = (second) =>
    play(`${TWIN}submit c1 -> n1 set x=n2\nrun 100ms\nsubmit c2 -> ${second} set x=n3\nrun 100ms`).frame();

  const lie = "n1 lied: it told n2 “set x=n2”, but told n3 “set x=n3”. ";
  const { checks, harm } = frameAfter("n4");
  expect([checks.broken[0].text, harm.harm].map((text) => text.slice(0, lie.length))).toEqual([lie, lie]);
  expect(frameAfter("n1").checks.broken[0].text).toMatch(/^n3 applied/);
});

test("a violation that isn't about two commands says what each copy sent last", async () => {
  await load(
    'onRequest((c) => send(c.value, "Vote")); on("Vote", () => console.assert(me === "n2"));',
    "byzantine",
  );
  const { checks } = play(
    `${TWIN}submit c1 -> n1 set x=n2\nrun 100ms\nsubmit c2 -> n4 set x=n3\nrun 100ms`,
  ).frame();
  expect(checks.broken[0].text).toMatch(
    /^n1 acted as two servers: one copy sent Vote to n2, and the other sent Vote to n3\. /,
  );
});

/** A failure of at most this many steps is quick to step through. */
const SHORT_RUN = 30;

test.each([
  ["Raft", shipped("examples/raft")],
  ["Viewstamped Replication", shipped("examples/viewstamped")],
  ["PBFT with quorums of two", plant(shipped("examples/pbft"), [["servers.length - FAULTY", "2"]])],
])("a liar makes honest servers disagree in %s", async (_, source) => {
  await load(source, "byzantine");
  const { failure } = attack();
  expect(failure.invariant).toBe("state-machine-safety");
  expect(failure.words).toMatch(/^n1 (lied|acted as two servers): /);
  expect(failure.steps).toBeLessThanOrEqual(SHORT_RUN);
  const { broken } = play(failure.text.replace(/^(consensus|protocol|client-retries) .*\n/gm, "")).frame()
    .checks;
  expect(broken.map(({ key }) => key)).toContain("state-machine-safety");
});
