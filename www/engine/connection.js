// The connection to an engine, which usually lives in a worker. Every call to a worker goes through `request`, which
// replaces one that has died. Runs and services restore their own state there (see remote-run.js and service.js).

import { EngineDied, Superseded } from "./errors.js";

/** @import { Host } from "./worker-host.js" */

/** How long a run may go on opening once it is no longer wanted, in milliseconds. */
const CANCEL_DELAY_MS = 300;

/** @template {Pick<Host, "close">} [H=Host] */
export class Connection {
  /** @type {H | null} */
  host = null;
  #start;
  #needsOwnHost = false;
  /** @type {Superseded | null} what the requests that were pending at the last `close` reject with */
  #closed = null;
  /** @type {Set<() => void>} a function that cancels each run that is opening */
  #openings = new Set();

  /** @param {(alone: boolean) => H} start `alone` asks for an unshared host, after one of our runs broke one */
  constructor(start) {
    this.#start = start;
  }

  /** Returns the host, starting one if necessary. */
  connect() {
    this.host ??= this.#start(this.#needsOwnHost);
    return this.host;
  }

  /**
   * Makes a request, and repeats it in a new host if this one dies. The browser may end a worker at any time, so a
   * request only fails once two hosts have died while carrying it out, or if the user's program is at fault.
   * @template T
   * @param {(host: H) => Promise<T>} ask
   * @param {boolean} [isSuspect] true if a host has already died while carrying it out
   * @returns {Promise<T>}
   */
  async request(ask, isSuspect = false) {
    const host = this.connect();
    const closed = this.#closed;
    try {
      return await ask(host);
    } catch (error) {
      if (!(error instanceof EngineDied)) throw error;
      if (closed !== this.#closed) throw this.#closed;

      this.#abandon(host, error.isCausedByCall);
      if (error.isCausedByCall && (isSuspect || error.cause)) throw error;
      return this.request(ask, isSuspect || error.isCausedByCall);
    }
  }

  /** Ends the host. Its pending requests reject with `Superseded`, and the next one starts another. */
  close(why = "The engine was closed.") {
    this.#closed = new Superseded(why);
    this.#abandon(this.host, false);
  }

  /**
   * @param {H | null} host
   * @param {boolean} isOurFault
   */
  #abandon(host, isOurFault) {
    this.#needsOwnHost ||= isOurFault;
    if (host !== this.host) return;
    host?.close();
    this.host = null;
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
        this.#abandon(this.host, true);
      }, CANCEL_DELAY_MS);
  }
}
