// The browser's current history entry, which restores the screen. Its link can be shared, and its memory holds whatever
// else the screen needs. Each navigation adds an entry; changes within a screen replace the current one. The exception
// is a link that couldn't be opened, perhaps because a newer version made it: its entry is never replaced.

import { onNavigate, writeEntry } from "../../ui/history.js";
import { Saver } from "../../ui/saver.js";
import { isFile, pageAddress, siteAddress } from "../share/site-address.js";
import { fromStored, ScreenCopy, toStored } from "./stored-memory.js";

/** @import { Memory } from "./types" */

/**
 * A screen as its history entry holds it. `link` is a fragment, a route such as `?play=quiz`, or null to leave the
 * address as it is.
 * @typedef {{ link: string | null, memory: Memory }} Description
 */

/** The query parameter that opens presentation mode. */
const PRESENT = "present";
/** The query parameter that selects a route (see routes.js). It applies until the address holds a run. */
const ROUTE = "play";

/**
 * Returns a URL without the given query parameters and without the fragment.
 * @param {string[]} options
 * @param {string} [address]
 */
function addressWithout(options, address = location.href) {
  const url = new URL(address);
  // Split the raw query, because `searchParams` would escape commas and turn `?present` into `?present=`.
  const all = url.search.slice(1).split("&");
  url.search = all.filter((option) => !options.includes(option.split("=")[0])).join("&");
  url.hash = "";
  return url;
}

export class Address {
  /**
   * Whether the current entry is the screen's `own`, belongs to a screen that is still `arriving`, or names something
   * that is `opening` or has `failed`.
   * @type {"own" | "arriving" | "opening" | "failed"}
   */
  entry = "opening";
  /** Counts the entries, so that a link that was still being made isn't written into the next one. */
  #generation = 0;
  #saver = new Saver(() => this.#write());
  /**
   * What was last written to the current entry. Chromium drops an entry's state if its address changes during a reload,
   * and the page can't know that one has begun.
   */
  #copy = new ScreenCopy("consensus-playground.entry");

  /**
   * @param {() => Promise<Description>} describe
   * @param {() => void} onlink called when the user opens another link or goes back to one
   * @param {() => string[]} [unshared] returns the query parameters that a recipient of this run mustn't get
   */
  constructor(describe, onlink, unshared = () => []) {
    this.describe = describe;
    this.unshared = unshared;
    onNavigate(onlink);

    const { link } = this.#copy;
    if (link && history.state === null && isReloadedTab()) this.#put("replaceState", this.#copy.memory, link);
    // While this page was in the back/forward cache, another one may have made the copy.
    addEventListener("pageshow", () => this.#copy.clear());
  }

  /** The part of the URL after the #, or an empty string. */
  get fragment() {
    return location.hash.replace(/^#/, "");
  }

  /**
   * Returns a shareable URL for a link. A page opened from a file uses its site's URL. The recipient gets the
   * normal page, not presentation mode.
   * @param {string} link
   */
  withLink(link) {
    const here = addressWithout([PRESENT, ROUTE, ...this.unshared()], pageAddress());
    const site = isFile() && siteAddress();
    return (site ? site + here.search : here.href) + (link && `#${link}`);
  }

  /** True if the URL has query parameters that a shared link must keep, such as a lecture's lessons. */
  get hasOptions() {
    return this.withLink("").includes("?");
  }

  /**
   * Returns true if the URL has a query parameter, such as `?present`.
   * @param {string} name
   */
  has(name) {
    return new URLSearchParams(location.search).has(name);
  }

  /** @param {string} name a query parameter */
  option(name) {
    return new URLSearchParams(location.search).get(name);
  }

  /** The route named in the URL, without any punctuation after it. Empty if there is none, or if the URL holds a run. */
  get route() {
    return this.fragment ? "" : (new URL(pageAddress()).searchParams.get(ROUTE) ?? "");
  }

  /**
   * Adds or removes a query flag, so that the state survives a reload and is part of shared links.
   * @param {string} name
   * @param {boolean} isOn
   * @param {number} [value]
   */
  setOption(name, isOn, value) {
    if (this.entry === "opening") return;

    const url = addressWithout([name]);
    if (isOn) url.search += `${url.search && "&"}${name}${value ? `=${value}` : ""}`;
    url.hash = this.fragment;
    this.#put("replaceState", this.memory, url.href);
  }

  /** @returns {Memory} a copy of what the current entry remembers */
  get memory() {
    return fromStored(JSON.stringify(history.state));
  }

  /** Replaces that memory at once, without waiting for the screen's link. */
  set memory(memory) {
    this.#put("replaceState", memory, location.href);
  }

  /** @param {boolean} [isContinuous] true for playback and scrubbing, which aren't written at once */
  onChange(isContinuous) {
    if (this.entry === "own") this.#saver.onChange(isContinuous);
  }

  /** Resolves once the entry holds the screen as it is now. */
  save() {
    return this.#saver.saveNow();
  }

  /**
   * Gives a new screen its entry. Nothing more is written until `arrive`, so that a reload can't find it half restored.
   * @param {import("./router.js").Entry} entry
   * @param {Memory} [memory] what a new entry must hold from the start, such as an author's text
   */
  enter(entry, memory = {}) {
    this.#generation += 1;
    if (entry === "new") this.#put("pushState", memory, urlOf(this.fragment));
    if (entry !== "none") this.entry = "arriving";
  }

  /** Called when the screen that has entered is complete. */
  async arrive() {
    if (this.entry !== "arriving") return;
    this.#generation += 1;
    this.entry = "own";
    await this.save();
  }

  /** Stops writing, because the browser has moved to an entry that the screen doesn't show yet. */
  release() {
    this.#generation += 1;
    this.entry = "opening";
    this.#copy.clear();
  }

  /** Called when no navigation is left that could open the entry. */
  failIfStillOpening() {
    if (this.entry === "opening") this.entry = "failed";
  }

  /** Called when the user changes what is on screen, which needs an entry of its own if this one has failed. */
  onAct() {
    if (this.entry !== "failed") return;
    this.enter("new");
    this.arrive();
  }

  async #write() {
    const generation = this.#generation;
    const { link, memory } = await this.describe();
    if (this.entry !== "own" || generation !== this.#generation) return false;

    const url = link === null ? location.href : urlOf(link);
    const isNew = url !== location.href || toStored(memory) !== JSON.stringify(history.state);
    return isNew && this.#put("replaceState", memory, url);
  }

  /**
   * @param {"pushState" | "replaceState"} how
   * @param {Memory} memory
   * @param {string} url
   */
  #put(how, memory, url) {
    this.#copy.write(url, memory);
    return writeEntry(how, JSON.parse(toStored(memory)), url);
  }
}

/** False in an iframe, which shares the tab's storage with any others from the same site. */
function isReloadedTab() {
  const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  return arrival?.type === "reload" && window === parent;
}

/** @param {string} link a fragment, or a route such as `?play=quiz` */
function urlOf(link) {
  const url = addressWithout([ROUTE]);
  if (link.startsWith("?")) url.search += `${url.search && "&"}${link.slice(1)}`;
  else url.hash = link;
  return url.href;
}
