// Plays a scenario on a real cluster. It only knows the statements and values that the incidents use.

import { setTimeout as sleep } from "node:timers/promises";
import { SERVERS, SYNC_LIMIT_MS } from "./cluster.mjs";

/** @import { Cluster } from "./cluster.mjs" */

/** Stretches a scenario's times, so that our default `sync-limit` of 400 ms lasts as long as the cluster's. */
const SCALE = SYNC_LIMIT_MS / 400;
/** The limit of every `until`. It ignores `within`, because a JVM takes much longer to start than our servers. */
const UNTIL_LIMIT_MS = 90_000;
const PAIRS = SERVERS.flatMap((from) => SERVERS.filter((to) => to !== from).map((to) => [from, to]));

/**
 * Returns the rate of each clock that a scenario changes. A real server has to run at that rate from the start.
 * @param {string} text
 */
export function clockRatesOf(text) {
  const lines = text.matchAll(/^clock n(\d) (\d+)%/gm);
  return Object.fromEntries(lines.map(([, id, percent]) => [id, Number(percent) / 100]));
}

/**
 * Calls the function of the first pattern that matches. A group of digits is passed as a number.
 * @param {[RegExp, (...groups: any[]) => unknown][]} table
 * @param {string} text
 */
function dispatch(table, text) {
  for (const [pattern, handle] of table) {
    const groups = pattern.exec(text)?.slice(1);
    if (groups) return handle(...groups.map((group) => (/^\d+$/.test(group) ? Number(group) : group)));
  }
  throw new Error(`\`${text}\` isn't supported`);
}

export class Player {
  /** @type {Map<string, { outcome: string, reply: string }[]>} */
  #operations = new Map();

  /** @param {Cluster} cluster */
  constructor(cluster) {
    this.cluster = cluster;
  }

  /**
   * Plays a scenario. Throws at the first line that fails.
   * @param {string} text
   */
  async play(text) {
    await this.#setUp(text);

    for (const [index, line] of text.split("\n").entries()) {
      try {
        await this.#perform(line.replace(/(^|\s+)#.*/, ""));
      } catch (error) {
        throw new Error(`line ${index + 1}: ${error.message}`);
      }
    }
  }

  /** @param {string} text */
  async #setUp(text) {
    const { cluster } = this;

    // The largest id leads in the simulator, so a bare majority that includes it starts first.
    cluster.start(2);
    cluster.start(3);
    await this.#until("n3.role == Leading");
    cluster.start(1);
    await this.#until("n1.phase == broadcast and n2.phase == broadcast");
    for (const link of cluster.joins.keys()) cluster.joins.set(link, 1);

    const session = await cluster.session("setup", 3);
    for (const key of ["x", "y"]) await session?.create(key);

    // Opening a session is a write, so the clients connect before any fault.
    for (const [, client, id] of text.matchAll(/^submit (c\d) -> n(\d)/gm))
      await cluster.session(client, Number(id));
  }

  /** @param {string} line */
  #perform(line) {
    const { cluster } = this;
    return dispatch(
      [
        [/^(?:$|consensus|title|protocol zab|servers 3|client|clock|expect violation)/, () => {}],
        [/^run (\d+)ms$/, (ms) => sleep(ms * SCALE)],
        [/^until (.*) within \w+$/, (condition) => this.#until(condition)],
        [/^expect (.*)$/, (condition) => this.#expect(condition)],
        [/^submit (c\d) -> n(\d) (get|set) (.*)$/, (...args) => void this.#submit(...args)],
        [/^crash n(\d)$/, (id) => cluster.crash(id)],
        [/^restart n(\d)$/, (id) => cluster.start(id)],
        [/^pause n(\d)$/, (id) => cluster.signal(id, "SIGSTOP")],
        [/^resume n(\d)$/, (id) => cluster.signal(id, "SIGCONT")],
        [/^wipe n(\d)$/, (id) => cluster.wipe(id)],
        [/^disk n(\d) hangs$/, (id) => cluster.hangDisk(id)],
        [/^cut n(\d)->n(\d)$/, (from, to) => cluster.link(from, to).setCut(true)],
        [/^partition n(\d) \| n\d n\d$/, (id) => this.#cutOnly((pair) => pair.includes(id))],
        [/^heal$/, () => this.#cutOnly(() => false)],
        [/^network n(\d)<->n(\d) latency (\d+)ms$/, (a, b, ms) => this.#delay(a, b, ms * SCALE)],
      ],
      line,
    );
  }

  /** @param {string} name */
  async #valueOf(name) {
    const { cluster } = this;
    const roles = { leader: "Leading", follower: "Following" };
    const value = await dispatch(
      [
        // A server only reports its role once it has synchronized.
        [/^n(\d)\.role$/, async (id) => roles[await cluster.mode(id)] ?? "Looking"],
        [/^n(\d)\.phase$/, async (id) => ((await cluster.mode(id)) ? "broadcast" : "election")],
        [/^n(\d)\.current_epoch$/, (id) => cluster.currentEpoch(id)],
        [/^n(\d)\.kv\[(\w+)\]$/, async (id, key) => (await cluster.session("probe", id))?.get(key)],
        [/^(c\d)\.last$/, (client) => this.#operations.get(client)?.at(-1)?.outcome],
        [/^(c\d)\.op\[(\d+)\]\.reply$/, (client, n) => this.#operations.get(client)?.[n - 1]?.reply],
        [/^sent\(FOLLOWERINFO, n(\d)->n(\d)\)$/, (from, to) => cluster.joins.get(cluster.link(from, to))],
      ],
      name,
    );
    return String(value);
  }

  /** @param {(pair: number[]) => boolean} isCut */
  #cutOnly(isCut) {
    for (const [from, to] of PAIRS) this.cluster.link(from, to).setCut(isCut([from, to]));
  }

  #delay(/** @type {number} */ a, /** @type {number} */ b, /** @type {number} */ ms) {
    this.cluster.link(a, b).delayMs = ms;
    this.cluster.link(b, a).delayMs = ms;
  }

  /**
   * @param {string} client
   * @param {number} id
   * @param {"get" | "set"} verb
   * @param {string} argument
   */
  async #submit(client, id, verb, argument) {
    const operation = { outcome: "pending", reply: "none" };
    this.#operations.getOrInsert(client, []).push(operation);

    const [key, value] = argument.split("=");
    const session = await this.cluster.session(client, id);
    const reply = await session?.[verb](key, value);

    if (reply) Object.assign(operation, { outcome: "ok", reply });
    else operation.outcome = session && verb === "set" ? "unknown" : "failed";
  }

  /**
   * Resolves to the actual values in the parts of a condition that are false.
   * @param {string} condition
   */
  async #mismatches(condition) {
    const check = async (/** @type {string} */ part) => {
      const [, name = part, operator, expected] = /^(.*) (==|!=) (\S+)$/.exec(part) ?? [];
      const actual = await this.#valueOf(name);
      return (actual === expected) === (operator === "==") ? [] : [`${name} is ${actual}`];
    };
    return (await Promise.all(condition.split(" and ").map(check))).flat();
  }

  /** @param {string} condition */
  async #expect(condition) {
    const mismatches = await this.#mismatches(condition);
    if (mismatches.length > 0) throw new Error(mismatches.join(", "));
  }

  /** @param {string} condition */
  async #until(condition) {
    const deadline = performance.now() + UNTIL_LIMIT_MS;
    while ((await this.#mismatches(condition)).length > 0) {
      if (performance.now() > deadline) return this.#expect(condition);
      await sleep(200);
    }
  }
}
