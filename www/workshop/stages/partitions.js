// Stage 4: a Raft for any number of servers that survives partitions.

// This survives a crash. log[0] is a placeholder, so entries count from 1.
const disk = persistent({ term: 0, votedFor: null, log: [{ term: 0 }] });

// These variables are reset whenever the server restarts.
let role = "follower";
let leader = null;
let votes = []; // the servers that voted for this candidate
let commitIndex = 0; // the last entry known to be committed
let lastApplied = 0; // the last entry applied to the key-value store
let nextIndex = {}; // for each follower, the next entry to send
let matchIndex = {}; // for each follower, the last entry known to match

const lastIndex = () => disk.log.length - 1;

// A random timeout makes a split vote unlikely (§5.2).
const waitForLeader = () => setTimer("election", 300, 600);

waitForLeader();

// A message from a newer term turns any server into a follower (§5.1).
function noteTerm(term) {
  if (term <= disk.term) return;
  if (role === "leader") waitForLeader();
  cancelTimer("heartbeat");
  disk.term = term;
  disk.votedFor = null;
  role = "follower";
  leader = null;
}

// ---- Leader election (§5.2) ----

onTimer("election", () => {
  disk.term += 1;
  disk.votedFor = me;
  role = "candidate";
  leader = null;
  votes = [me];
  waitForLeader();
  broadcast("RequestVote", {
    term: disk.term,
    lastIndex: lastIndex(),
    lastTerm: disk.log.at(-1).term,
  });
});

on("RequestVote", (m, from) => {
  noteTerm(m.term);
  // Refusing an outdated candidate protects committed entries (§5.4).
  const myTerm = disk.log.at(-1).term;
  const upToDate =
    m.lastTerm > myTerm ||
    (m.lastTerm === myTerm && m.lastIndex >= lastIndex());
  const isFree = disk.votedFor === null || disk.votedFor === from;
  const granted = m.term === disk.term && isFree && upToDate;
  if (granted) {
    disk.votedFor = from;
    waitForLeader();
  }
  send(from, "RequestVoteReply", { term: disk.term, granted });
});

on("RequestVoteReply", (m, from) => {
  noteTerm(m.term);
  if (role !== "candidate" || m.term !== disk.term || !m.granted) return;
  if (!votes.includes(from)) votes.push(from); // a reply may arrive twice
  if (votes.length < majority) return;
  role = "leader";
  leader = me;
  for (const server of others) {
    nextIndex[server] = lastIndex() + 1;
    matchIndex[server] = 0;
  }
  cancelTimer("election");
  replicate();
});

// ---- Log replication (§5.3) ----

onRequest((command) => {
  if (role !== "leader") return redirect(command, leader);
  disk.log.push({ term: disk.term, command });
  replicate();
});

onTimer("heartbeat", replicate);

// A heartbeat resends all unacknowledged entries, in case any were lost.
function replicate() {
  for (const server of others) sendEntries(server);
  setTimer("heartbeat", 100);
}

function sendEntries(to) {
  const prevIndex = nextIndex[to] - 1;
  const prevTerm = disk.log[prevIndex].term;
  const entries = disk.log.slice(prevIndex + 1);
  send(to, "AppendEntries", {
    term: disk.term,
    prevIndex,
    prevTerm,
    entries,
    commitIndex,
  });
}

on("AppendEntries", (m, from) => {
  noteTerm(m.term);
  const refuse = () =>
    send(from, "AppendEntriesReply", {
      term: disk.term,
      success: false,
      index: m.prevIndex,
    });
  if (m.term < disk.term) return refuse();
  role = "follower";
  leader = from;
  waitForLeader();
  // Logs with the same term at prevIndex are identical up to that entry.
  if (disk.log[m.prevIndex]?.term !== m.prevTerm) return refuse();
  let index = m.prevIndex;
  for (const entry of m.entries) {
    index += 1;
    // Only truncate on a conflict, or a late message could erase entries.
    if (disk.log[index]?.term === entry.term) continue;
    disk.log.length = index;
    disk.log.push(entry);
  }
  // Any entries after `index` may still differ from the leader's.
  commitUpTo(Math.min(m.commitIndex, index));
  send(from, "AppendEntriesReply", {
    term: disk.term,
    success: true,
    index,
  });
});

on("AppendEntriesReply", (m, from) => {
  noteTerm(m.term);
  if (role !== "leader" || m.term !== disk.term) return;
  if (m.success) {
    matchIndex[from] = Math.max(matchIndex[from], m.index);
    nextIndex[from] = matchIndex[from] + 1;
    const index = matchIndex[from];
    const copies =
      1 + others.filter((server) => matchIndex[server] >= index).length;
    // An older term's entry can be overwritten even if a majority has it,
    // so it only commits with one from this term (§5.4.2, Figure 8).
    if (copies >= majority && disk.log[index].term === disk.term) {
      commitUpTo(index);
    }
  } else if (m.index > 0 && m.index === nextIndex[from] - 1) {
    // The follower refused the latest attempt, so go back by one entry.
    nextIndex[from] -= 1;
    sendEntries(from);
  }
});

// ---- The state machine ----

function commitUpTo(index) {
  commitIndex = Math.max(commitIndex, index);
  while (lastApplied < commitIndex) {
    lastApplied += 1;
    const { command } = disk.log[lastApplied];
    // Shortcut: a retried command is applied twice. Stage 5 fixes this.
    const result = apply(lastApplied, command);
    if (role === "leader") reply(command, result);
  }
}
