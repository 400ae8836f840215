// Compares `consensus plan` with three real servers: how long writes stop when the leader is killed, and how
// often a stall deposes the leader. The servers run on this machine, in an isolated network namespace, with
// their data in memory.
//
//   sudo chrt -r 10 node tests/benches/servers/measure.mjs etcd PATH/TO/etcd --rtt 90
//
// `chrt` gives them real-time priority. Otherwise a busy machine delays heartbeats and distorts the results.

import { execFileSync, spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import net from "node:net";
import path from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { HOST, Link, restartInNamespace } from "./network.mjs";
import { SYSTEMS } from "./systems.mjs";

/** @import { Client, Server } from "./systems.mjs" */

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    timeout: { type: "string", default: "1000" },
    rtt: { type: "string", default: "0" },
    crashes: { type: "string", default: "40" },
    pauses: { type: "string", default: "24" },
    /** The stall lengths to try, in election timeouts. */
    lengths: { type: "string", default: "0.4,0.8,1.2,1.5" },
    /** The path of the `consensus` CLI. */
    consensus: { type: "string", default: "target/release/consensus" },
    /** The system's name in the planner, if it differs: `consul-1.19`. */
    as: { type: "string" },
    /** Set when this script restarts itself inside the network namespace. */
    inside: { type: "boolean", default: false },
  },
});
const [name, executable] = positionals;
const [timeout, roundTrip] = [values.timeout, values.rtt].map(Number);
const system = SYSTEMS[name];
const SERVERS = [0, 1, 2];
/** The interval between writes during failover. A write forwarded to the dead leader may never return. */
const RETRY_MS = 20;
/** A sample is discarded if this script's event loop lagged by more than this while it was taken. */
const MAX_LAG_MS = timeout / 20;

class Cluster {
  constructor() {
    this.dir = mkdtempSync("/dev/shm/servers-");
    this.ports = SERVERS.map((n) => [0, 1, 2].map((port) => 23000 + 10 * n + port));
    /** @type {import("node:child_process").ChildProcess[]} */
    this.processes = [];
    this.lag = monitorEventLoopDelay({ resolution: 5 });
    this.lag.enable();
    /** @type {Client[]} */
    this.clients = SERVERS.map((n) => this.request.bind(this, n));
  }

  /**
   * Sends an HTTP request to a server. Resolves to the parsed response, or null if the request fails.
   * @param {number} n
   * @param {string} method
   * @param {string} route
   * @param {object} [body]
   */
  async request(n, method, route, body, timeoutMs = 1500) {
    try {
      const signal = AbortSignal.timeout(timeoutMs);
      const url = `http://${HOST}:${this.ports[n][0]}${route}`;
      const response = await fetch(url, { method, body: body && JSON.stringify(body), signal });
      const text = await response.text();
      return response.ok ? JSON.parse(text || "true") : null;
    } catch {
      return null;
    }
  }

  /** @param {number} n */
  start(n) {
    /** @type {Server} */
    const server = { name: `s${n}`, dir: path.join(this.dir, `s${n}`), n, ports: this.ports, timeout };
    mkdirSync(server.dir, { recursive: true, mode: 0o700 });
    if (system.config) writeFileSync(`${server.dir}.json`, JSON.stringify(system.config(server)));
    // At real-time priority, threads that spin while waiting for each other would freeze the whole machine.
    const env = { ...process.env, GOMAXPROCS: "1" };
    this.processes[n] = spawn(executable, system.args(server), { stdio: "ignore", env });
  }

  /** Puts a proxy in front of each server that delays traffic by half a round trip in each direction. */
  startProxies() {
    for (const [, peerPort, proxyPort] of this.ports) {
      const proxy = net.createServer((downstream) => {
        const upstream = net.connect(peerPort, HOST);
        new Link(roundTrip / 2).forward(downstream, upstream);
        new Link(roundTrip / 2).forward(upstream, downstream);
      });
      proxy.listen(proxyPort, HOST);
    }
  }

  /**
   * Waits until all servers are in the same term and exactly one is the leader.
   * @returns {Promise<{ leader: number, term: number }>}
   */
  async waitForLeader() {
    for (;;) {
      const states = await Promise.all(this.clients.map((client) => system.state(client).catch(() => null)));
      const leaders = SERVERS.filter((n) => states[n]?.isLeader);
      const term = states[0]?.term ?? 0;
      if (leaders.length === 1 && states.every((state) => state?.term === term))
        return { leader: leaders[0], term };
      await sleep(100);
    }
  }

  /** Waits until the state of the timers no longer depends on the last election. */
  async settle() {
    await this.waitForLeader();
    await sleep((3 + 2 * Math.random()) * timeout);
    this.lag.reset();
    return this.waitForLeader();
  }

