// The connection to an engine, which usually lives in a worker and holds several runs. If it crashes, the next call
// starts another, in which each run restores itself (see remote-run.js).

import { Superseded } from "./errors.js";

/** @import { Host } from "./worker-host.js" */

/** How long a run may go on opening once it is no longer wanted, in milliseconds. */
const CANCEL_DELAY_MS = 300;

export class Connection {
  /** @type {Host | null} */
  host = null;
  #start;
  #needsOwnHost = false;
  /** @type {Set<() => void>} a function that cancels each run that is opening */
  #openings = new Set();

  /** @param {(alone: boolean) => Host} start `alone` asks for an unshared host, after one of our runs broke one */
  constructor(start) {
    this.#start = start;
  }

  /** Returns the host, starting one if necessary. */
  connect() {
    this.host ??= this.#start(this.#needsOwnHost);
    return this.host;
  }

  close() {
    this.host?.close();
    this.host = null;
  }

  /**
   * Gives up a host that has crashed or is stuck.
   * @param {Host | null} host
   * @param {boolean} isOurFault
   */
  abandon(host, isOurFault) {
    this.#needsOwnHost ||= isOurFault;
    if (host === this.host) this.close();
  }

  /**
   * Waits for a run to open, unless `cancelSlowOpenings` gives up on it.
   * @param {Promise<unknown>} opening
   */
  awaitOpening(opening) {
    return new Promise((resolve, reject) => {
      const cancel = () => reject(new Superseded("A newer run was opened instead."));
      this.#openings.add(cancel);
      opening.finally(() => this.#openings.delete(cancel)).then(resolve, reject);
    });
  }

  /** Cancels the runs that are opening, unless they finish soon. WebAssembly can't be interrupted, so the host goes too. */
  cancelSlowOpenings() {
    for (const cancel of this.#openings)
      setTimeout(() => {
        if (!this.#openings.delete(cancel)) return;
        cancel();
        this.abandon(this.host, true);
      }, CANCEL_DELAY_MS);
  }
}
