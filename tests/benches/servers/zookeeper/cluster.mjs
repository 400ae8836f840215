// Three ZooKeeper servers, which talk to each other through proxies, and the faults that they can suffer.

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import net from "node:net";
import path from "node:path";
import { HOST, Link } from "../network.mjs";
import { SESSION_TIMEOUT_MS, Session, statusOf } from "./client.mjs";

/** @typedef {"quorum" | "election"} Traffic */

export const SERVERS = [1, 2, 3];
const TICK_MS = 600;
const SYNC_LIMIT_TICKS = 5;
export const SYNC_LIMIT_MS = SYNC_LIMIT_TICKS * TICK_MS;

/** These make the JVM start sooner. */
const JVM_FLAGS = [
  "-Xmx96m",
  "-XX:TieredStopAtLevel=1",
  "-XX:+UseSerialGC",
  "-Dzookeeper.jmx.log4j.disable=true",
];
/** Starts a new log file for each write, which `hangDisk` relies on. */
const ROLL_LOGS = "-Dzookeeper.txnLogSizeLimitInKb=1";
const MAIN_CLASS = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

const clientPort = (/** @type {number} */ id) => 23000 + id;

/**
 * Returns the port at which one server reaches another. That is a proxy, unless they are the same server.
 * @param {number} from
 * @param {number} to
 * @param {Traffic} traffic
 */
const peerPort = (from, to, traffic) => (traffic === "quorum" ? 23100 : 23200) + 10 * from + to;

export class Cluster {
  #dir = mkdtempSync("/dev/shm/zookeeper-");
  /** @type {import("node:child_process").ChildProcess[]} */
  #processes = [];
  /** @type {net.Server[]} */
  #proxies = [];
  /** @type {net.Socket[]} */
  #sockets = [];
  /** @type {Map<string, Session | null>} */
  #sessions = new Map();
  /** @type {Map<string, Link>} */
  #links = new Map();
  /**
   * How often each link has carried a new connection to a leader. Each one starts with a FOLLOWERINFO.
   * @type {Map<Link, number>}
   */
  joins = new Map();