  /** Kills the leader. The result is the time until a write is acknowledged. */
  async crash() {
    const { leader } = await this.settle();
    const survivors = SERVERS.filter((n) => n !== leader);
    const crashedAt = performance.now();
    this.processes[leader].kill("SIGKILL");
    let recoveredAt = 0;
    for (let attempt = 0; !recoveredAt; attempt += 1) {
      const [method, route, body] = system.write;
      this.clients[survivors[attempt % 2]](method, route, body, 30 * timeout).then((response) => {
        if (response) recoveredAt ||= performance.now();
      });
      await sleep(RETRY_MS);
    }
    const lagMs = this.lag.max / 1e6;
    this.start(leader);
    return { result: recoveredAt - crashedAt, lagMs };
  }

  /**
   * Stalls the leader. The result is true if that caused an election.
   * @param {number} lengthMs
   */
  async stall(lengthMs) {
    const before = await this.waitForLeader();
    // etcd draws its timeouts once per term, so within one term every stall would have the same outcome.
    await system.transferLeadership?.(this.clients[before.leader], this.clients[(before.leader + 1) % 3]);
    const { leader, term } = await this.settle();
    this.processes[leader].kill("SIGSTOP");
    await sleep(lengthMs);
    this.processes[leader].kill("SIGCONT");
    const lagMs = this.lag.max / 1e6;
    await sleep(3 * timeout);
    return { result: (await this.waitForLeader()).term > term, lagMs };
  }

  async close() {
    for (const server of this.processes) server.kill("SIGKILL");
    await rm(this.dir, { recursive: true, force: true });
  }
}

/**
 * Returns the planner's figures for the same cluster.
 * @param {number} stallMs
 */
function predict(stallMs) {
  const regions = roundTrip ? ["a", "b", "c", `rtt=${SERVERS.map(() => roundTrip)}`] : ["virginia=3"];
  const args = [
    "plan",
    values.as ?? name,
    ...regions,
    `timeout=${timeout}ms`,
    `pause=${stallMs}ms`,
    "--json",
  ];
  const { rows } = JSON.parse(execFileSync(values.consensus, args, { encoding: "utf8" })).answer;
  const { numbers, trials } = rows.find((/** @type {{ isChosen: boolean }} */ row) => row.isChosen);
  const [, stalls, deposed] = trials;
  return { ...numbers, deposedPercent: Math.round((100 * deposed) / stalls) };
}

/**
 * @param {number[]} samples
 * @param {number} fraction
 */
const percentile = (samples, fraction) =>
  samples.toSorted((a, b) => a - b)[Math.min(samples.length - 1, Math.floor(fraction * samples.length))];

/**
 * Takes samples, discarding those during which the machine was too busy.
 * @template T
 * @param {string} count
 * @param {() => Promise<{ result: T, lagMs: number }>} sample
 */
async function collect(count, sample) {
  const results = [];
  for (let n = 0; n < Number(count); n += 1) {
    const { result, lagMs } = await sample();
    if (lagMs <= MAX_LAG_MS) results.push(result);
  }
  return results;
}

/** @param {Cluster} cluster */
async function measure(cluster) {
  if (name === "etcd") cluster.startProxies();
  for (const n of SERVERS) cluster.start(n);
  const failovers = await collect(values.crashes, () => cluster.crash());
  console.log(`${name}, timeout ${timeout} ms, round trip ${roundTrip} ms`);
  console.log(`  usable crashes: ${failovers.length} of ${values.crashes}`);
  if (failovers.length) {
    const { failoverMedianMs, failoverP95Ms } = predict(1);
    const [median, p95] = [0.5, 0.95].map((fraction) => Math.round(percentile(failovers, fraction)));
    console.log(`  median failover: ${median} ms (planner: ${failoverMedianMs} ms)`);
    console.log(`  p95 failover: ${p95} ms (planner: ${failoverP95Ms} ms)`);
  }
  for (const length of values.lengths.split(",").map(Number)) {
    const stallMs = Math.round(length * timeout);
    const outcomes = await collect(values.pauses, () => cluster.stall(stallMs));
    const deposed = `${outcomes.filter(Boolean).length} of ${outcomes.length}`;
    console.log(
      `  deposed by a ${stallMs} ms stall: ${deposed} (planner: ${predict(stallMs).deposedPercent}%)`,
    );
  }
}

async function measureAndCleanUp() {
  const cluster = new Cluster();
  const exit = async () => {
    await cluster.close();
    process.exit();
  };
  process.once("SIGINT", exit).once("SIGTERM", exit);
  try {
    await measure(cluster);
  } catch (error) {
    console.error(error);
    process.exitCode = 1;
  }
  await exit();
}

if (!system || !executable) {
  console.error(`usage: measure.mjs ${Object.keys(SYSTEMS).join("|")} EXECUTABLE [OPTIONS]`);
  process.exitCode = 2;
} else if (values.inside) {
  await measureAndCleanUp();
} else {
  restartInNamespace();
}
