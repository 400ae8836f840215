// An object in a worker of its own, such as the editor's checker or a search.

import { Connection } from "./connection.js";
import { Superseded } from "./errors.js";

/** @import { Remote } from "./worker/remote.js" */

/** @template T the object in the worker */
export class Service {
  #connection;
  #restore;
  /** @type {Remote<T> | null} the worker that has the object's state */
  #ready = null;
  #isClosed = false;

  /**
   * @param {() => Remote<T>} start
   * @param {(remote: Remote<T>) => unknown} [restore] gives a new worker the state of one that has died
   */
  constructor(start, restore = () => {}) {
    this.#connection = new Connection(start);
    this.#restore = restore;
  }

  /** @type {Remote<T>["call"]} */
  call(method, ...args) {
    if (this.#isClosed) return Promise.reject(new Superseded());
    return this.#connection.request(async (remote) => {
      if (this.#ready && remote !== this.#ready) await this.#restore(remote);
      this.#ready = remote;
      return remote.call(method, ...args);
    });
  }

  /** Ends the worker. Pending and later calls reject with `Superseded`. */
  close() {
    this.#isClosed = true;
    this.#connection.close();
  }
}
