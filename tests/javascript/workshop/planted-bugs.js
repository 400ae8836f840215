// Mistakes that students make in Raft, as edits to the example program. The tests check that the attack finds
// the quick ones, and `node scripts/bench/attack.mjs` measures how long it takes to find each of them.

const CHECK = "if (disk.log[m.prevIndex]?.term !== m.prevTerm)";
const IS_NEW = "seq > (sessions[client]?.seq ?? 0)";

/**
 * Adds reads that skip the log (§6.4 of Ongaro's thesis). A leader commits an empty entry first, and answers a read
 * once a majority has acknowledged a later round of heartbeats. This variant of Raft is correct.
 */
export const READ_INDEX = [
  ["let votes = [];", "let reads = [];\nlet round = 0;\nlet votes = [];"],
  [
    '  cancelTimer("election");',
    '  reads = [];\n  disk.log.push({ term: disk.term });\n  cancelTimer("election");',
  ],
  [
    "  disk.log.push({ term: disk.term, command });",
    `  if (command.op !== "get") disk.log.push({ term: disk.term, command });
  else if (disk.log[commitIndex].term === disk.term) reads.push({ command, round: ++round, acks: [me] });`,
  ],
  ["    prevTerm,\n", "    prevTerm,\n    round,\n"],
  ["    success: true,\n", "    success: true,\n    round: m.round,\n"],
  [
    "    countCopies(matchIndex[from]);",
    `    countCopies(matchIndex[from]);
    for (const r of reads) if (m.round >= r.round && !r.acks.includes(from)) r.acks.push(from);
    for (const r of reads) if (r.acks.length >= majority) reply(r.command, read(r.command));
    reads = reads.filter((r) => r.acks.length < majority);`,
  ],
  [
    "    const { client, seq } = command;",
    "    if (!command) continue;\n    const { client, seq } = command;",
  ],
];

/** For each bug, pairs of a piece of raft.js and its replacement. */
export const BUGS = {
  "vote-not-on-disk": [
    ["votedFor: null, ", ""],
    ["let leader = null;", "let leader = null, votedFor = null;"],
    [/disk\.votedFor/g, "votedFor"],
  ],
  "longer-log-wins": [
    [
      "m.lastTerm > myTerm ||\n    (m.lastTerm === myTerm && m.lastIndex >= lastIndex())",
      "m.lastIndex >= lastIndex()",
    ],
  ],
  "counts-old-votes": [['role !== "candidate" || m.term !== disk.term ||', 'role !== "candidate" ||']],
  "heartbeat-clears-vote": [["  leader = from;", "  leader = from; disk.votedFor = null;"]],
  "always-truncates": [["let index = m.prevIndex;", "let index = m.prevIndex; disk.log.length = index + 1;"]],
  "heartbeat-skips-check": [
    [
      CHECK,
      "if (m.prevIndex > lastIndex() || (m.entries.length > 0 && disk.log[m.prevIndex].term !== m.prevTerm))",
    ],
  ],
  "commits-past-the-match": [
    ["slice(prevIndex + 1)", "slice(prevIndex + 1, prevIndex + 2)"],
    ["Math.min(m.commitIndex, index)", "Math.min(m.commitIndex, lastIndex())"],
  ],
  "commits-old-terms": [[" && disk.log[index].term === disk.term", ""]],
  "match-from-own-log": [["Math.max(matchIndex[from], m.index)", "lastIndex()"]],
  "believes-old-replies": [['role !== "leader" || m.term !== disk.term', 'role !== "leader"']],
  "any-request-resets-timer": [
    ["  const myTerm =", '  if (role !== "leader") waitForLeader();\n  const myTerm ='],
  ],
  "runs-retries-again": [[`if (${IS_NEW})`, "if (true)"]],
  "counts-a-vote-twice": [["if (!votes.includes(from)) votes.push", "votes.push"]],
  "leader-reads-alone": [
    [
      "  disk.log.push({ term",
      '  if (command.op === "get") return reply(command, read(command));\n  disk.log.push({ term',
    ],
  ],
  "keeps-match-index": [["matchIndex[server] = 0", "matchIndex[server] ??= 0"]],
  "reads-past-the-log": [["disk.log[m.prevIndex]?.term", "disk.log[m.prevIndex].term"]],
  "never-backs-up": [["    nextIndex[from] -= 1;\n    sendEntries(from);\n", ""]],
  "never-clears-vote": [["  disk.votedFor = null;\n", ""]],
  "candidate-waits-for-ever": [["  votes = [me];\n  waitForLeader();", "  votes = [me];"]],
  "deposed-without-timer": [['  if (role === "leader") waitForLeader();\n', ""]],
  "timeout-not-random": [['"election", 300, 600', '"election", 300']],
  "followers-never-apply": [["  commitUpTo(Math.min(m.commitIndex, index));\n", ""]],
  "read-counts-old-acks": [...READ_INDEX, ["m.round >= r.round && ", ""]],
  "silent-on-retry": [
    [`if (${IS_NEW})`, `const isNew = ${IS_NEW};\n    if (isNew)`],
    ['role === "leader" && seq === sessions[client].seq', 'role === "leader" && isNew'],
  ],
};

/** The same for paxos.js. This bug needs one message to be held back across a rival's whole ballot. */
export const PAXOS_BUGS = {
  "accept-keeps-promise": [["  promise(ballot); // or an older Accept could still overwrite this one\n", ""]],
};

/** Applies a bug's edits to a program. Throws if the program no longer contains one of the pieces. */
export function plant(source, edits) {
  return edits.reduce((text, [piece, replacement]) => {
    const edited = text.replace(piece, () => replacement);
    if (edited === text) throw new Error(`the program doesn't contain ${piece}`);
    return edited;
  }, source);
}
