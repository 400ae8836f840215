// Tracks which modes are open, collects what they want on screen, and forwards the page's events to them.

import { addStyles } from "../../ui/element.js";
import { isTaken } from "../../views/player/keys.js";
import { ALONE } from "../../views/player/story/content.js";
import { MODES } from "./registry.js";

/** @import { Frame, Info } from "../../engine/types" */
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
    /** True between opening a plain cluster and the mode that it was opened for. */
    this.isExpecting = false;
  }

  /** The modes that are open, in the registry's order. */
  get on() {
    return Object.keys(this.registry)
      .flatMap((name) => this.loaded.get(name) ?? [])
      .filter(({ isOpen }) => isOpen);
  }

  /**
   * What the open modes want on screen. Their menus are joined, and otherwise the last one to ask wins.
   * @returns {Wants & Required<Pick<Wants, "menu">>}
   */
  get wants() {
    const all = this.on.map(({ wants = {} }) => wants);
    const given = all.flatMap((wants) => Object.entries(wants)).filter(([, value]) => value);
    return { ...Object.fromEntries(given), menu: all.flatMap(({ menu = [] }) => menu) };
  }

  /** The screens that the modes ask for. */
  get screens() {
    const screens = this.on.flatMap(({ wants }) => wants?.screen ?? []);
    return this.isExpecting ? screens.concat("commentary") : screens;
  }

  /** The open mode that replaces the run, or null. */
  get replacingMode() {
    return this.on.find(({ replacesRun }) => replacesRun) ?? null;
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
    if (!mode.stays) this.page.player.rest();
    return mode;
  }

  /**
   * @param {string} name
   * @param {unknown} [request]
   */
  open(name, request) {
    return this.page.reportErrors(this.load(name).then((mode) => mode.open(request)));
  }

  /**
   * Keeps the sandbox from flashing up between a plain cluster and the mode that is about to open on top of it.
   * @param {() => Promise<unknown>} opening
   */
  async expect(opening) {
    this.isExpecting = true;
    try {
      await opening();
    } finally {
      this.isExpecting = false;
      this.page.redraw();
    }
  }

  /**
   * Opens any mode that the run was made for, such as a comparison.
   * @param {Info} info
   */
  async receive(info) {
    for (const [name, { suits }] of Object.entries(this.registry))
      if (suits?.(info, this.page))
        await this.page.reportErrors(this.load(name).then((mode) => mode.receive?.()));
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
  linked(fragment) {
    return Object.keys(this.registry).find((name) => this.registry[name].link?.test(fragment));
  }

  /** Called when another run opens. Ends every mode that doesn't persist across runs. */
  leave() {
    for (const mode of this.on) if (!mode.stays) mode.leave();
  }

  /** Dismisses the modes that hide the interactive run. */
  async revealRun() {
    const { isFixed } = this.page.player;
    for (const mode of this.on) if (mode.replacesRun || (isFixed && !mode.stays)) await mode.dismiss?.();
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

  /** Dismisses the last open mode that is shown alongside the run. */
  dismiss() {
    return this.on.findLast(({ replacesRun, dismiss }) => dismiss && !replacesRun)?.dismiss?.();
  }

  /** @param {Frame} frame */
  onFrame(frame) {
    for (const mode of this.on) mode.onFrame?.(frame);
  }

  /**
   * Returns the story bar's content after every open mode has adjusted it.
   * @param {Content | null} content the run's own content, if any
   */
  words(content) {
    const { replacingMode } = this;
    if (replacingMode) return replacingMode.words?.(ALONE) ?? null;
    return content && this.on.reduce((current, mode) => mode.words?.(current) ?? current, content);
  }

  /**
   * Returns a mode's handler for a button, or undefined if the run should handle it.
   * @param {string} kind
   */
  actOf(kind) {
    return this.on.map(({ acts }) => acts?.[kind]).find(Boolean);
  }

  /**
   * @param {KeyboardEvent} event
   * @returns {boolean} true if the key was handled
   */
  onKey(event) {
    if (this.on.some((mode) => mode.onKey?.(event))) return true;
    if (event.defaultPrevented || isTaken(event.key, event.composedPath()[0])) return false;

    const opened = Object.keys(this.registry).find((name) => this.registry[name].key?.(event));
    if (opened) this.open(opened);
    return !!opened || this.page.runMode.onKey(event);
  }
}
