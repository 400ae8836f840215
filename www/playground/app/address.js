// Reads and writes the link in the address bar, which leads back to the run on screen. Each navigation
// adds an entry to the browser's history; changes within a run replace the current entry. The exception
// is a link that couldn't be opened, perhaps because a newer version made it: its entry is never replaced.

import { onNavigate, writeEntry } from "../../ui/history.js";
import { delay } from "../../ui/pending.js";
import { isFile, pageAddress, siteAddress } from "../share/site-address.js";

/** How long the run must stay unchanged before its link is written, in milliseconds. */
const WAIT_MS = 500;
/** How often the link is written during playback, in milliseconds. */
const MOVING_MS = 2_000;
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
  /** @param {() => void} onlink called when the user opens another link or goes back to one */
  constructor(onlink) {
    /** @type {import("../../ui/pending.js").Delay | undefined} */
    this.timer = undefined;
    /** Incremented to invalidate a link that is still being generated. */
    this.generation = 0;
    /**
     * Whether the current history entry is the screen's `own`, or names something that is `opening` or has `failed`.
     * @type {"own" | "opening" | "failed"}
     */
    this.entry = "opening";
    /**
     * What the screen remembers besides its link, such as the open tab. Notes are copied to the history entry, so they
     * come back after Back, Forward or a reload, but they aren't shared.
     * @type {Record<string, any>}
     */
    this.notes = {};
    onNavigate(onlink);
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
    const here = addressWithout([PRESENT, ROUTE], pageAddress());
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

  /** The route named in the URL, without any punctuation after it. Empty if there is none, or if the URL holds a run. */
  get route() {
    return this.fragment ? "" : (new URL(pageAddress()).searchParams.get(ROUTE) ?? "");
  }

  /**
   * Adds or removes a query flag, so that the state survives a reload and is part of shared links.
   * @param {string} name
   * @param {boolean} isOn
   */
  setOption(name, isOn) {
    if (this.entry === "opening") return;

    const url = addressWithout([name]);
    if (isOn) url.search += `${url.search && "&"}${name}`;
    this.change("replaceState", this.fragment, url);
  }

  /**
   * Schedules a link to be written. Writes are debounced while paused and throttled during playback.
   * @param {() => Promise<string>} make
   * @param {boolean} [moving]
   */
  writeSoon(make, moving = false) {
    if (this.entry !== "own" || (moving && this.timer)) return;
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

  /** @param {Promise<string | null>} link replaces the link in the screen's own entry, if it has one */
  async update(link) {
    const here = await link;
    if (here !== null && this.entry === "own") this.change("replaceState", here);
  }

  /** @param {string} link */
  write(link) {
    this.onAct();
    if (this.entry === "own") this.change("replaceState", link);
  }

  /**
   * Gives a new screen its entry. A new entry keeps the old link until another is written.
   * @param {import("./router.js").Entry} entry
   * @param {Address["notes"]} notes
   */
  enter(entry, notes) {
    this.cancelWrite();
    if (entry === "new") this.change("pushState", this.fragment);
    if (entry !== "none") this.entry = "own";
    this.notes = notes;
    this.note({});
  }

  /** Stops writing, because the browser has moved to an entry that the screen doesn't show yet. */
  release() {
    this.cancelWrite();
    this.entry = "opening";
  }

  /** Called when no navigation is left that could open the entry. */
  failIfStillOpening() {
    if (this.entry === "opening") this.entry = "failed";
  }

  /** Called when the user changes what is on screen, which needs an entry of its own if this one has failed. */
  onAct() {
    if (this.entry === "failed") this.enter("new", this.notes);
  }

  /**
   * @param {"replaceState" | "pushState"} how
   * @param {string} link a fragment, or a route such as `?play=quiz`
   * @param {URL} [url]
   */
  change(how, link, url = addressWithout([ROUTE])) {
    if (link.startsWith("?")) url.search += `${url.search && "&"}${link.slice(1)}`;
    else url.hash = link;
    writeEntry(how, how === "replaceState" ? history.state : null, url.href);
  }

  /** @returns {Address["notes"]} a copy of the notes in the current history entry */
  get storedNotes() {
    return structuredClone(history.state ?? {});
  }

  /** @param {Record<string, unknown>} changes */
  note(changes) {
    const notes = Object.assign(this.notes, changes);
    // Browsers limit how often the history may change.
    const isNew = JSON.stringify(notes) !== JSON.stringify(history.state ?? {});
    if (isNew && this.entry === "own") writeEntry("replaceState", notes);
  }

  /** Cancels any pending write. */
  cancelWrite() {
    this.timer?.cancel();
    this.timer = undefined;
    this.generation += 1;
  }
}
