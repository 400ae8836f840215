// Single-decree Paxos, following "Paxos Made Simple" (Lamport, 2001). Every
// server is a proposer, an acceptor and a learner, and together they choose
// exactly one command.
//
// Once a command is chosen, the store can never change again. Reads are
// still answered, but other writes never are, so this program is checked
// for safety and not for progress.

// An acceptor must remember the highest ballot it has promised, and the
// last proposal it has accepted. A proposal is { ballot, command }.
const disk = persistent({ ballot: 0, accepted: null });

let role = "acceptor";
let proposal = null; // this proposer's current proposal
let promises = {}; // the proposal that each acceptor reported
let accepts = []; // the acceptors that accepted this proposal
let waiting = {}; // for each client, its unanswered command

let log = []; // the chosen proposal, once this server has learned it
let commitIndex = 0;
let result = null; // the result of applying the chosen command

// ---- Phase 1: find out whether a command may have been chosen ----

// If a ballot fails, the client's retry starts a higher one.
onRequest((command) => {
  if (commitIndex > 0) return answer(command);
  waiting[command.client] = command;
  // Ballots must be unique. With three servers, n1 uses 1, 4, 7 and so on.
  do disk.ballot += 1;
  while (servers[(disk.ballot - 1) % servers.length] !== me);
  // The saved ballot is also this server's promise to its own proposal.
  role = "proposer";
  proposal = { ballot: disk.ballot, command };
  promises = { [me]: disk.accepted };
  accepts = [];
  broadcast("Prepare", { ballot: disk.ballot });
  countPromises(); // a single server is a majority by itself
});

// Promises never to accept a lower ballot, and abandons this server's own.
function promise(ballot) {
  disk.ballot = ballot;
  role = "acceptor";
  proposal = null;
}

on("Prepare", ({ ballot }, from) => {
  if (ballot < disk.ballot) return;
  promise(ballot);
  send(from, "Promise", { ballot, accepted: disk.accepted });
});

on("Promise", ({ ballot, accepted }, from) => {
  // Once phase 2 has begun, the proposal's command must not change.
  if (ballot !== proposal?.ballot || accepts.length > 0) return;
  promises[from] = accepted;
  countPromises();
});

function countPromises() {
  if (Object.keys(promises).length < majority) return;
  // Any two majorities overlap, so if a lower ballot has chosen a command,
  // the highest-numbered report has it. The proposer must adopt it.
  const reported = Object.values(promises).filter(
    (report) => report !== null,
  );
  reported.sort((a, b) => b.ballot - a.ballot);
  if (reported.length > 0) proposal.command = reported[0].command;
  disk.accepted = { ...proposal };
  accepts = [me];
  broadcast("Accept", proposal);
  countAccepts();
}

// ---- Phase 2: get a majority to accept the proposal ----

on("Accept", ({ ballot, command }, from) => {
  if (ballot < disk.ballot) return;
  promise(ballot); // or an older Accept could still overwrite this one
  disk.accepted = { ballot, command };
  send(from, "Accepted", { ballot });
});

on("Accepted", ({ ballot }, from) => {
  if (ballot !== proposal?.ballot) return;
  if (!accepts.includes(from)) accepts.push(from);
  countAccepts();
});

function countAccepts() {
  if (accepts.length < majority) return;
  broadcast("Chosen", proposal);
  learn(proposal);
}

// ---- Learning the outcome ----

on("Chosen", learn);

// A server that misses this, or restarts, finds out in another ballot.
function learn(chosen) {
  role = "acceptor";
  proposal = null;
  if (commitIndex > 0) return;
  log = [chosen];
  commitIndex = 1;
  result = apply(1, chosen.command);
  for (const command of Object.values(waiting)) answer(command);
  waiting = {};
}

function answer(command) {
  const { client, seq } = log[0].command;
  if (command.client === client && command.seq === seq)
    reply(command, result);
  else if (command.op === "get") reply(command, read(command));
}
