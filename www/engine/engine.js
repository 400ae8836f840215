// An engine for work off screen, such as drafting a story. It holds one run at a time.

import { Connection } from "./connection.js";
import { RemoteRun } from "./remote-run.js";

export class Engine extends Connection {
  #run = new RemoteRun();

  /**
   * Opens a scenario. If it is invalid, this throws and the previous run stays open.
   * @param {import("./remote-run.js").Source} source
   */
  async open(source) {
    const run = await new RemoteRun().open(this, source);
    this.#run.close();
    this.#run = run;
  }

  /** @type {RemoteRun["do"]} */
  do = (method, ...args) => this.#run.do(method, ...args);

  /** @type {RemoteRun["all"]} */
  all = (calls) => this.#run.all(calls);
}
