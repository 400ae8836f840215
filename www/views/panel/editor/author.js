// Checks scenario text for the editor. It runs the all-protocol engine in its own worker, so that playback
// isn't interrupted.

import { Superseded } from "../../../engine/errors.js";
import { loadSearch } from "../../../engine/load-wasm.js";
import { Service } from "../../../engine/service.js";
import { Remote } from "../../../engine/worker/remote.js";
import { startAuthorWorker } from "../../../workers.js";

/** @import { AuthorConstructor } from "../../../engine/types" */

export class Author {
  /** @type {Service<AuthorConstructor> | null} */
  service = null;

  /**
   * Calls a method: `author.do("check", text)`.
   * @template {keyof AuthorConstructor} M
   * @param {M} method
   * @param {Parameters<AuthorConstructor[M]>} args
   * @returns {Promise<ReturnType<AuthorConstructor[M]>>}
   */
  async do(method, ...args) {
    this.service ??= new Service(
      () => new Remote(startAuthorWorker, async () => (await loadSearch()).Author),
    );
    try {
      return await this.service.call(method, .../** @type {any} */ (args));
    } catch (error) {
      if (error instanceof Superseded) return new Promise(() => {}); // nobody is waiting for the result
      throw error;
    }
  }

  /** Stops the worker because the editor is gone. Calls that are still pending are dropped silently. */
  leave() {
    this.service?.close();
    this.service = null;
  }
}
