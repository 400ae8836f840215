// Owns every change of screen, from the press until the new screen is ready.
//
// A navigation has two halves. In the first, it downloads code and opens its run off screen. Nothing is changed yet, so
// an error leaves the old screen as it was, and the next navigation simply cancels it. The second half starts when it
// calls `show`, and always runs to its end while the next navigation waits, so it must never wait for a download.
//
// The previous run is then freed. Its unfinished calls reject with `Superseded`, so no view has to check whether its run
// is still the current one. A screen that leads back to that run keeps its memory, as a history entry does.

import { Superseded, unlessAborted } from "../../engine/errors.js";
import { OpenRun } from "../../views/player/open-run.js";

/** @import { Source } from "../../engine/remote-run.js" */
/** @import { Memory } from "./types" */

/**
 * How a run is shown.
 * @typedef {object} Arrival
 * @property {Memory | null} [returnTo] the memory of the screen that the new screen leads back to
 * @property {() => unknown} [enter] sets up the screen's mode, right after the previous modes have ended
 * @property {boolean} [plays] true to start playback, unless the story is waiting for the user
 * @property {Memory} [memory] what to add to the run's memory
 */

/**
 * The history entry that a navigation uses: a `new` one, the `current` one if it follows the address, or `none` if
 * its screen stands in for an address that couldn't be opened.
 * @typedef {"new" | "current" | "none"} Entry
 */

/**
 * What the router needs from the page.
 * @typedef {Pick<import("./opener.js").PageOpener,
 *   "connection" | "player" | "address" | "loadScreenFor" | "showRun" | "fail">} Host
 */

export class Router {
  /** Resolves when the latest navigation is over. */
  idle = Promise.resolve(true);
  /** Resolves when the latest navigation that has changed the screen is over. */
  arrived = this.idle;
  /** @type {Entry} how the screen got its history entry */
  entry = "none";
  #controller = new AbortController();

  /** @param {Host} host */
  constructor(host) {
    this.host = host;
  }

  /** @returns {Memory | null} the memory of the user's run, if the screen leads back to it */
  get returnTo() {
    return this.host.player.run.memory.returnTo ?? null;
  }

  /** Aborted by the next navigation. */
  get signal() {
    return this.#controller.signal;
  }

  /**
   * Starts a navigation, and cancels the previous one. Call it at the press, before waiting for anything.
   * @param {(to: Navigation) => unknown} work mustn't wait for another navigation, which would be waiting for it
   * @param {Entry} [entry]
   * @returns {Promise<boolean>} false if it was overtaken, or if it failed, in which case the page shows why
   */
  navigate(work, entry = "new") {
    this.#controller.abort(new Superseded());
    this.#controller = new AbortController();
    this.host.connection.cancelSlowOpenings();
    if (entry === "current") this.host.address.release();

    this.idle = this.#carryOut(work, new Navigation(this, entry));
    return this.idle;
  }

  /**
   * @param {(to: Navigation) => unknown} work
   * @param {Navigation} to
   */
  async #carryOut(work, to) {
    const { host } = this;
    try {
      await this.arrived;
      to.signal.throwIfAborted();
      await to.follow(work);
      return !to.signal.aborted;
    } catch (error) {
      if (!to.signal.aborted) host.fail(to.failure, error);
      return false;
    } finally {
      for (const run of to.runs) if (run !== host.player.run) run.close();
      if (!to.signal.aborted) host.address.failIfStillOpening();
      if (to.hasEntered) await host.address.arrive();
    }
  }

  /**
   * Waits for work that adds to the screen, such as a dialog or a search. Rejects if the user navigates first.
   * @template T
   * @param {Promise<T>} task
   */
  whileHere(task) {
    return unlessAborted(task, this.signal);
  }
}

/** One navigation. Once it has been cancelled, its methods throw `Superseded`. */
export class Navigation {
  /** What the error message starts with if it fails. */
  failure = "";
  /** @type {OpenRun[]} the runs that are closed at the end, unless they are on screen */
  runs = [];
  /** True once the navigation has changed the screen. */
  hasEntered = false;
  #router;

  /**
   * @param {Router} router
   * @param {Entry} entry
   */
  constructor(router, entry) {
    this.#router = router;
    this.entry = entry;
    this.signal = router.signal;
    /** @type {Memory} what the history entry remembers about its screen */
    this.memory = entry === "current" ? router.host.address.memory : {};
  }

  /**
   * Does the navigation's work. If the entry's memory is the reason that it fails, the link alone still opens.
   * @param {(to: Navigation) => unknown} work
   */
  async follow(work) {
    try {
      await work(this);
    } catch (error) {
      if (this.signal.aborted || this.entry !== "current" || Object.keys(this.memory).length === 0)
        throw error;
      this.memory = {};
      await work(this);
    }
  }

  /**
   * Loads a run and shows it.
   * @param {Source} source
   * @param {Arrival} [arrival]
   */
  async open(source, arrival) {
    await this.show(await this.load(source), arrival);
  }

  /**
   * Opens a run off screen.
   * @param {Source} source
   */
  async load(source) {
    this.signal.throwIfAborted();
    const run = new OpenRun();
    this.runs.push(run);

    if (!("files" in source)) this.failure = `Couldn't open this ${"link" in source ? "link" : "run"}`;
    await run.open(this.#router.host.connection, source);
    await run.load();
    this.failure = "";
    return run;
  }

  /**
   * Changes the screen, and ends the previous modes.
   * @param {OpenRun | null} given null for a mode that has no run
   * @param {Arrival} [arrival]
   */
  async show(given, { returnTo, memory, ...arrival } = {}) {
    const { entry } = this;
    const { host } = this.#router;
    const run = given ?? new OpenRun();
    // An entry that is opened again leads back to where it did before, not to the screen that it replaces.
    Object.assign(run.memory, this.memory, memory, entry === "new" && returnTo && { returnTo });

    const modes = await host.loadScreenFor(run, entry);
    await this.#commit(run, () => host.showRun(run, { ...arrival, modes, entry }));
  }

  /**
   * Shows a screen again.
   * @param {Memory} memory
   * @param {Arrival} [arrival]
   */
  restore(memory, arrival) {
    if (!memory.run) throw new Error("That run wasn't saved, so there is no way back to it.");
    return this.open(memory.run.source, { ...arrival, memory });
  }

  /**
   * Shows the same run on another screen.
   * @param {() => unknown} [change]
   */
  keepRun(change = () => {}) {
    return this.#commit(this.#router.host.player.run, change);
  }

  /**
   * Saves the old screen's link, and then hands the history over to the new screen in one step.
   * @param {OpenRun} run
   * @param {() => unknown} change
   */
  async #commit(run, change) {
    const router = this.#router;
    const { player, address } = router.host;
    this.signal.throwIfAborted();
    await player.move(() => {}); // the presses so far belong to the old screen
    await address.save();
    this.signal.throwIfAborted();

    router.arrived = router.idle;
    router.entry = this.entry;
    this.hasEntered = true;
    address.enter(this.entry, run.memory);
    await change();
  }
}
