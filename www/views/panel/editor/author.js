// Checks scenario text for the editor. It runs the all-protocol engine in its own worker, so that playback
// isn't interrupted.

import { EngineDied } from "../../../engine/errors.js";
import { loadSearch } from "../../../engine/load-wasm.js";
import { Remote } from "../../../engine/worker/remote.js";
import { startAuthorWorker } from "../../../workers.js";

/** @import { AuthorConstructor } from "../../../engine/types" */

export class Author {
  /** @type {Remote<AuthorConstructor> | null} */
  remote = null;
  /** How many times the editor has gone away. */
  departures = 0;

  /**
   * Calls a method: `author.do("check", text)`.
   * @template {keyof AuthorConstructor} M
   * @param {M} method
   * @param {Parameters<AuthorConstructor[M]>} args
   * @returns {Promise<ReturnType<AuthorConstructor[M]>>}
   */
  async do(method, ...args) {
    this.remote ??= new Remote(startAuthorWorker, async () => (await loadSearch()).Author);
    const { departures } = this;
    try {
      return await this.remote.call(method, .../** @type {any} */ (args));
    } catch (error) {
      if (departures !== this.departures) return new Promise(() => {}); // nobody is waiting for the result
      if (error instanceof EngineDied) this.close(); // the next call starts a new worker
      throw error;
    }
  }

  /** Stops the worker because the editor is gone. Calls that are still pending are dropped silently. */
  leave() {
    this.departures += 1;
    this.close();
  }

  close() {
    const { remote } = this;
    this.remote = null;
    remote?.close();
  }
}
