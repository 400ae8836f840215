// The classic partition experiment, for tests: the leader n5 is stranded in a minority and accepts x=2, while
// the majority elects n2 and commits x=3.

export const STALE_LEADER = `consensus 1
protocol raft
servers 5
clients 2
seed 16
at 1s submit c1 -> n5 set x=1
at 1500ms partition n4 n5 c1 | n1 n2 n3 c2
at 2300ms submit c1 -> n5 set x=2
at 2600ms submit c2 -> n2 set x=3
at 3200ms heal
run 1s
`;

/** The same experiment with other commands in place of x=1, x=2 and x=3, and without the client's retry. */
export const staleLeaderWith = (/** @type {string[]} */ commands) =>
  STALE_LEADER.replace(/x=(\d)/g, (_, number) => commands[number - 1]).replace(
    "seed 16",
    "$&\nauto-retry off",
  );

/** The times, in microseconds, at which there are two leaders and at which n4 has just truncated its log. */
export const TWO_LEADERS = 2_843_000;
export const TRUNCATED = 3_324_000;
