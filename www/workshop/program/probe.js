// Plays a short run of a program without the engine, to see what its variables do. Each server in turn times
// out, gets two commands and sends a heartbeat, and every message arrives. Nothing here is random, so a program
// always gives the same samples.

/** @import { Interpreter } from "./types" */

/**
 * One event on one server. Its values are parsed from the format of values.js.
 * @typedef {object} Sample
 * @property {string} server
 * @property {"boot" | "timeout" | "request" | "heartbeat"} phase what set off the chain of events
 * @property {"start" | "timer" | "request" | "message"} event
 * @property {string} [sender] the server that sent the message
 * @property {unknown} memory the state after the event
 * @property {unknown} disk
 * @property {{ fields: any, isReply: boolean }[]} sent
 * @property {number} applied the last index that the event applied, or 0
 */

/**
 * `timers` has the shortest duration of each running timer, in the order in which they were started.
 * @typedef {{ name: string, memory: string, disk: string, timers: Map<string, number> }} Server
 */

/** A program that counts ticks needs its timer to fire many times before it starts an election. */
const MAX_TICKS = 100;
/** The most messages that are delivered after a timeout or a command. */
const MAX_DELIVERIES = 60;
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
    run.phase = "timeout";
    run.fireUntilSent(server, ([oldest]) => oldest);
    run.deliver();

    // With two commands in each term, an index can't be mistaken for a term.
    run.phase = "request";
    for (const client of ["c1", "c2"]) {
      const command = { client, seq: turn + 1, op: "set", key: "x", value: "a" };
      run.handle(server, JSON.stringify(["request", command]));
    }
    run.deliver();

    run.phase = "heartbeat";
    run.fireUntilSent(server, (timers) => timers.sort(([, a], [, b]) => a - b)[0]);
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
  /** @type {Sample["phase"]} */
  phase = "boot";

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
      timers: new Map(),
    }));
  }

  /**
   * Fires a server's timers until it sends a message.
   * @param {Server} server
   * @param {(timers: [string, number][]) => [string, number]} choose
   */
  fireUntilSent(server, choose) {
    for (let tick = 0; tick < MAX_TICKS && this.inFlight.length === 0 && server.timers.size > 0; tick += 1) {
      const [timer] = choose([...server.timers]);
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
    this.budget -= response.length;
    Object.assign(server, { memory, disk });

    const [type, , sender] = JSON.parse(event);
    const state = { memory: parse(memory), disk: parse(disk) };
    /** @type {Sample} */
    const sample = {
      server: server.name,
      phase: this.phase,
      event: type,
      sender,
      ...state,
      sent: [],
      applied: 0,
    };
    if (memory) this.samples.push(sample);
    for (const effect of effects) this.perform(server, effect, sample);
  }

  /**
   * @param {Server} server
   * @param {string} effect a line of a response
   * @param {Sample} sample the event's sample, which records the effect
   */
  perform(server, effect, sample) {
    const [verb, subject, detail] = effect.split(" ", 3);
    if (verb === "timer") server.timers.set(subject, Number(detail));
    if (verb === "cancel") server.timers.delete(subject);
    if (verb === "apply") sample.applied = Number(subject);
    // An endless loop is too slow to run again.
    if (verb === "error" && parse(effect.slice(verb.length)).isFatal) this.budget = 0;

    const to = verb === "send" && this.servers.find(({ name }) => name === subject);
    if (!to) return;

    const fields = effect.slice(`${verb} ${subject} ${detail} `.length);
    sample.sent.push({ fields: parse(fields), isReply: subject === sample.sender });
    this.inFlight.push({ to, event: `["message",${detail},"${server.name}",${fields}]` });
  }
}

/** @param {string} text JSON, or nothing */
const parse = (text) => (text ? JSON.parse(text) : null);
