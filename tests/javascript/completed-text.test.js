// Settings that an author has written in a page without a scenario's first two lines.

import { expect, test } from "vitest";
import { Run } from "./engines.js";

test.each([
  ["", "raft", 3],
  ["servers 5", "raft", 5],
  ["protocol zab\nservers 5", "zab", 5],
  ["# A larger cluster\nservers 7\nprotocol paxos", "paxos", 7],
  ['title "Mine"\nprotocol zab', "zab", 3],
  ["consensus\nservers 5", "raft", 5],
  ["consensus 1\nprotocol zab", "zab", 3],
  ["consensus\u00a01\nprotocol zab", "zab", 3],
])("%j is a cluster of %s with %i servers", (settings, protocol, servers) => {
  const info = Run.fromText(Run.completed(settings).text).info();
  expect([info.protocol.key, info.servers]).toEqual([protocol, servers]);
});

test.each([
  ["servers five", "line 1, column 9:"],
  ["servers 5\n\ncrash n9", "line 3, column 7:"],
  ["servers 5\nseed 2\nprotocol rafft", "line 3, column 10:"],
  ["servers 5\nprotocol zab\nsevers 3", "line 3, column 1:"],
])("the error in %j is at the author's %s", (settings, position) => {
  expect(() => Run.completed(settings)).toThrow(position);
});
