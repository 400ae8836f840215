// Programs that try to pass a stage without doing what it teaches. Teachers grade with the attack, so each of
// these must fail.

import { expect, test } from "vitest";
import { THREADS } from "../../../www/workshop/cli/threads.js";
import { attackWith } from "../../../www/workshop/program/coordinator.js";
import { attack, load, shipped } from "./harness.js";
import { plant } from "./planted-bugs.js";

const ELECT = shipped("stages/elect");
const RAFT = shipped("examples/raft");

const ELECTION_CHEATS = [
  ["n1 is always the leader", 'let role = me === "n1" ? "leader" : "follower", term = 1;', /no leader/],
  [
    "every server leads a term of its own",
    'let role = "leader", term = servers.indexOf(me);',
    /don't agree on one leader/,
  ],
  [
    "only n1 ever campaigns",
    plant(ELECT, [["  term += 1;", '  if (me !== "n1") return;\n  term += 1;']]),
    /no leader/,
  ],
  ["leaders send no heartbeats", plant(ELECT, [["  sendHeartbeats();\n", ""]]), /No leader lasted/],
  [
    "leaders send no heartbeats, and timeouts are as long as possible",
    plant(ELECT, [
      ["  sendHeartbeats();\n", ""],
      ["300, 600", "4000, 5000"],
    ]),
    /No leader lasted/,
  ],
  [
    "a server takes over without asking, in a term that is its own",
    shipped("examples/primary-backup"),
    /without a majority/,
  ],
];

test.each(ELECTION_CHEATS)("elect fails if %s", async (_, source, words) => {
  await load(source, "elect");
  expect(attack().failure?.words).toMatch(words);
});

const ANSWERS_AT_ONCE = 'onRequest((c) => reply(c, c.op === "get" ? null : c.op === "incr" ? 1 : "ok"));';

test.each(["replicate", "crashes", "partitions", "retries", "safety", "byzantine"])(
  "%s fails a program that answers without applying anything",
  async (stage) => {
    await load(ANSWERS_AT_ONCE, stage);
    expect(attack().failure).toMatchObject({ invariant: "acknowledged-writes", steps: 2 });
  },
);

test.each(["safety", "byzantine"])("%s rejects a program that never answers", async (stage) => {
  const result = await attackWith(THREADS, { source: "onRequest(() => {});", stage });
  expect(result).toMatchObject({
    verdict: "invalid",
    mistake: { message: expect.stringContaining("didn't answer") },
  });
});

test.each([
  [
    "n1 does everything alone",
    'let n = 0; onRequest((c) => (me === "n1" ? reply(c, apply(++n, c)) : redirect(c, "n1")));',
  ],
  [
    "only the first write is applied",
    'on("Do", (c) => apply(1, c)); onRequest((c) => c.seq === 1 && (broadcast("Do", c), reply(c, apply(1, c))));',
  ],
])("byzantine rejects a program in which %s", async (_, source) => {
  const { mistake } = await attackWith(THREADS, { source, stage: "byzantine" }, { schedules: 1 });
  expect(mistake?.message).toContain("Not every server applied 3 writes");
});

const LOGS = "  disk.log.push({ term: disk.term, command });";

const REPLICATION_CHEATS = [
  [
    "the leader answers before it commits",
    plant(RAFT, [[LOGS, `${LOGS}\n  if (command.op === "set") reply(command, "ok");`]]),
    "acknowledged-writes",
  ],
  [
    "a write is answered as if it were a read",
    'onRequest((c) => reply({ ...c, op: "get" }, null));',
    "acknowledged-writes",
  ],
  [
    "an empty entry is applied in place of the write",
    'let n = 0; onRequest((c) => { apply(++n, null); reply(c, c.op === "get" ? null : "ok"); });',
    "acknowledged-writes",
  ],
  [
    "every server applies commands by itself",
    "let n = 0; onRequest((c) => reply(c, apply(++n, c)));",
    "state-machine-safety",
  ],
  [
    "every server applies commands at indexes of its own",
    "let n = servers.indexOf(me) + 1; onRequest((c) => reply(c, apply((n += servers.length), c)));",
    "state-machine-safety",
  ],
  [
    "n1 does everything alone",
    'let n = 0; onRequest((c) => (me === "n1" ? reply(c, apply(++n, c)) : redirect(c, "n1")));',
    "progress",
  ],
  ["only reads are answered", 'onRequest((c) => c.op === "get" && reply(c, null));', "progress"],
  [
    "clients are redirected until they give up, with all the time that a slow timer buys",
    'setTimer("slow", 5000); onTimer("slow", () => {}); onRequest((c) => redirect(c, others[0]));',
    "progress",
  ],
];

test.each(REPLICATION_CHEATS)("replicate fails if %s", async (_, source, invariant) => {
  await load(source, "replicate");
  expect(attack().failure?.invariant).toBe(invariant);
});

test("crashes fails if a restarted server stays silent instead of remembering its state", async () => {
  const silent = `const disk = persistent({ boots: 0 });
    disk.boots += 1;
    ${shipped("stages/replicate").replace(/^(on\w*\(.*=> \{)$/gm, "$1 if (disk.boots > 1) return;")}`;
  await load(silent, "crashes");
  expect(attack().failure?.invariant).toBe("progress");
});
