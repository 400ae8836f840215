import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { cargoOf, fieldsTextOf, plainTextOf, wordingsOf } from "./message-text.js";
import { SANDBOX, STORY } from "./presets.js";

const MAX_EVENTS = 150;

/** Plays a run with one write, and returns what a function says about the first message of each kind. */
function saidIn(protocol, say) {
  const run = Run.fromText(
    `consensus 1\nprotocol ${protocol}\nat 900ms submit c1 -> n1 set x=1\nrun 300ms\n`,
  );
  const info = run.info();
  const said = {};
  for (let events = 0; events < MAX_EVENTS; events += 1) {
    for (const message of run.frame().messages)
      if (!message.routine && message.entries.every(({ kind }) => kind === "set"))
        said[message.kind] = say(message, info);
    run.step();
  }
  return said;
}

test("the plain picture labels vote requests, votes and acknowledgements in everyday words", () => {
  expect(saidIn("raft", plainTextOf)).toMatchObject({ RequestVote: "may I lead?", RequestVoteReply: "vote" });
  expect(saidIn("paxos", plainTextOf)).toMatchObject({
    Prepare: "may I propose?",
    Promise: "promise",
    Accepted: "stored",
  });
});

test("a promise's label includes the accepted value, even in the plain picture", () => {
  const label = "Promise 2.2, accepted 1.1: set x=1";
  const promise = { kind: "Promise", label, detail: "accepted 1.1: set x=1", family: "support", reply: true };
  expect(plainTextOf({ ...promise, entries: [] }, { kinds: [], protocol: {} })).toBe(label);
});

test("only messages that take a write to a server carry it", () => {
  const chips = (message) => cargoOf(message).map(({ chip }) => chip);
  expect(saidIn("paxos", chips)).toMatchObject({ ClientRequest: ["x=1"], Accept: ["x=1"], Accepted: [] });
});

const FULL = { preset: SANDBOX };
const wordings = (layout) => (message, info) =>
  wordingsOf(message, { layout, info }).map(({ text, entry }) => `${text} ${entry?.chip ?? ""}`.trim());

test("a label shows the carried entry, and drops the message's name first when it's shortened", () => {
  expect(saidIn("raft", wordings(FULL)).AppendEntries).toEqual(["AppendEntries x=1", "x=1"]);
  expect(saidIn("paxos", wordings(FULL)).Accept).toEqual(["Accept x=1", "x=1"]);
});

test("a label doesn't suggest that the entry it carries is being truncated or promised", () => {
  const entries = [{ kind: "set", chip: "x=2" }];
  const trunc = { kind: "TRUNC", heading: "TRUNC to (0,0), then add", family: "synchronise", entries };
  expect(wordings(FULL)(trunc, {})).toEqual(["TRUNC to (0,0), then add x=2", "TRUNC"]);
  expect(wordings(FULL)({ kind: "Promise", family: "support", entries }, {})[0]).toBe("Promise, has x=2");
});

test("a heartbeat has one name, however short its arrow is", () => {
  const heartbeat = { kind: "AppendEntries", label: "heartbeat", routine: true, entries: [] };
  expect(wordings(FULL)(heartbeat, {})).toEqual(["AppendEntries"]);
});

test("a reply's label says what it answers", () => {
  expect(saidIn("raft", wordings(FULL))).toMatchObject({
    RequestVoteReply: ["vote"],
    AppendEntriesReply: ["stored index 2", "stored"],
  });
});

test("a story uses the protocol's names unless it asks for everyday words", () => {
  const requestIn = (preset) => saidIn("raft", wordings({ preset })).RequestVote[0];
  expect(requestIn(STORY)).toBe("RequestVote");
  expect(requestIn({ ...STORY, hasEverydayWords: true })).toBe("may I lead?");
});

test("a client is told that its write is saved, although the engine's reply says stored", () => {
  const texts = (message, info) => [message.label, ...wordings(FULL)(message, info), fieldsTextOf(message)];
  expect(saidIn("raft", texts).ClientReply).toEqual(["OK: stored", "saved", "answer saved, seq 1"]);
});
