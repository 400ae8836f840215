// Gives a run in this thread an asynchronous interface like `RemoteRun`'s, so that the CLI can share code with the page.

/** @import { Run, RunConstructor } from "./types" */
/** @import { Call } from "./worker-host.js" */

export class DirectEngine {
  /**
   * @param {RunConstructor} maker
   * @param {Run | null} [run] a run that is already open
   */
  constructor(maker, run = null) {
    this.maker = maker;
    this.run = run;
  }

  /** @param {{ text: string } | { link: string }} source */
  async open(source) {
    const run = "link" in source ? this.maker.fromLink(source.link) : this.maker.fromText(source.text);
    this.run?.free();
    this.run = run;
  }

  /**
   * @param {Call[]} calls
   * @returns {Promise<unknown[]>}
   */
  async all(calls) {
    return calls.map(([method, args = []]) => {
      const owner = method in this.maker ? this.maker : this.run;
      if (!owner) throw new Error("No run is open.");
      return Reflect.get(owner, method).apply(owner, args);
    });
  }
}
