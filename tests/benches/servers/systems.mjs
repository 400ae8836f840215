// How to start three local servers of each system, and how to query them over HTTP.

import { HOST } from "./network.mjs";

/**
 * @typedef {object} Server
 * @property {string} name
 * @property {string} dir its data directory
 * @property {number} n its index
 * @property {number[][]} ports three for each server: HTTP, peer traffic, and one that depends on the system
 * @property {number} timeout the election timeout in milliseconds
 */

/**
 * Sends a request to one server, and resolves to its parsed response or to null.
 * @typedef {(method: string, route: string, body?: object, timeoutMs?: number) => Promise<any>} Client
 */

/**
 * @typedef {object} System
 * @property {(server: Server) => string[]} args the command-line arguments
 * @property {(server: Server) => object} [config] the contents of the JSON configuration file
 * @property {(client: Client) => Promise<{ isLeader: boolean, term: number } | null>} state
 * @property {[string, string, object]} write the method, route and body of a write request
 * @property {(client: Client, successor: Client) => Promise<unknown>} [transferLeadership]
 */

const portsOf = (/** @type {Server} */ { ports, n }) => ports[n];
const url = (/** @type {number} */ port) => `http://${HOST}:${port}`;

/**
 * Converts the Raft statistics that Consul and Nomad report.
 * @param {{ state: string, term: string } | undefined} raft
 */
const stateOf = (raft) =>
  raft?.term ? { isLeader: raft.state === "Leader", term: Number(raft.term) } : null;

/** @type {Record<string, System>} */
export const SYSTEMS = {
  // The third port is the delaying proxy in front of the peer port.
  etcd: {
    args: (server) => [
      ...[
        "--name",
        server.name,
        "--data-dir",
        server.dir,
        "--logger",
        "zap",
        "--log-level",
        "error",
        "--pre-vote=true",
      ],
      ...[
        "--listen-client-urls",
        url(portsOf(server)[0]),
        "--advertise-client-urls",
        url(portsOf(server)[0]),
      ],
      ...[
        "--listen-peer-urls",
        url(portsOf(server)[1]),
        "--initial-advertise-peer-urls",
        url(portsOf(server)[2]),
      ],
      ...["--initial-cluster", server.ports.map((ports, n) => `s${n}=${url(ports[2])}`).join()],
      ...["--election-timeout", `${server.timeout}`, "--heartbeat-interval", `${server.timeout / 10}`],
    ],
    state: async (client) => {
      const status = await client("POST", "/v3/maintenance/status", {});
      return status && { isLeader: status.leader === status.header.member_id, term: Number(status.raftTerm) };
    },
    write: ["POST", "/v3/kv/put", { key: "eA==", value: "eA==" }],
    transferLeadership: async (client, successor) => {
      const targetID = (await successor("POST", "/v3/maintenance/status", {}))?.header.member_id;
      return client("POST", "/v3/maintenance/transfer-leadership", { targetID });
    },
  },
  // Consul and Nomad use the third port for gossip.
  consul: {
    args: ({ dir }) => ["agent", "-config-file", `${dir}.json`],
    config: (server) => ({
      ...{
        server: true,
        bootstrap_expect: 3,
        node_name: server.name,
        data_dir: server.dir,
        log_level: "err",
      },
      ...{ bind_addr: HOST, client_addr: HOST, disable_update_check: true, leave_on_terminate: false },
      ports: {
        http: portsOf(server)[0],
        server: portsOf(server)[1],
        serf_lan: portsOf(server)[2],
        serf_wan: -1,
        dns: -1,
      },
      retry_join: server.ports.map((ports) => `${HOST}:${ports[2]}`),
      retry_interval: "1s",
      performance: { raft_multiplier: server.timeout / 1000 },
      autopilot: { cleanup_dead_servers: false },
    }),
    state: async (client) => stateOf((await client("GET", "/v1/agent/self"))?.Stats.raft),
    write: ["PUT", "/v1/kv/x", {}],
  },
  nomad: {
    args: ({ dir }) => ["agent", "-config", `${dir}.json`],
    config: (server) => ({
      ...{
        name: server.name,
        data_dir: server.dir,
        log_level: "ERROR",
        bind_addr: HOST,
        disable_update_check: true,
      },
      ports: { http: portsOf(server)[0], rpc: portsOf(server)[1], serf: portsOf(server)[2] },
      advertise: { http: HOST, rpc: HOST, serf: HOST },
      server: {
        ...{ enabled: true, bootstrap_expect: 3, raft_multiplier: server.timeout / 1000 },
        server_join: { retry_join: server.ports.map((ports) => `${HOST}:${ports[2]}`), retry_interval: "1s" },
      },
      consul: { auto_advertise: false, server_auto_join: false, client_auto_join: false },
    }),
    state: async (client) => stateOf((await client("GET", "/v1/agent/self"))?.stats.raft),
    write: ["PUT", "/v1/namespace/x", { Name: "x" }],
  },
};
