// The mutants of the correct examples that an attack passes, by example and name (see mutants.js). The attack must
// reject every other one.

const DISPLAY = "Only the picture reads this.";
const HINT = "This is only a hint for redirects, and a client without one tries the next server.";
const REPLY =
  "Any server that has applied a command knows its result, and clients ignore replies to earlier ones.";
const STALL = "At worst a client isn't answered, and this stage doesn't check progress.";
const EARLY_REPORT =
  "The server has already left the old view, so it may report its log at any time, and repeatedly.";

/**
 * Changes that keep the invariants of the example's stage, each with the reason.
 * @type {Record<string, Record<string, string>>}
 */
export const HARMLESS = {
  raft: {
    'noteTerm: delete role === "leader"': "Restarting the election timer more often only delays an election.",
    "noteTerm: delete leader = null": HINT,
    "election: delete leader = null": HINT,
    'RequestVoteReply: delete role !== "candidate"':
      "The votes are from this term, so only its one winner can count a majority, however often it does.",
    "countVotes: delete leader = me": HINT,
    'AppendEntries: delete role = "follower"':
      "A newer term has already made the server a follower, and a candidate can't win a term that has a leader.",
    "AppendEntries: delete leader = from": HINT,
    "AppendEntriesReply: delete nextIndex[from] = matchIndex[from] + 1":
      "The leader resends entries that the follower has, and the follower keeps those.",
    'commitUpTo: delete role === "leader"': REPLY,
  },
  viewstamped: {
    "takeRole: invert primary": DISPLAY,
    "takeRole: delete primary": DISPLAY,
    "heartbeat: delete commitNumber < opNumber()": "A Prepare carries the commit number too.",
    'PrepareOK: delete role !== "primary"': "A PrepareOK is only sent to the primary of its view.",
    'executeUpTo: invert role === "primary"': REPLY,
    'executeUpTo: delete role === "primary"': REPLY,
    "StartViewChange: delete !awaitsLogOf(view)":
      "A majority has left any view that is older than a normal one, so a report for it can't commit anything.",
    "StartViewChange: delete changing.includes(from)": EARLY_REPORT,
    "StartViewChange: delete 1 + changing.length !== majority": EARLY_REPORT,
  },
  paxos: {
    "onRequest: delete commitIndex > 0": STALL,
    "onRequest: delete waiting[command.client] = command": "The client's retry is answered instead.",
    'onRequest: delete role = "proposer"': DISPLAY,
    "onRequest: delete accepts = []": STALL,
    'promise: delete role = "acceptor"': DISPLAY,
    'learn: delete role = "acceptor"': DISPLAY,
    "learn: delete proposal = null":
      "The proposer may finish its ballot, which can only choose the same command.",
    "learn: delete waiting = {}": "A server only learns once, so it never reads this again.",
  },
  pbft: {
    "FAULTY: invert servers.length > 1": "With more than one server, this only makes the quorum larger.",
    "FAULTY: delete servers.length > 1": "This only matters to a single server, and the stage has four.",
    "onRequest: delete command.seq === last?.seq": STALL,
    "PrePrepare: delete disk.log[n]":
      "A server still sends only one Commit for each number, and those quorums overlap.",
  },
};

const NEEDS_FORGERY = "This needs a message that the program never sends, which a twin can't produce.";

/**
 * Bugs that the attack doesn't find with its default seed and budget.
 * @type {Record<string, Record<string, string>>}
 */
export const MISSED = {
  raft: {},
  viewstamped: {},
  paxos: {},
  pbft: {
    "PrePrepare: delete from !== primary": NEEDS_FORGERY,
    "Prepare: delete from === primary": NEEDS_FORGERY,
  },
};