  /**
   * @param {string} classpath
   * @param {Record<number, number>} clockRates the servers whose clocks don't run at a rate of 1
   */
  constructor(classpath, clockRates) {
    this.classpath = classpath;

    for (const id of SERVERS) {
      this.#configure(id, Math.round(TICK_MS / (clockRates[id] ?? 1)));
      for (const other of SERVERS.filter((other) => other !== id)) {
        this.#startProxy(id, other, "quorum");
        this.#startProxy(id, other, "election");
      }
    }
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  link(from, to) {
    return this.#links.getOrInsertComputed(`${from}->${to}`, () => new Link());
  }

  /** @param {number} id */
  start(id) {
    const args = [...JVM_FLAGS, ROLL_LOGS, "-cp", this.classpath, MAIN_CLASS, this.#path(`${id}.cfg`)];
    this.#processes[id] = spawn("java", args, { stdio: "ignore" });
  }

  /**
   * @param {number} id
   * @param {"SIGSTOP" | "SIGCONT"} signal
   */
  signal(id, signal) {
    this.#processes[id].kill(signal);
  }

  /** @param {number} id */
  async crash(id) {
    const server = this.#processes[id];
    if (server?.kill("SIGKILL")) await once(server, "exit");
  }

  /** @param {number} id */
  async wipe(id) {
    await this.crash(id);
    rmSync(this.#dataPath(id), { recursive: true });
  }

  /**
   * Makes a server's next log file a named pipe that nobody reads.
   * @param {number} id
   */
  async hangDisk(id) {
    const lastZxid = BigInt(await this.#statusField(id, "Zxid"));
    execFileSync("mkfifo", [this.#dataPath(id, `log.${(lastZxid + 1n).toString(16)}`)]);
  }

  /**
   * Resolves to `leader` or `follower`, or to an empty string if the server isn't serving.
   * @param {number} id
   */
  mode(id) {
    return this.#statusField(id, "Mode");
  }

  /** @param {number} id */
  currentEpoch(id) {
    return readFileSync(this.#dataPath(id, "currentEpoch"), "utf8");
  }

  /**
   * Resolves to a client's session with a server, which is opened if necessary, or to null if the server refuses.
   * @param {string} client
   * @param {number} id
   */
  async session(client, id) {
    const key = `${client}->${id}`;
    const known = this.#sessions.get(key);
    if (known && !known.socket.destroyed) return known;

    const session = await Session.open(clientPort(id));
    this.#sessions.set(key, session);
    return session;
  }

  async close() {
    await Promise.all(SERVERS.map((id) => this.crash(id)));

    for (const proxy of this.#proxies) proxy.close();
    for (const socket of this.#sockets) socket.destroy();
    rmSync(this.#dir, { recursive: true, force: true });
  }

  #path(/** @type {string[]} */ ...parts) {
    return path.join(this.#dir, ...parts);
  }

  #dataPath(/** @type {number} */ id, file = "") {
    return this.#path(`${id}`, "version-2", file);
  }

  async #statusField(/** @type {number} */ id, /** @type {string} */ name) {
    return new RegExp(`^${name}: (\\w+)`, "m").exec(await statusOf(clientPort(id)))?.[1] ?? "";
  }

  #configure(/** @type {number} */ id, /** @type {number} */ tickMs) {
    mkdirSync(this.#path(`${id}`));
    writeFileSync(this.#path(`${id}`, "myid"), `${id}`);

    const address = (/** @type {number} */ to) =>
      `${HOST}:${peerPort(id, to, "quorum")}:${peerPort(id, to, "election")}`;
    const lines = [
      `tickTime=${tickMs}`,
      `syncLimit=${SYNC_LIMIT_TICKS}`,
      "initLimit=10",
      `maxSessionTimeout=${SESSION_TIMEOUT_MS}`,
      `dataDir=${this.#path(`${id}`)}`,
      "preAllocSize=64",
      `clientPortAddress=${HOST}`,
      `clientPort=${clientPort(id)}`,
      "admin.enableServer=false",
      ...SERVERS.map((to) => `server.${to}=${address(to)}`),
    ];
    writeFileSync(this.#path(`${id}.cfg`), lines.join("\n"));
  }

  /**
   * @param {number} from
   * @param {number} to
   * @param {Traffic} traffic
   */
  #startProxy(from, to, traffic) {
    const [out, back] = [this.link(from, to), this.link(to, from)];

    // A follower retries a leader that isn't listening yet, but it can't see the refusal through a proxy.
    const dial = (/** @type {net.Socket} */ caller, retries = traffic === "quorum" ? 15 : 0) => {
      if (caller.destroyed) return;

      const callee = net.connect(peerPort(to, to, traffic), HOST);
      const onRefused = () => (retries > 0 ? setTimeout(dial, 100, caller, retries - 1) : caller.destroy());
      this.#sockets.push(callee.once("error", onRefused));

      callee.on("connect", () => {
        callee.off("error", onRefused);
        if (traffic === "quorum") this.joins.set(out, (this.joins.get(out) ?? 0) + 1);
        else caller.once("data", (greeting) => redirectCallback(greeting, from, to));

        out.forward(caller, callee);
        back.forward(callee, caller);
      });
    };

    const proxy = net.createServer((caller) => {
      this.#sockets.push(caller.on("error", () => {}));
      // TCP's handshake needs both directions.
      out.carry(() => back.carry(() => dial(caller)));
    });
    this.#proxies.push(proxy.listen(peerPort(from, to, traffic), HOST));
  }
}

/**
 * A server with a larger id hangs up and calls back, at the address in the caller's greeting. This changes that
 * address to the proxy's.
 * @param {Buffer} greeting
 * @param {number} from
 * @param {number} to
 */
function redirectCallback(greeting, from, to) {
  const at = greeting.indexOf(`${HOST}:${peerPort(from, from, "election")}`);
  if (at >= 0) greeting.write(`${HOST}:${peerPort(to, from, "election")}`, at);
}
