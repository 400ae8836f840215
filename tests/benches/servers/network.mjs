// The network between real servers: a namespace that isolates them, and links that can be slow or cut.

import { spawnSync } from "node:child_process";

/** @import { Socket } from "node:net" */

export const HOST = "127.0.0.1";

/** Runs the current script again, with `--inside`, in a network namespace that has only a loopback interface. */
export function restartInNamespace() {
  const [, script, ...args] = process.argv;
  const command = [process.execPath, "--single-threaded", script, "--inside", ...args];
  const shell = ["sh", "-c", 'ip link set lo up && exec "$@"', "sh", ...command];
  process.exitCode = spawnSync("unshare", ["--net", ...shell], { stdio: "inherit" }).status ?? 1;
}

/** One direction of a link. Like TCP, it keeps its traffic in order, and holds it back while it's cut. */
export class Link {
  #isCut = false;
  /** @type {{ isDue: boolean, arrive: () => void }[]} */
  #inFlight = [];

  constructor(delayMs = 0) {
    this.delayMs = delayMs;
  }

  /** @param {boolean} isCut */
  setCut(isCut) {
    this.#isCut = isCut;
    this.#deliver();
  }

  /**
   * Sends something across the link.
   * @param {() => void} arrive called when it reaches the other end
   */
  carry(arrive) {
    const packet = { isDue: false, arrive };
    this.#inFlight.push(packet);

    setTimeout(() => {
      packet.isDue = true;
      this.#deliver();
    }, this.delayMs);
  }

  /**
   * Forwards a socket's data across the link, and finally its closing.
   * @param {Socket} from
   * @param {Socket} to
   */
  forward(from, to) {
    from.setNoDelay();
    from.on("data", (bytes) => this.carry(() => to.writable && to.write(bytes)));
    from.on("close", () => this.carry(() => to.destroySoon())).on("error", () => {});
  }

  #deliver() {
    while (!this.#isCut && this.#inFlight[0]?.isDue) this.#inFlight.shift()?.arrive();
  }
}
