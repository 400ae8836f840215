// Reads and writes the link in the address bar, which always describes the run on screen. Opening another run
// adds an entry to the browser's history; changes within a run replace the current entry. The exception
// is a link that couldn't be opened, perhaps because a newer version made it: its entry is never replaced.

import { onNavigate, writeEntry } from "../../ui/history.js";
import { delay } from "../../ui/pending.js";
import { isFile, siteAddress } from "../share/site-address.js";

/** How long the run must stay unchanged before its link is written, in milliseconds. */
const WAIT_MS = 500;
/** How often the link is written during playback, in milliseconds. */
const MOVING_MS = 2_000;
/** The query parameter that opens presentation mode. */
const PRESENT = "present";
/** The query parameter that selects a route (see routes.js). It applies until the address holds a run. */
const ROUTE = "play";

/**
 * Returns the page's URL without the given query parameters and without the fragment.
 * @param {string[]} options
 */
function addressWithout(...options) {
  const url = new URL(location.href);
  // Split the raw query, because `searchParams` would escape commas and turn `?present` into `?present=`.
  const all = url.search.slice(1).split("&");
  url.search = all.filter((option) => !options.includes(option.split("=")[0])).join("&");
  url.hash = "";
  return url;
}

export class Address {
  /** @param {() => void} onlink called when the user opens another link or goes back to one */
  constructor(onlink) {
    /** @type {import("../../ui/pending.js").Delay | undefined} */
    this.timer = undefined;
    /** Incremented to invalidate a link that is still being generated. */
    this.generation = 0;
    /** True while another run is opening, so that the outgoing run's link isn't written. */
    this.isHeld = false;
    /**
     * A link that is still opening or has failed to open, or null.
     * @type {string | null}
     */
    this.protectedLink = null;
    onNavigate(() => {
      this.cancelWrite();
      this.protectedLink = null;
      onlink();
    });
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
    const here = addressWithout(PRESENT, ROUTE);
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

  /** The route named in the URL. Empty if there is none, or if the URL holds a run. */
  get route() {
    return this.fragment ? "" : (new URLSearchParams(location.search).get(ROUTE) ?? "");
  }

  /**
   * Adds or removes a query flag, so that the state survives a reload and is part of shared links.
   * @param {string} name
   * @param {boolean} isOn
   */
  setOption(name, isOn) {
    const url = addressWithout(name);
    if (isOn) url.search += `${url.search && "&"}${name}`;
    this.change("replaceState", this.fragment, url);
  }

  /**
   * Schedules a link to be written. Writes are debounced while paused and throttled during playback.
   * @param {() => Promise<string>} make
   * @param {boolean} [moving]
   */
  writeSoon(make, moving = false) {
    if (this.isHeld || this.isProtected || (moving && this.timer)) return;
    this.cancelWrite();

    const { generation } = this;
    this.timer = delay(
      async () => {
        const link = await make().catch(() => null);
        if (generation !== this.generation) return;
        // Clear the timer only now: during playback, the next write could otherwise overtake a slow one.
        this.timer = undefined;
        if (link !== null) this.write(link);
      },
      moving ? MOVING_MS : WAIT_MS,
    );
  }

  /** @param {string} link */
  write(link) {
    if (this.isProtected) this.step(null, link);
    else this.change("replaceState", link);
  }

  /**
   * Adds an entry to the browser's history.
   * @param {string | null} previous the link of the run being left, if known
   * @param {string} [link] the new entry's link until another is written; defaults to the current one
   */
  step(previous, link) {
    this.cancelWrite();
    if (previous !== null && !this.isProtected) this.write(previous);
    this.protectedLink = null;
    this.change("pushState", link ?? this.fragment);
  }

  /**
   * @param {"replaceState" | "pushState"} how
   * @param {string} link a fragment, or a route such as `?play=quiz`
   * @param {URL} [url]
   */
  change(how, link, url = addressWithout(ROUTE)) {
    if (link.startsWith("?")) url.search += `${url.search && "&"}${link.slice(1)}`;
    else url.hash = link;
    writeEntry(how, how === "replaceState" ? history.state : null, url.href);
  }

  /**
   * What this history entry knows about the screen besides its link, such as the open tab. Notes come back after
   * Back, Forward or a reload, but aren't shared. A new entry has none.
   * @returns {Record<string, any>}
   */
  get notes() {
    return history.state ?? {};
  }

  /** @param {Record<string, unknown>} changes */
  note(changes) {
    const notes = { ...this.notes, ...changes };
    // Browsers limit how often the history may change.
    if (JSON.stringify(notes) !== JSON.stringify(this.notes)) writeEntry("replaceState", notes);
  }

  /**
   * Keeps a link in the address bar until it has opened or the user goes on to something else.
   * @param {string} link
   */
  protect(link) {
    this.cancelWrite();
    this.protectedLink = link;
  }

  /**
   * Called when a link has opened.
   * @param {string} link
   */
  unprotect(link) {
    if (this.protectedLink === link) this.protectedLink = null;
  }

  /** True if the address bar holds a link that hasn't opened. */
  get isProtected() {
    return this.protectedLink === this.fragment;
  }

  /** Called when the user changes the run, which needs its own history entry if this one is protected. */
  onAct() {
    if (this.isProtected) this.step(null);
  }

  /** Suspends automatic writes until `release` is called, when the new run has opened. */
  hold() {
    this.cancelWrite();
    this.isHeld = true;
  }

  release() {
    this.isHeld = false;
  }

  /** Cancels any pending write. */
  cancelWrite() {
    this.timer?.cancel();
    this.timer = undefined;
    this.generation += 1;
  }
}
