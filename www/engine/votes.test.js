import { expect, test } from "vitest";
import { openVoteOf } from "./votes.js";

const server = (name, kind, votedFor, more) => ({ name, kind, votedFor, term: "1", up: true, ...more });
const votes = (...nodes) => nodes.map((node) => openVoteOf(node, { nodes }));
const voter = server("n2", "idle", "n1");

test("a follower's vote shows for as long as its term has a candidate", () => {
  const [candidate, leader] = ["seeking", "leading"].map((kind) => server("n1", kind, "n1"));
  expect(votes(voter, candidate)).toEqual(["n1", undefined]);
  expect(votes(voter, leader)[0]).toBeUndefined();
  expect(votes(voter, leader, server("n3", "seeking", "n3"))[0]).toBe("n1");
});

test("a crashed candidate, a later term and a pre-vote don't keep an election open", () => {
  const others = [{ up: false }, { term: "2" }, { votedFor: "n1" }].map((more) =>
    server("n3", "seeking", "n3", more),
  );
  expect(votes(voter, ...others)[0]).toBeUndefined();
});
