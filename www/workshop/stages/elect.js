// Stage 1: Raft's leader election. Every server runs this program.

let role = "follower";
let term = 0;
let votedFor = null;
let votes = []; // the servers that voted for this candidate

// A random timeout makes a split vote unlikely (§5.2).
const waitForLeader = () => setTimer("election", 300, 600);

waitForLeader();

// A message from a newer term turns any server into a follower (§5.1).
function noteTerm(messageTerm) {
  if (messageTerm <= term) return;
  if (role === "leader") waitForLeader();
  cancelTimer("heartbeat");
  term = messageTerm;
  votedFor = null;
  role = "follower";
}

// ---- Leader election (§5.2) ----

onTimer("election", () => {
  term += 1;
  votedFor = me;
  role = "candidate";
  votes = [me];
  waitForLeader(); // if the vote is split, try again in the next term
  broadcast("RequestVote", { term });
});

on("RequestVote", (m, from) => {
  noteTerm(m.term);
  // With one vote per term, two candidates can't both get a majority.
  const isFree = votedFor === null || votedFor === from;
  const granted = m.term === term && isFree;
  if (granted) {
    votedFor = from;
    waitForLeader();
  }
  send(from, "RequestVoteReply", { term, granted });
});

on("RequestVoteReply", (m, from) => {
  noteTerm(m.term);
  // A late reply may belong to an earlier election.
  if (role !== "candidate" || m.term !== term || !m.granted) return;
  if (!votes.includes(from)) votes.push(from); // a reply may arrive twice
  if (votes.length < majority) return;
  role = "leader";
  cancelTimer("election");
  sendHeartbeats();
});

// ---- Heartbeats, which stop the followers from starting elections ----

onTimer("heartbeat", sendHeartbeats);

function sendHeartbeats() {
  broadcast("AppendEntries", { term });
  setTimer("heartbeat", 100);
}

on("AppendEntries", (m) => {
  noteTerm(m.term);
  if (m.term < term) return;
  role = "follower";
  waitForLeader();
});
