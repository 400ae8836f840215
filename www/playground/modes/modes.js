// Tracks which modes are open, collects what they want on screen, and forwards the page's events to them.

import { unlessAborted } from "../../engine/errors.js";
import { addStyles } from "../../ui/element.js";
import { isHandledByTarget } from "../../views/player/keys.js";
import { ALONE } from "../../views/player/story/content.js";
import { MODES } from "./registry.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Content } from "../../views/player/story/story-bar.js" */
/** @import { Entry, Mode, Page, Wants } from "./types" */

export class Modes {
  /**
   * @param {Page} page
   * @param {Record<string, Entry>} [registry]
   */
  constructor(page, registry = MODES) {
    this.page = page;
    this.registry = registry;
    /**
     * The modes loaded so far, by name.
     * @type {Map<string, Mode>}
     */
    this.loaded = new Map();
  }

  /** The modes that are open, in the registry's order. */
  get openModes() {
    return Object.keys(this.registry)
      .flatMap((name) => this.loaded.get(name) ?? [])
      .filter(({ isOpen }) => isOpen);
  }

  /**
   * What the open modes want on screen. Their menus are joined, and otherwise the last one to ask wins.
   * @returns {Wants & Required<Pick<Wants, "menu">>}
   */
  get wants() {
    const all = this.openModes.map(({ wants = {} }) => wants);
    const given = all.flatMap((wants) => Object.entries(wants)).filter(([, value]) => value);
    return { ...Object.fromEntries(given), menu: all.flatMap(({ menu = [] }) => menu) };
  }

  /** @returns {import("../app/types").Memory} what the open modes keep in the history entry */
  get memory() {
    return Object.assign({}, ...this.openModes.map(({ memory }) => memory));
  }

  /** The screens that the modes ask for. */
  get screens() {
    return this.openModes.flatMap(({ wants }) => wants?.screen ?? []);
  }

  /** The open mode that replaces the run, or null. */
  get replacingMode() {
    return this.openModes.find(({ replacesRun }) => replacesRun) ?? null;
  }

  /** The name of the open activity, such as a game or the planner, or an empty string. */
  get activity() {
    const activities = Object.keys(this.registry).filter((name) => this.registry[name].section);
    return activities.findLast((name) => this.loaded.get(name)?.isOpen) ?? "";
  }

  get isProjected() {
    return this.wants.projector !== undefined;
  }

  /**
   * Loads a mode that is about to open.
   * @param {string} name
   */
  async load(name) {
    const Kind = await this.registry[name].load();
    const mode = this.loaded.get(name) ?? new Kind(this.page);
    this.loaded.set(name, mode);
    if (mode.styles) addStyles(this.page.root, mode.styles);
    return mode;
  }

  /**
   * Opens a mode at the user's request. A tool adds to the screen, and any other mode is a navigation.
   * @param {string} name
   * @param {unknown} [request]
   */
  open(name, request) {
    const { navigate, reportErrors } = this.page;
    if (this.registry[name].isTool) return reportErrors(this.#openTool(name, request));
    return navigate((to) => this.enter(to, name, request));
  }

  /**
   * @param {string} name
   * @param {unknown} request
   */
  async #openTool(name, request) {
    const { router, player } = this.page;
    const { signal } = router;
    const mode = await this.load(name);
    if (!mode.stays) {
      await unlessAborted(router.idle, signal);
      player.stopUntilAction();
    }
    await mode.open?.(request);
  }

  /**
   * Continues a navigation in a mode.
   * @param {import("../app/router.js").Navigation} to
   * @param {string} name
   * @param {unknown} [request]
   */
  async enter(to, name, request) {
    const mode = await this.load(name);
    to.signal.throwIfAborted();
    await mode.enter?.(to, request);
  }

  /**
   * Loads the modes that a run was made for, such as a comparison.
   * @param {Page["run"]} run
   */
  loadFor({ info, memory }) {
    const names = Object.keys(this.registry).filter(
      (name) => info && this.registry[name].suits?.(info, memory),
    );
    return Promise.all(names.map((name) => this.load(name)));
  }

  /** The memory of the run that a mode should lead back to, if any. A run that belongs to the quiz or to logs doesn't count. */
  get usersRun() {
    const { router, run } = this.page;
    return router.returnTo ?? (run.frame && ["", "rules"].includes(this.activity) ? run.memory : null);
  }

  /** Opens the modes named in the URL's query, and ends those that it no longer names. */
  followAddress() {
    for (const [name, { option }] of Object.entries(this.registry)) {
      const mode = this.loaded.get(name);
      if (!option || this.page.address.has(name) === Boolean(mode?.isOpen)) continue;
      if (mode?.isOpen) mode.leave();
      else this.open(name);
    }
  }

  /**
   * Returns the name of the mode that a link opens, or undefined if it's a link to a run.
   * @param {string} fragment
   */
  nameForLink(fragment) {
    return Object.keys(this.registry).find((name) => this.registry[name].link?.test(fragment));
  }

  /** Called when the screen changes. Ends every mode that doesn't persist across runs. */
  leave() {
    for (const mode of this.openModes) if (!mode.stays) mode.leave();
  }

  /**
   * Returns the menu entries for the modes offered at one location on the page.
   * @param {Entry["offeredIn"]} location
   */
  menuItems(location) {
    const entries = Object.entries(this.registry).filter(([, { offeredIn }]) => offeredIn === location);
    return entries.map(([key, { name = "", end }]) => {
      const mode = this.loaded.get(key);
      const isOpen = mode?.isOpen === true;

      const open = (/** @type {unknown} */ request = undefined) =>
        end && isOpen ? mode.leave() : this.open(key, request);
      return { key, name: (isOpen && end) || name, isOpen, open };
    });
  }

  /** Closes the last tool that can be dismissed, or else returns to the user's run. */
  dismiss() {
    const { router } = this.page;
    const tool = this.openModes.findLast(({ isDismissible }) => isDismissible);
    if (tool) tool.leave();
    else if (router.returnTo && !this.replacingMode) this.page.returnToRun();
  }

  /** @param {Frame} frame */
  onFrame(frame) {
    for (const mode of this.openModes) mode.onFrame?.(frame);
  }

  /**
   * Returns the story bar's content after every open mode has adjusted it.
   * @param {Content | null} content the run's own content, if any
   */
  barContent(content) {
    const { replacingMode } = this;
    if (replacingMode) return replacingMode.barContent?.(ALONE) ?? null;
    return (
      content && this.openModes.reduce((current, mode) => mode.barContent?.(current) ?? current, content)
    );
  }

  /**
   * Returns a mode's handler for a button, or undefined if the run should handle it.
   * @param {string} kind
   */
  handlerFor(kind) {
    return this.openModes.map(({ handlers }) => handlers?.[kind]).find(Boolean);
  }

  /**
   * @param {KeyboardEvent} event
   * @returns {boolean} true if the key was handled
   */
  onKey(event) {
    if (this.openModes.some((mode) => mode.onKey?.(event))) return true;
    if (event.defaultPrevented || isHandledByTarget(event.key, event.composedPath()[0])) return false;

    const opened = Object.keys(this.registry).find((name) => this.registry[name].key?.(event));
    if (opened) this.open(opened);
    return !!opened || this.page.runMode.onKey(event);
  }
}
