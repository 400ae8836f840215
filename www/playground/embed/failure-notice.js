// Tells the user, in a figure's own box, that part of it didn't load, and offers to try again. It belongs to the
// element rather than the figure, because the figure's scripts may be what is missing.

import { whyNotLoaded } from "../../ui/load-failure.js";
import { track } from "../../ui/pending.js";
import { onSite } from "../../ui/site-root.js";

/** Matches the address of the built file that contains the element, and captures its hashed name. */
const BUILT_FILE = /^http.*\/(assets\/element-[^/]+\.js)$/;
/** How long the message may wait to learn whether the site has changed, in milliseconds. */
const PROBE_TIMEOUT_MS = 3_000;

export const FAILURE_STYLES = `
  .failure {
    display: flex;
    flex-wrap: wrap;
    gap: 8px 16px;
    align-items: center;
    margin: auto max(12px, 50% - 297px);
    padding: 10px 16px;
    border: 1px solid GrayText;
    border-radius: 12px;
    background: Canvas;
    color: CanvasText;
    font-family: system-ui, sans-serif;
    line-height: 1.4;
  }
  :host > .failure {
    position: absolute;
    inset: 50% 0 auto;
    translate: 0 -50%;
    z-index: 3;
  }
  .failure p {
    flex: 1 1 240px;
    margin: 0;
    overflow-wrap: anywhere;
  }
  .failure button {
    min-height: 36px;
    padding: 0 14px;
    border: 1px solid GrayText;
    border-radius: 8px;
    background: none;
    color: inherit;
    font: inherit;
    cursor: pointer;
  }`;

export class FailureNotice {
  /** True in embed.html, which can reload itself without disturbing the page that frames it. */
  ownsPage = false;

  /** @type {HTMLElement | null} */
  #box = null;
  /** @type {(() => unknown) | null} */
  #retry = null;

  /**
   * @param {ShadowRoot} root
   * @param {HTMLElement} placeholder gets the notice for as long as it's in the element
   * @param {() => boolean} isMuted true if a failure shouldn't interrupt a screen reader
   */
  constructor(root, placeholder, isMuted) {
    this.root = root;
    this.placeholder = placeholder;
    this.isMuted = isMuted;
  }

  get isShown() {
    return this.#box !== null;
  }

  /**
   * Shows a failure, dispatches it to the host page, and returns its message.
   * @param {string} what what couldn't be done
   * @param {unknown} error
   * @param {(() => unknown) | null} retry null if the user can simply repeat their press
   */
  async show(what, error, retry) {
    const isOutdated = await track(hasSiteChanged());
    const why = isOutdated ? "its site has been updated" : whyNotLoaded(error);
    const message = `${what}: ${why.replace(/\.$/, "")}.`;

    // The old scripts can't use the new files, so only a reload helps.
    const mustReload = isOutdated && !this.ownsPage;
    if (isOutdated) this.#retry = mustReload ? null : () => location.reload();
    else this.#retry = retry;

    this.#render(`${message} ${mustReload ? "Reload the page." : reloadAdvice()}`);
    this.root.host.dispatchEvent(new CustomEvent("failure", { detail: { message } }));
    return message;
  }

  /** @param {string} text */
  #render(text) {
    const role = this.isMuted() ? "note" : "alert";
    const words = Object.assign(document.createElement("p"), { textContent: text, role });
    const button = document.createElement("button");
    button.textContent = this.#retry ? "Try again" : "Close";
    button.onclick = () => this.#onPress();

    this.hide();
    this.#box = Object.assign(document.createElement("div"), { className: "failure" });
    this.#box.append(words, button);
    (this.placeholder.parentNode ? this.placeholder : this.root).append(this.#box);
  }

  hide() {
    this.#box?.remove();
    this.#box = null;
  }

  /** Repeats what failed, if that is possible. */
  async retry() {
    if (!this.#box || !this.#retry) return;

    this.hide();
    try {
      await this.#retry();
    } catch {
      // The failure has been shown.
    }
  }

  /** The pressed button disappears, so the focus goes to whatever replaces it, unless the user has moved on. */
  async #onPress() {
    if (this.#retry) await this.retry();
    else this.hide();

    if (document.activeElement !== document.body) return;
    const next = this.#box?.querySelector("button") ?? this.root.querySelector("playground-figure");
    /** @type {HTMLElement | null} */ (next)?.focus({ preventScroll: true });
  }
}

/** Most browsers never request a failed script again, so a retry may not work. But a reload without a network loses the page. */
function reloadAdvice() {
  return `If this keeps happening${navigator.onLine ? "" : " once you're online"}, reload the page.`;
}

/**
 * True if the site has replaced the build that these scripts belong to. Asking also replaces the browser's cached
 * copy of embed.js, which reloading the page wouldn't.
 */
async function hasSiteChanged() {
  const [, ownFile] = BUILT_FILE.exec(import.meta.url) ?? [];
  if (!ownFile) return false;

  try {
    const signal = AbortSignal.timeout(PROBE_TIMEOUT_MS);
    const entry = await (await fetch(onSite("embed.js"), { cache: "reload", signal })).text();
    return entry.startsWith("import") && !entry.includes(ownFile);
  } catch {
    return false;
  }
}
