import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import {
  clientFor,
  leaderMinority,
  partitionCall,
  reachableServer,
  sidesToWriteTo,
  withClients,
} from "./partitions.js";

function cluster(servers, { leader = 0, clients = 2, cuts = [], busy = [], down = [] } = {}) {
  const numbers = (count) => Array.from({ length: count }, (_, n) => n + 1);
  return {
    nodes: numbers(servers).map((n) => ({
      name: `n${n}`,
      up: !down.includes(n),
      kind: n === leader ? "leading" : "idle",
    })),
    clients: numbers(clients).map((n) => ({
      name: `c${n}`,
      ops: [{ outcome: busy.includes(n) ? "pending" : "ok" }],
    })),
    cuts: cuts.map(([from, to]) => ({ from, to })),
  };
}

test.each([
  [5, 5, ["n4", "n5"]],
  [5, 1, ["n5", "n1"]],
  [5, 0, ["n4", "n5"]],
  [4, 2, ["n2"]],
  [2, 1, ["n1"]],
  [9, 3, ["n9", "n1", "n2", "n3"]],
])("of %i servers led by number %i, the minority is %j", (servers, leader, minority) => {
  expect(leaderMinority(cluster(servers, { leader }))).toEqual(minority);
});

test("each side of a partition gets a client", () => {
  expect(partitionCall(cluster(5, { clients: 3 }), [["n1", "n2", "n3"]])).toEqual([
    "partition",
    [
      [
        ["n1", "n2", "n3", "c2", "c3"],
        ["n4", "n5", "c1"],
      ],
    ],
  ]);
});

test("the minority consists of neighbours on the run's ring, and gets the client next to it", () => {
  const seats = { servers: ["n1", "n3", "n2", "n4", "n5"], clients: ["c1", "c2"] };
  const frame = cluster(5, { leader: 3 });
  const [, [sides]] = partitionCall(frame, [leaderMinority(frame, seats)], seats);
  expect(sides.map((side) => side.join(" "))).toEqual(["n1 n3 c2", "n2 n4 n5 c1"]);
});

test("a minority that is next to neither client gets the nearer one", () => {
  const [, [sides]] = partitionCall(cluster(3), [["n2"]]);
  expect(sides[0]).toEqual(["n2", "c2"]);
});

/** Returns the Submit buttons at 1.5 seconds, after a script. In Raft, n2 is the first leader. */
function buttonsAfter(settings, script) {
  const start = settings.includes("protocol raft") ? "fire n2 election\nrun 200ms" : "";
  const run = Run.fromText(`consensus 1\n${settings}\n${start}\n${script}\n`.replaceAll("; ", "\n"));
  run.seekTime(1_500_000);
  return sidesToWriteTo(run.frame(), run.info()).map(({ side }) => side);
}

const TWO_CLIENTS = "protocol raft; clients 2";
const PAXOS = "protocol paxos; clients 2";

test.each([
  ["on the right", TWO_CLIENTS, "partition n2 c2 | n1 n3 c1", ["majority", "minority"]],
  ["on the left", TWO_CLIENTS, "partition n3 c1 | n1 n2 c2", ["minority", "majority"]],
  ["at the top", TWO_CLIENTS, "partition n1 c1 | n2 n3 c2", ["minority", "majority"]],
  ["that only has a leader", "protocol raft; auto-retry off", "partition n2", ["majority", "minority"]],
  ["before Paxos has decided", PAXOS, "partition n3 c1 | n1 n2 c2", ["minority", "majority"]],
])("Submit splits in the order of the picture for a minority %s", (_, settings, script, sides) => {
  expect(buttonsAfter(settings, script)).toEqual(sides);
});

test.each([
  ["the sides are equal", `${TWO_CLIENTS}; servers 4`, "partition n1 n2 c1 | n3 n4 c2"],
  ["there are three sides", `${TWO_CLIENTS}; servers 5`, "partition n1 n2 n3 c1 | n4 c2 | n5"],
  ["the larger side has lost its majority", TWO_CLIENTS, "crash n2; partition n3 c1 | n1 n2 c2"],
  ["a follower would send the client to the majority", "protocol raft; auto-retry off", "partition n3"],
  ["the client would retry on the majority", "protocol raft", "partition n2"],
  ["the old leader is about to step down", "protocol zab; auto-retry off", "at 1500ms partition leader"],
  ["no client reaches the majority", TWO_CLIENTS, "partition n2 c1 c2 | n1 n3"],
  ["no client reaches the minority", TWO_CLIENTS, "partition n2 | n1 n3 c1 c2"],
  ["both sides know Paxos's value", PAXOS, "submit c1 x=1; run 1s; partition n3 c1 | n1 n2 c2"],
])("Submit doesn't split if %s", (_, settings, script) => {
  expect(buttonsAfter(settings, script)).toEqual([]);
});

test("a single client, clients that are already placed and other calls are left alone", () => {
  const calls = [
    ["partition", [[["n1", "c2"]]]],
    ["partition", [[["n1", "n2", "n3"]]]],
    ["cut", ["n1", "n2", true]],
  ];
  expect(withClients(cluster(3), calls)).toEqual(calls);
  expect(partitionCall(cluster(3, { clients: 1 }), [["n1"]])).toEqual(["partition", [[["n1"]]]]);
});

test("a command goes through a client on the server's side, even if that client is busy", () => {
  expect(clientFor(cluster(3, { busy: [1] }), "n1")).toBe("c2");
  expect(clientFor(cluster(3, { busy: [1], cuts: [["c2", "n1"]] }), "n1")).toBe("c1");
  expect(clientFor(cluster(3, { clients: 0 }), "n1")).toBeUndefined();
});

const between = (side, other) => side.split(" ").flatMap((a) => other.split(" ").map((b) => [a, b]));

test.each([
  ["any server of a healthy cluster", {}, null, "c1"],
  ["a running server", { down: [1] }, "n2", "c1"],
  ["the majority", { cuts: between("n1 n2 c1", "n3 n4 n5 c2") }, "n3", "c2"],
  ["the minority if it has all the clients", { cuts: between("n4 n5 c1 c2", "n1 n2 n3") }, "n4", "c1"],
])("without a leader, a command goes to %s", (_, faults, server, client) => {
  const frame = cluster(5, faults);
  expect([reachableServer(frame), clientFor(frame, server)]).toEqual([server, client]);
});
