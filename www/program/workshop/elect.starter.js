// Every server runs its own copy of this program. `me` is this server's name.

// The picture and the checks read these variables by name.
let role = "follower"; // or "candidate" or "leader"
let term = 0;
let votedFor = null;
let votes = []; // the servers that voted for this candidate

// Starts the election timer, or restarts it, with a random timeout of 300 to 600 ms.
const waitForLeader = () => setTimer("election", 300, 600);

waitForLeader();

// Call this first in every message handler.
function noteTerm(messageTerm) {
  // If the message is from a newer term, adopt that term, clear the vote and become a
  // follower. A leader that steps down also stops its heartbeats and waits for a leader.
}

onTimer("election", () => {
  // Become a candidate in the next term, vote for yourself and restart the timer. Then:
  // broadcast("RequestVote", { term });
});

on("RequestVote", (m, from) => {
  // Grant the vote if m.term is the current term and you haven't voted for anyone else.
  // send(from, "RequestVoteReply", { term, granted });
});

on("RequestVoteReply", (m, from) => {
  // Count the vote if it's for your current election. With `majority` votes, become the
  // leader, cancel the election timer and start sending heartbeats.
});

onTimer("heartbeat", () => {
  // Broadcast "AppendEntries" with your term, and set this timer again for 100 ms.
});

on("AppendEntries", (m, from) => {
  // Unless m.term is out of date, become a follower and restart the election timer.
});
