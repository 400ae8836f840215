// Injects random faults during playback. Each fault is an ordinary action, so it can be stepped back over,
// appears in the scenario text and is part of the link. All faults come from one seed, so the same seed
// always does the same thing to the same run.

import { hash32 } from "../../search/shuffle.js";

/** @import { Frame, NodeFrame } from "../../../engine/types" */
/** @import { Player } from "../../../views/player/player.js" */

/** The minimum time between faults, in microseconds. */
const MIN_DELAY = 200_000;
/** The maximum random delay added to that minimum, in microseconds. */
const MAX_EXTRA_DELAY = 600_000;
/** The default playback speed during random faults. The overall behaviour matters here, not each message. */
const SPEED = 4;

export class Chaos {
  /**
   * @param {Player} player
   * @param {number} seed
   */
  constructor(player, seed) {
    this.player = player;
    this.seed = seed;
    /** How many random numbers have been drawn. */
    this.drawn = 0;
    /** True while a fault is being injected. */
    this.busy = false;
    this.hasEnded = false;
    /** The pace to restore afterwards. */
    this.before = { speed: player.speed, isEven: player.hasEvenSpeed };
    player.setSpeed(SPEED);
    this.scheduleNextFault();
  }

  /**
   * Returns a pseudo-random integer below `end`.
   * @param {number} end
   */
  randomBelow(end) {
    this.drawn += 1;
    return hash32(this.seed, this.drawn) % end;
  }

  /** Schedules the next fault. Playback won't skip past that deadline. */
  scheduleNextFault() {
    this.player.setDeadline(this.player.at + MIN_DELAY + this.randomBelow(MAX_EXTRA_DELAY));
  }

  end() {
    this.hasEnded = true;
    this.player.setSpeed(this.before.speed, this.before.isEven);
    this.player.setDeadline(Number.POSITIVE_INFINITY);
  }

  /** Injects the next fault if it's due. */
  async injectIfDue() {
    const { player } = this;
    if (this.busy || !player.isTicking || player.at < player.deadline) return;

    this.busy = true;
    try {
      await player.move(async (cursor) => {
        for (const line of linesOf(cursor.frame, (end) => this.randomBelow(end)))
          await cursor.act(["act", [line]]);
      });
    } finally {
      this.busy = false;
      if (!this.hasEnded) this.scheduleNextFault(); // without a new deadline, playback would stall
    }
  }
}

/**
 * Returns the next actions as scenario lines: a client request, then a fault or a recovery. A majority always
 * stays up and is eventually reconnected. A lone server can't be partitioned, so it fails and recovers instead.
 * @param {Pick<Frame, "nodes" | "clients" | "cuts">} frame
 * @param {(end: number) => number} draw
 * @returns {string[]}
 */
export function linesOf({ nodes, clients, cuts }, draw) {
  const pick = (/** @type {{ name: string }[]} */ list) => list[draw(list.length)].name;
  const idle = clients.filter(({ ops }) => ops.at(-1)?.outcome !== "pending");
  const requests = idle.length ? [`submit ${pick(idle)} set x=${1 + draw(99)}`] : [];

  const isHealthy = (/** @type {NodeFrame} */ { up, paused, disk }) => up && !paused && !disk?.faulty;
  const working = nodes.filter(isHealthy);
  const failed = nodes.filter((node) => !isHealthy(node));
  const isAlone = nodes.length === 1;
  const mayLose = isAlone ? working.length === 1 : working.length - 1 > nodes.length / 2;
  if (failed.length && (!mayLose || draw(2))) {
    const { name, up, paused } = failed[draw(failed.length)];
    return [...requests, !up ? `restart ${name}` : paused ? `resume ${name}` : `disk ${name} sync`];
  }
  if (cuts.length && draw(2)) return [...requests, "heal"];

  const node = pick(working);
  const others = nodes.filter(({ name }) => name !== node).map(({ name }) => name);
  const faults = [
    ...(isAlone ? [] : [`partition ${node} | ${others.join(" ")}`]),
    ...(mayLose ? [`crash ${node}`, `pause ${node}`, `disk ${node} hangs`] : []),
  ];
  return [...requests, faults[draw(faults.length)]];
}
