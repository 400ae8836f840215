// Parses a client history and answers the page's queries about it. It normally runs in a worker, because a
// large history takes several seconds to check.

import { loadFiles } from "../../engine/load-wasm.js";

/** @import { FilesEngine, History, HistoryPicture, HistoryView } from "../../engine/types" */

export class HistorySession {
  /** @param {FilesEngine} engine */
  constructor(engine) {
    this.engine = engine;
    /** @type {History | null} */
    this.history = null;
  }

  /**
   * Reads a file in chunks and checks it.
   * @param {Blob} file
   * @returns {Promise<HistoryView>}
   */
  async read(file) {
    this.close();
    const history = new this.engine.History();
    const pieces = file.stream().getReader();
    for (let piece = await pieces.read(); !piece.done; piece = await pieces.read()) history.push(piece.value);

    const view = history.judge();
    this.history = history;
    return view;
  }

  /**
   * Rechecks the history with a different initial value.
   * @param {string} first the initial value of every key
   * @returns {HistoryView | undefined}
   */
  judge(first) {
    return this.history?.judge(first);
  }

  /**
   * @param {number} key
   * @param {number} [from]
   * @returns {HistoryPicture | undefined}
   */
  picture(key, from) {
    return this.history?.picture(key, from);
  }

  close() {
    this.history?.free();
    this.history = null;
  }
}

export const openSession = async () => new HistorySession(await loadFiles());
