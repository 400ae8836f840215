// Lets all the figures on a page share one engine, so that it is only loaded and compiled once. Each figure
// has its own run. Pages in iframes share a worker where the browser allows it. The engine lives as long as any figure
// uses it, so the others have to wait for a cancelled opening to finish.

import { shareEngineWorker } from "../workers.js";
import { EngineDied } from "./errors.js";
import { connectHost, startHost } from "./worker-host.js";

/** @import { WorkerHandle } from "./worker/remote.js" */
/** @import { Call, Host } from "./worker-host.js" */

/**
 * The engine that new figures will share, for as long as it is alive.
 * @type {SharedEngine | null}
 */
let current = null;

/** Starts this page's engine. Pages in iframes may share one. */
const startAny = globalThis.parent === globalThis.self ? startHost : startFrameHost;

/**
 * Returns a host for one figure. It uses the shared engine unless the figure has crashed that engine before.
 * @param {boolean} [alone]
 * @returns {Host}
 */
export function shareHost(alone = false, start = startAny) {
  if (alone) return new SharedHost(new SharedEngine(start()));

  current ??= new SharedEngine(start());
  return new SharedHost(current);
}

/** An engine with a count of the figures using it. */
class SharedEngine {
  /** @param {Host} host */
  constructor(host) {
    this.host = host;
    this.dead = false;
    this.users = 0;
  }

  /** Closes the engine after a crash, or when its last figure is gone. */
  close() {
    if (this.dead) return;
    this.dead = true;

    // Otherwise its last error would keep the affected figure from being garbage-collected.
    if (current === this) current = null;
    try {
      this.host.close();
    } catch {
      // A crashed engine may throw again.
    }
  }
}

/** @implements {Host} */
class SharedHost {
  /** @param {SharedEngine} engine */
  constructor(engine) {
    this.engine = engine;
    engine.users += 1;
    /** @type {Set<number>} the runs that this figure hasn't freed */
    this.runs = new Set();
    this.closed = false;
  }

  /**
   * @param {number} run
   * @param {Call[]} calls
   * @returns {Promise<unknown[]>}
   */
  async call(run, calls) {
    const { engine } = this;
    if (calls[0]?.[0] === "free") this.runs.delete(run);
    else this.runs.add(run);

    try {
      return await engine.host.call(run, calls);
    } catch (error) {
      if (error instanceof EngineDied) engine.close(); // the other figures will also move to a new engine
      throw error;
    }
  }

  close() {
    if (this.closed) return;
    this.closed = true;

    const { engine } = this;
    engine.users -= 1;
    if (engine.users === 0) engine.close();
    else if (!engine.dead) for (const run of this.runs) engine.host.call(run, [["free"]]).catch(() => {});
  }
}

/**
 * Starts the engine for a figure in an iframe. Frames with the playground's origin share a worker, so the
 * engine is compiled once for all of them. A sandboxed frame has an opaque origin, where browsers neither
 * start workers nor accept compiled modules, so it runs its own engine on the main thread.
 * @returns {Host}
 */
function startFrameHost() {
  return connectHost(connectShared, async () => startHost());
}

/**
 * Connects to a shared worker and wraps it in the interface of a dedicated one.
 * @returns {WorkerHandle}
 */
function connectShared() {
  const worker = shareEngineWorker();
  const { port } = worker;
  return {
    postMessage: (/** @type {unknown} */ message) => port.postMessage(message),
    set onmessage(/** @type {(event: MessageEvent) => void} */ listener) {
      port.onmessage = listener;
    },
    set onerror(/** @type {(event: ErrorEvent) => void} */ listener) {
      worker.onerror = listener;
    },
    /** Disconnects, leaving the worker running for the other pages. */
    terminate() {
      port.postMessage("close");
      port.close();
    },
  };
}
