// Primary-backup replication with failover. THIS DESIGN IS BROKEN.
//
// The primary only answers a client once every live backup has stored the
// command. If the primary goes silent, a backup takes over. That sounds
// safe, but "live" is decided by a timeout, and a timeout can't tell a
// crashed server from a slow or cut-off one. Both sides of a partition can
// declare the other dead and carry on alone: split brain.
//
// Raft and Viewstamped Replication avoid this by requiring a majority both
// to take over and to commit. At most one side of a partition has a
// majority. Real primary-backup systems leave failover to a configuration
// service, which is itself built on consensus.

// Each takeover starts a new view, and the highest view's primary wins.
const disk = persistent({ view: 0, log: [] });

let role = "backup";
let primary = null;
let stored = {}; // for each backup, how many entries it has acknowledged
let missed = {}; // for each backup, the heartbeats since its last answer
let commitIndex = 0;
let lastApplied = 0;
let sessions = {}; // each client's latest command number and its result

// The timeouts are staggered: n1 is first in line, then n2, and so on.
const waitForPrimary = () =>
  setTimer("failover", 300 + 150 * servers.indexOf(me));

waitForPrimary();

// ---- Failover ----

// The first flaw: a backup takes over without asking anyone. The old
// primary may still be running, and may have committed entries that this
// backup lacks.
onTimer("failover", () => {
  // Views are unique. With three servers, n1 uses 1, 4, 7 and so on.
  do disk.view += 1;
  while (servers[(disk.view - 1) % servers.length] !== me);
  role = "primary";
  primary = me;
  for (const server of others) {
    stored[server] = 0;
    missed[server] = 0;
  }
  heartbeat();
});

onTimer("heartbeat", heartbeat);

function heartbeat() {
  for (const server of others) missed[server] += 1;
  commitStored();
  replicate();
  setTimer("heartbeat", 100);
}

// ---- Replication ----

onRequest((command) => {
  if (role !== "primary") return redirect(command, primary);
  disk.log.push({ view: disk.view, command });
  replicate();
});

// Sending the whole log is wasteful, but it brings any backup up to date.
function replicate() {
  broadcast("Update", { view: disk.view, log: disk.log, commitIndex });
}

on("Update", (m, from) => {
  const isLate = m.view === disk.view && m.log.length < disk.log.length;
  if (m.view < disk.view || isLate) return;
  role = "backup";
  primary = from;
  cancelTimer("heartbeat");
  waitForPrimary();
  disk.view = m.view;
  disk.log = m.log;
  commitUpTo(m.commitIndex);
  send(from, "Ack", { view: disk.view, length: disk.log.length });
});

on("Ack", (m, from) => {
  if (role !== "primary" || m.view !== disk.view) return;
  stored[from] = Math.max(stored[from], m.length);
  missed[from] = 0;
  commitStored();
});

// The second flaw: the primary stops waiting for silent backups, so that a
// crash can't block it. If it's the primary that is cut off, it commits
// entries that nobody else has.
function commitStored() {
  const live = others.filter((server) => missed[server] <= 3);
  const lengths = live.map((server) => stored[server]);
  commitUpTo(Math.min(disk.log.length, ...lengths));
}

// ---- The state machine ----

function commitUpTo(index) {
  commitIndex = Math.min(Math.max(commitIndex, index), disk.log.length);
  while (lastApplied < commitIndex) {
    lastApplied += 1;
    const { command } = disk.log[lastApplied - 1];
    const { client, seq } = command;
    // A retry isn't applied again, but gets the first attempt's result.
    if (seq > (sessions[client]?.seq ?? 0)) {
      sessions[client] = { seq, result: apply(lastApplied, command) };
    }
    if (role === "primary" && seq === sessions[client].seq) {
      reply(command, sessions[client].result);
    }
  }
}
