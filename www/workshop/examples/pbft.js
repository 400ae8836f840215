// The normal case of PBFT, following §4.2 of "Practical Byzantine Fault
// Tolerance" (Castro and Liskov, 1999). Nothing here lies: the playground
// makes a liar by running two copies of one server under the same name.
//
// There are no view changes, checkpoints or retransmissions, so a liar or a
// lost message can stall the cluster. But honest servers must never
// disagree. As in the paper, nobody can forge another server's or a
// client's messages.

// f, the number of liars to tolerate. A single server has to be honest.
const FAULTY = servers.length > 1 ? 1 : 0;

// The liars may stay silent, so a quorum of N servers is at most N - f.
// Two such quorums may share only N - 2f servers, and one of those must be
// honest. That requires N >= 3f + 1: four are safe, but three aren't.
const quorum = servers.length - FAULTY;

// log[n] is the command with sequence number n, counting from 1.
// prepares[n] and commits[n] hold each server's vote for that number.
const disk = persistent({
  view: 0,
  log: [null],
  prepares: {},
  commits: {},
});

const primary = servers[disk.view]; // always n1, as the view never changes
const role = me === primary ? "primary" : "backup";
let commitNumber = 0; // the last sequence number executed by this server
let lastReplies = {}; // each client's latest command number and its result

// Stands in for a cryptographic hash: it's different for every command.
const digestOf = (command) => `${command.client}.${command.seq}`;

// ---- Pre-prepare: the primary gives the command a sequence number ----

onRequest((command) => {
  const last = lastReplies[command.client];
  if (command.seq === last?.seq) return reply(command, last.result);
  if (role !== "primary") return redirect(command, primary);
  disk.log.push(command);
  broadcast("PrePrepare", { n: disk.log.length - 1, command });
  advance(disk.log.length - 1);
});

// ---- Prepare: the backups compare what the primary told them ----

on("PrePrepare", ({ n, command }, from) => {
  // An honest backup accepts only one command for each sequence number.
  if (from !== primary || disk.log[n]) return;
  disk.log[n] = command;
  vote("Prepare", disk.prepares, n);
  advance(n);
});

on("Prepare", ({ n, digest }, from) => {
  if (from === primary) return; // its PrePrepare already counts as its vote
  record(disk.prepares, n, from, digest);
  advance(n);
});

// ---- Commit: the servers find out that a quorum is prepared ----

// Within one view, the prepare phase already rules out disagreement. The
// commit phase ensures that enough honest servers are prepared to carry a
// command into the next view.
on("Commit", ({ n, digest }, from) => {
  record(disk.commits, n, from, digest);
  advance(n);
});

const isPrepared = (n) =>
  disk.log[n] && 1 + count(disk.prepares, n) >= quorum;
const isCommitted = (n) =>
  isPrepared(n) && count(disk.commits, n) >= quorum;

function advance(n) {
  if (isPrepared(n) && !disk.commits[n]?.[me])
    vote("Commit", disk.commits, n);
  while (isCommitted(commitNumber + 1)) {
    commitNumber += 1;
    const command = disk.log[commitNumber];
    const { client, seq } = command;
    // A retry may get a second sequence number, but only executes once.
    if (seq > (lastReplies[client]?.seq ?? 0)) {
      lastReplies[client] = { seq, result: apply(commitNumber, command) };
    }
    // A real client waits for f + 1 matching replies. These clients believe
    // the first one, so the playground discards a liar's replies.
    const last = lastReplies[client];
    if (seq === last.seq) reply(command, last.result);
  }
}

// ---- Counting votes ----

function vote(kind, votes, n) {
  const digest = digestOf(disk.log[n]);
  record(votes, n, me, digest);
  broadcast(kind, { n, digest });
}

function record(votes, n, server, digest) {
  votes[n] = { ...votes[n], [server]: digest };
}

// Counts the votes for this server's command at sequence number n.
function count(votes, n) {
  const digest = digestOf(disk.log[n]);
  return servers.filter((server) => votes[n]?.[server] === digest).length;
}
