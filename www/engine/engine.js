// An engine for work off screen, such as drafting a story. It holds one run at a time.

import { Connection } from "./connection.js";
import { RemoteRun } from "./remote-run.js";

export class Engine extends Connection {
  /** @type {RemoteRun | null} */
  #run = null;

  /**
   * Opens a scenario. If it is invalid, this throws and the previous run stays open.
   * @param {import("./remote-run.js").Source} source
   */
  async open(source) {
    const run = await new RemoteRun().open(this, source);
    this.#run?.close();
    this.#run = run;
  }

  do = RemoteRun.prototype.do;

  /** @type {RemoteRun["all"]} some calls, such as edits to a scenario, need no run */
  all = (calls) => this.#run?.all(calls) ?? this.request((host) => host.call(0, calls));
}
