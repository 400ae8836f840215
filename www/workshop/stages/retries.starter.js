// ---- Stage 5: client retries ----
//
// Add a table of each client's latest applied command at the top:
//   let sessions = {}; // for example, { c1: { seq: 3, result: "ok" } }
//
// Then, where you apply a committed entry, compare command.seq with the
// client's session:
// 1. If it's higher, apply the command and save its number and result.
// 2. If it's the same, reply with the saved result instead of applying it.
// 3. If it's lower, skip it. The client has already moved on.
