// The first screen's fixed text, which the live page and the poster share.

export const INTRODUCTION =
  "This is Raft: servers that keep your data safe even when some of them crash. Paxos and ZAB are here too.";
export const HINT = "Or click any server, or cut a link.";
