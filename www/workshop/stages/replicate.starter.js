// ---- Stage 2: log replication ----
//
// Add these variables at the top:
//   let log = [{ term: 0 }]; // a placeholder, so that entries count from 1
//   let leader = null;
//   let commitIndex = 0;
//   let lastApplied = 0;
//   let nextIndex = {};
//   let matchIndex = {};
//
// Then extend the handlers that you already have:
// 1. A new leader resets nextIndex and matchIndex for each of the `others`.
// 2. A heartbeat carries the entries from nextIndex onwards, the index and
//    term of the entry before them, and commitIndex.
// 3. A follower refuses AppendEntries unless it has that previous entry.
//    Otherwise it stores the entries, replacing any that conflict, and
//    updates its commitIndex.
// 4. A server refuses to vote for a candidate whose log is less up to date
//    than its own.
// 5. Every server calls apply(index, command) for each committed entry, in
//    order. The leader passes the result to reply(command, result).

onRequest((command) => {
  // A leader appends { term, command } to its log and sends it to the
  // followers. Any other server calls redirect(command, leader).
});

on("AppendEntriesReply", (m, from) => {
  // On success, update matchIndex and nextIndex, and commit the entry if
  // it's from the current term and a majority has it. On refusal, lower
  // nextIndex and try again.
});
