// Viewstamped Replication, following "Viewstamped Replication Revisited"
// (Liskov and Cowling, 2012). There are no elections: the servers take
// turns as primary, one per view, and a new primary collects the logs of a
// majority before it starts.
//
// This program departs from the paper in two ways:
// - The paper needs no disk, because a restarted server recovers its state
//   from the others (§4.3). That only works while a majority is still
//   running. Here every server may crash at once, so the state is on disk
//   and there is no recovery protocol.
// - State transfer doesn't truncate the log first (see `followPrimary`).

// `lastNormalView` is the latest view whose log this server has adopted.
const disk = persistent({ view: 0, lastNormalView: 0, log: [] });

let role = "backup";
let primary = null;
let commitNumber = 0; // the number of committed and executed operations
let clientTable = {}; // each client's latest command number and its result
let acknowledged = {}; // each backup's highest PrepareOK in this view
let changing = []; // the other servers that have started this view change
let reports = {}; // the DoViewChange messages for this view, by sender

const opNumber = () => disk.log.length;
const primaryOf = (view) => servers[view % servers.length];
const isNormalIn = (view) =>
  view === disk.view && view === disk.lastNormalView;
const awaitsLogOf = (view) =>
  view >= disk.view && view > disk.lastNormalView;

// The timeout needn't be random, as the view number decides who is next.
const waitForPrimary = () => setTimer("viewChange", 400);

takeRole();

// Sets the volatile state and the timers to match the view on disk.
function takeRole() {
  primary = isNormalIn(disk.view) ? primaryOf(disk.view) : null;
  acknowledged = {};
  changing = [];
  reports = {};
  if (primary === me) {
    role = "primary";
    cancelTimer("viewChange");
    setTimer("heartbeat", 100);
  } else {
    role = primary ? "backup" : "view-change";
    cancelTimer("heartbeat");
    waitForPrimary();
  }
}

// ---- Normal operation (§4.1) ----

onRequest((command) => {
  if (role !== "primary") return redirect(command, primary);
  const { client, seq } = command;
  const latest = clientTable[client];
  if (seq < latest?.seq) return;
  if (seq === latest?.seq) return reply(command, latest.result);
  // A view change can discard uncommitted operations, so the client table
  // only records executed ones. The others are looked up in the log.
  const pending = disk.log.slice(commitNumber);
  if (pending.some((op) => op.client === client && op.seq >= seq)) return;
  disk.log.push(command);
  prepareLatest();
});

function prepareLatest() {
  const { view } = disk;
  const command = disk.log.at(-1);
  broadcast("Prepare", {
    view,
    opNumber: opNumber(),
    command,
    commitNumber,
  });
  countCopies(opNumber()); // a single server is a majority by itself
}

// Resending the latest Prepare is enough: a backup fetches earlier ones.
onTimer("heartbeat", () => {
  if (commitNumber < opNumber()) prepareLatest();
  else broadcast("Commit", { view: disk.view, commitNumber });
  setTimer("heartbeat", 100);
});

on("Prepare", (m, from) => {
  if (!followPrimary(m.view, from, m.opNumber - 1)) return;
  if (m.opNumber === opNumber() + 1) disk.log.push(m.command);
  acknowledge(m.commitNumber);
});

on("Commit", (m, from) => {
  if (followPrimary(m.view, from, m.commitNumber))
    executeUpTo(m.commitNumber);
});

// Backups append in order, so a PrepareOK covers earlier operations too.
function acknowledge(committed) {
  executeUpTo(committed);
  send(primary, "PrepareOK", { view: disk.view, opNumber: opNumber() });
}

on("PrepareOK", (m, from) => {
  if (role !== "primary" || m.view !== disk.view) return;
  acknowledged[from] = Math.max(acknowledged[from] ?? 0, m.opNumber);
  countCopies(m.opNumber);
});

function countCopies(number) {
  const backups = others.filter((server) => acknowledged[server] >= number);
  if (1 + backups.length >= majority) executeUpTo(number);
}

function executeUpTo(number) {
  while (commitNumber < number) {
    const command = disk.log[commitNumber];
    commitNumber += 1;
    const result = apply(commitNumber, command);
    clientTable[command.client] = { seq: command.seq, result };
    if (role === "primary") reply(command, result);
  }
}

// ---- View changes (§4.2) ----

// If the next primary is down too, the next timeout skips its view.
onTimer("viewChange", () => noteViewChange(disk.view + 1));

// Joins a newer view change, and ignores the old primary from then on.
function noteViewChange(view) {
  if (view <= disk.view) return;
  disk.view = view;
  takeRole();
  broadcast("StartViewChange", { view });
}

on("StartViewChange", ({ view }, from) => {
  noteViewChange(view);
  if (!awaitsLogOf(view) || changing.includes(from)) return;
  changing.push(from);
  if (1 + changing.length !== majority) return;
  const { log, lastNormalView } = disk;
  const report = { view, log, lastNormalView, commitNumber };
  if (primaryOf(view) === me) collectReport(report, me);
  else send(primaryOf(view), "DoViewChange", report);
});

on("DoViewChange", collectReport);

function collectReport(m, from) {
  noteViewChange(m.view);
  if (!awaitsLogOf(m.view)) return;
  reports[from] = m;
  const all = Object.values(reports);
  if (all.length < majority) return;
  // Each committed operation is on a majority, which overlaps this one.
  // The longest log from the latest view is sure to contain them all.
  const latest = Math.max(...all.map((report) => report.lastNormalView));
  const [best] = all
    .filter((report) => report.lastNormalView === latest)
    .sort((a, b) => b.log.length - a.log.length);
  enterView(m.view, best.log);
  executeUpTo(Math.max(...all.map((report) => report.commitNumber)));
  broadcast("StartView", { view: disk.view, log: disk.log, commitNumber });
}

on("StartView", (m) => {
  // A duplicate must not replace the log again, as it may have grown since.
  if (!awaitsLogOf(m.view)) return;
  enterView(m.view, m.log);
  acknowledge(m.commitNumber);
});

function enterView(view, log) {
  disk.view = view;
  disk.lastNormalView = view;
  disk.log = log;
  takeRole();
}

// ---- State transfer (§5.2) ----

// Handles contact from the primary of `view`. Returns true if this server
// is in that view and has its first `needed` operations. If it's behind, it
// asks for what it's missing.
function followPrimary(view, from, needed) {
  if (view < disk.view) return false;
  waitForPrimary();
  if (isNormalIn(view) && opNumber() >= needed) return true;
  // After a missed view change, only the committed operations are known to
  // be valid. The paper truncates the log to those right away, but the rest
  // may have been committed too, and another view change could then lose
  // them. This version keeps the whole log until NewState replaces it.
  const after = isNormalIn(view) ? opNumber() : commitNumber;
  send(from, "GetState", { view, after });
  return false;
}

on("GetState", ({ view, after }, from) => {
  if (!isNormalIn(view)) return;
  const entries = disk.log.slice(after);
  send(from, "NewState", { view, after, entries, commitNumber });
});

on("NewState", (m) => {
  if (m.view < disk.view) return;
  const log = [...disk.log.slice(0, m.after), ...m.entries];
  if (awaitsLogOf(m.view)) enterView(m.view, log);
  else if (log.length > opNumber()) disk.log = log;
  acknowledge(m.commitNumber);
});
