// The stages of the attack, for code that needs them before the engine has loaded. The engine defines them,
// and a test keeps this copy in sync.

/** @import { Stage, StageKey } from "./types" */

/** @type {Record<string, { name: string, words: string }>} */
const INVARIANTS = {
  "no-errors": {
    name: "No exceptions",
    words: "The program never throws an exception or fails an assertion.",
  },
  "election-safety": {
    name: "Election Safety",
    words: "At most one server becomes the leader in each term.",
  },
  "state-machine-safety": {
    name: "State Machine Safety",
    words: "Servers never apply different commands at the same index.",
  },
  validity: { name: "Validity", words: "Servers only apply commands that clients sent." },
  "exactly-once": {
    name: "Exactly once",
    words: "A command takes effect at most once, however often its client retries.",
  },
  linearizability: {
    name: "Linearizability",
    words: "Each operation appears to take effect at one instant between its request and its reply.",
  },
  progress: {
    name: "Progress",
    words: "Once the faults stop, a connected majority gets its work done in time.",
  },
  "acknowledged-writes": {
    name: "Acknowledged writes",
    words: "A write is only answered once a server has applied it.",
  },
  "elected-by-majority": {
    name: "Elected by a majority",
    words: "A server only becomes the leader once it has heard from a majority.",
  },
};

/** @param {string[]} keys */
const invariants = (...keys) => keys.map((key) => ({ key, ...INVARIANTS[key] }));

const AGREEMENT = ["no-errors", "state-machine-safety", "validity"];
const CLIENTS = [...AGREEMENT, "exactly-once", "linearizability"];

const ELECTION = invariants("no-errors", "election-safety", "progress", "elected-by-majority");
const REPLICATION = invariants(...AGREEMENT, "progress", "acknowledged-writes");
const SAFETY = invariants(...CLIENTS, "acknowledged-writes");
const EVERYTHING = invariants(...CLIENTS, "progress", "acknowledged-writes");

const NO_FAULTS = { hasClients: true, hasCrashes: false, hasPartitions: false, hasLiar: false };
const ALL_FAULTS = { hasClients: true, hasCrashes: true, hasPartitions: true, hasLiar: false };

/** @type {Stage[]} */
export const STAGES = [
  { key: "elect", invariants: ELECTION, servers: [3, 5], ...NO_FAULTS, hasClients: false },
  { key: "replicate", invariants: REPLICATION, servers: [3], ...NO_FAULTS },
  { key: "crashes", invariants: REPLICATION, servers: [3], ...NO_FAULTS, hasCrashes: true },
  { key: "partitions", invariants: REPLICATION, servers: [3, 4, 5], ...ALL_FAULTS },
  { key: "retries", invariants: EVERYTHING, servers: [3, 4, 5], ...ALL_FAULTS },
  { key: "safety", invariants: SAFETY, servers: [3, 4, 5], ...ALL_FAULTS },
  { key: "byzantine", invariants: SAFETY, servers: [4], ...ALL_FAULTS, hasLiar: true },
];

/**
 * The workshop's stages, in order of difficulty.
 * @type {StageKey[]}
 */
export const WORKSHOP_STAGES = ["elect", "replicate", "crashes", "partitions", "retries"];

/**
 * Returns the source of a cluster in which nothing has happened yet. Its clients, if the stage has any,
 * keep retrying so that a stall becomes visible. If the stage has a liar, it is n1, unless that is the only server.
 * @param {StageKey} stage
 * @param {number} [servers] defaults to the stage's smallest cluster
 */
export function freshProgramCluster(stage, servers) {
  const {
    servers: sizes,
    hasClients,
    hasLiar,
  } = /** @type {Stage} */ (STAGES.find(({ key }) => key === stage));
  const size = servers ?? sizes[0];
  const cluster = { protocol: "program", servers: size, clients: hasClients ? 2 : 0, seed: 1, retries: 255 };
  return { text: "", edits: [{ cluster: { ...cluster, hasLiar: Boolean(hasLiar) && size > 1 } }] };
}
