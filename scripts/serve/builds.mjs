// Builds the engines in the background for a running server, one at a time, and tracks each one's progress.

import { buildEngines, ENGINE_NAMES, isBuilt } from "../build/engine.mjs";
import { print } from "../progress.mjs";
import { prepareWasm } from "../toolchain.mjs";
import { errorText, exitWith, once, say } from "../tools.mjs";

/** @import { BuildOptions, EngineName } from "../build/engine.mjs" */

/**
 * What the page is told about an engine.
 * @typedef {object} BuildState
 * @property {boolean} isBuilt
 * @property {number} [done] the number of build steps that have finished
 * @property {number} [total]
 * @property {string} [error] why the engine can't be built
 */

/** Resolves to false if there is no usable Rust. Engines from an earlier build are still good for working on the page. */
const canBuild = once(async () => {
  try {
    await prepareWasm();
    return true;
  } catch (error) {
    if (!isBuilt("engine")) exitWith(error);

    print(`\n${errorText(error)}\n`, process.stderr);
    say("serving the engines from an earlier build");
    return false;
  }
});

export class Builds {
  /** @type {Map<EngineName, BuildState>} */
  #states = new Map();
  /** @type {Promise<unknown>} */
  #queue = Promise.resolve();

  /** @param {BuildOptions["profile"]} profile */
  constructor(profile) {
    this.profile = profile;
  }

  /**
   * Returns an engine's state, and queues its build if that hasn't happened yet.
   * @param {EngineName} name
   */
  request(name) {
    let state = this.#states.get(name);
    if (!state) {
      const queued = { isBuilt: false };
      this.#states.set(name, queued);
      this.#queue = this.#queue.then(() => this.#build(name, queued));
      state = queued;
    }
    return state;
  }

  /** Builds all engines, starting with the main one. Without that one, there is nothing to serve. */
  async buildAll() {
    const main = this.request("engine");
    await this.#queue;
    if (!main.isBuilt) process.exit(1);

    const states = ENGINE_NAMES.map((name) => this.request(name));
    await this.#queue;
    if (states.every((state) => state.isBuilt)) say("all engines are built");
  }

  /** Marks every engine as out of date, and rebuilds the main one. The others wait until the page asks for them. */
  async rebuild() {
    this.#states.clear();
    this.request("engine");
    await this.#queue;
  }

  /**
   * @param {EngineName} name
   * @param {BuildState} state
   */
  async #build(name, state) {
    const failed = { error: "The engine failed to build. The terminal shows why." };
    if (!(await canBuild())) {
      Object.assign(state, isBuilt(name) ? { isBuilt: true } : failed);
      return;
    }

    try {
      /** @type {BuildOptions["onProgress"]} */
      const onProgress = (done, total) => Object.assign(state, { done, total });
      await buildEngines([name], { profile: this.profile, optimise: false, onProgress });
      state.isBuilt = true;
      if (name === "engine") say("the engine is ready, and the page is playable");
    } catch (error) {
      print(`\n${errorText(error)}`, process.stderr);
      Object.assign(state, failed);
    }
  }
}
