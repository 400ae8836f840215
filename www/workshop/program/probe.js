// Plays a short run of a program without the engine, to see what its variables do. Each server in turn times
// out and then gets a command, and every message arrives. Nothing here is random, so a program always gives
// the same samples.

/** @import { Interpreter } from "./types" */

/**
 * A server's state after one event, parsed from the format of values.js.
 * @typedef {{ server: string, isBoot: boolean, memory: unknown, disk: unknown }} Sample
 */

/** @typedef {{ name: string, memory: string, disk: string, timers: Set<string> }} Server */

/** A program that counts ticks needs its timer to fire many times before it starts an election. */
const MAX_TICKS = 100;
/** The most messages that are delivered after a timeout or a command. */
const MAX_DELIVERIES = 30;
/** The probe ends once its events have produced this many characters, so large programs still load quickly. */
const MAX_CHARACTERS = 500_000;

/**
 * Returns the states that the servers go through, in order.
 * @param {Interpreter["step"]} step
 * @param {number} size the number of servers
 */
export function probe(step, size) {
  const run = new Probe(step, size);
  for (const server of run.servers) run.handle(server, '["start"]');
  // n1 goes last, because it's often the leader from the start.
  for (const [turn, server] of [...run.servers.slice(1), run.servers[0]].entries()) {
    run.timeOut(server);
    run.deliver();
    const command = { client: "c1", seq: turn + 1, op: "set", key: "x", value: "a" };
    run.handle(server, JSON.stringify(["request", command]));
    run.deliver();
  }
  return run.samples;
}

class Probe {
  /** @type {Sample[]} */
  samples = [];
  /** @type {{ to: Server, event: string }[]} */
  inFlight = [];
  budget = MAX_CHARACTERS;

  /**
   * @param {Interpreter["step"]} step
   * @param {number} size
   */
  constructor(step, size) {
    this.step = step;
    /** @type {Server[]} */
    this.servers = Array.from({ length: size }, (_, n) => ({
      name: `n${n + 1}`,
      memory: "",
      disk: "",
      timers: new Set(),
    }));
  }

  /**
   * Fires a server's timers until it sends a message.
   * @param {Server} server
   */
  timeOut(server) {
    for (let tick = 0; tick < MAX_TICKS && this.inFlight.length === 0; tick += 1) {
      const [timer] = server.timers;
      if (timer === undefined) return;
      server.timers.delete(timer);
      this.handle(server, `["timer",${timer}]`);
    }
  }

  deliver() {
    for (let count = 0; count < MAX_DELIVERIES && count < this.inFlight.length; count += 1) {
      const { to, event } = this.inFlight[count];
      this.handle(to, event);
    }
    this.inFlight = [];
  }

  /**
   * @param {Server} server
   * @param {string} event as a line of a request
   */
  handle(server, event) {
    if (this.budget <= 0) return;
    const request = [JSON.stringify([server.name, this.servers.length]), server.memory, server.disk, event];
    const response = this.step(request.join("\n"));
    const [memory, disk, ...effects] = response.split("\n");
    const isBoot = server.memory === "";
    this.budget -= response.length;
    Object.assign(server, { memory, disk });
    if (memory) this.samples.push({ server: server.name, isBoot, memory: parse(memory), disk: parse(disk) });
    for (const effect of effects) this.perform(server, effect);
  }

  /**
   * @param {Server} server
   * @param {string} effect a line of a response
   */
  perform(server, effect) {
    const [verb, subject, kind] = effect.split(" ", 3);
    if (verb === "timer") server.timers.add(subject);
    if (verb === "cancel") server.timers.delete(subject);
    // An endless loop is too slow to run again.
    if (verb === "error" && parse(effect.slice(verb.length)).isFatal) this.budget = 0;
    const to = verb === "send" && this.servers.find(({ name }) => name === subject);
    if (!to) return;
    const fields = effect.slice(`${verb} ${subject} ${kind} `.length);
    this.inFlight.push({ to, event: `["message",${kind},"${server.name}",${fields}]` });
  }
}

/** @param {string} text JSON, or nothing */
const parse = (text) => (text ? JSON.parse(text) : null);
