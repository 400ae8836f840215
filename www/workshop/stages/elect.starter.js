// Every server runs its own copy of this program. `me` is its name.

// The picture and the checks recognise these by what they do.
let role = "follower"; // or "candidate" or "leader"
let term = 0;
let votedFor = null;
let votes = []; // the servers that voted for this candidate

// Starts or restarts the election timer, with a random timeout in ms.
const waitForLeader = () => setTimer("election", 300, 600);

waitForLeader();

// Call this first in every message handler.
function noteTerm(messageTerm) {
  // If the message is from a newer term, adopt that term, clear the vote
  // and become a follower. A leader that steps down also stops its
  // heartbeats and waits for a leader.
}

onTimer("election", () => {
  // Become a candidate in the next term, vote for yourself, restart the
  // timer and ask the others for their votes:
  // broadcast("RequestVote", { term });
});

on("RequestVote", (m, from) => {
  // `m` holds the message's fields. Grant the vote if m.term is the current
  // term and you haven't voted for anyone else. If you do, record the vote
  // and restart the election timer. Reply either way:
  // send(from, "RequestVoteReply", { term, granted });
});

on("RequestVoteReply", (m, from) => {
  // Count the vote if it's for your current election. With `majority`
  // votes, become the leader, cancel the election timer and start sending
  // heartbeats.
});

onTimer("heartbeat", () => {
  // Broadcast "AppendEntries" with your term, and repeat in 100 ms.
});

on("AppendEntries", (m, from) => {
  // Unless m.term is stale, become a follower and call waitForLeader().
});
