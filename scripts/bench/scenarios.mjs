// The scenarios that the benchmarks measure.

/** The number of events in the seek benchmark. */
export const EVENTS = 200_000;

/**
 * Five servers with 10 to 15 ms of latency, and a command every 100 ms up to about the scenario size limit.
 */
export function busy(commands = 8_000) {
  const asks = Array.from({ length: commands }, (_, n) => `submit c1 set k${n % 8}=v${n % 8}\nrun 100ms\n`);
  return `consensus 1\nprotocol raft\nservers 5\nnetwork latency 10ms..15ms\nat 1s\n${asks.join("")}`;
}

/** The time at which playback of `playing()` starts, partway through its commands. */
export const PLAYING_FROM = 2_500_000;

/** Five servers that a client keeps busy. */
export function playing() {
  const asks = Array.from({ length: 100 }, (_, n) => `submit c1 set k${n % 8}=v${n}\nrun 100ms\n`);
  return `consensus 1\nprotocol raft\nservers 5\nat 600ms\n${asks.join("")}`;
}

/** The time at which all eight followers in `crowded()` start an election. */
export const CROWDED_AT = 4_000_000;
/** The minimum number of messages in flight for a scene to count as crowded. */
export const CROWD = 60;

/** Nine servers that replicate twenty commands and then flood the network with vote requests. */
export function crowded() {
  const asks = Array.from({ length: 20 }, (_, n) => `submit c1 set k${n}=v${n}\nrun 100ms\n`);
  const fires = Array.from({ length: 9 }, (_, n) => `try fire n${n + 1} election\n`);
  return `consensus 1\nprotocol raft\nservers 9\nat 2s\n${asks.join("")}${fires.join("")}`;
}

/**
 * One client writes a key while another reads it outside the log. `end` is in microseconds.
 * @param {number} pairs
 */
export function overlappingReads(pairs) {
  const asks = Array.from({ length: pairs }, (_, n) => `submit c1 set x=${n}\nsubmit c2 get x\nrun 300ms\n`);
  const text = `consensus 1\nprotocol raft\nclients 2\noption reads read-index\nrun 2s\n${asks.join("")}`;
  return { text, end: 2_000_000 + pairs * 300_000 };
}

/**
 * A follower restarts again and again, and applies the whole log each time. `end` is in microseconds.
 * @param {string} protocol
 * @param {number} writes
 * @param {number} crashes
 */
export function restarts(protocol, writes, crashes) {
  const asks = Array.from({ length: writes }, (_, n) => `submit x=${n}\nrun 150ms\n`);
  const faults = "crash follower.1\nrestart last-crashed\nrun 500ms\n".repeat(crashes);
  const text = `consensus 1\nprotocol ${protocol}\nrun 2s\n${asks.join("")}${faults}`;
  return { text, end: 2_000_000 + writes * 150_000 + crashes * 500_000 };
}
