// A progress bar for the engine download. It replaces the element's content while the user is waiting.

import { listeners } from "../../engine/worker/loading.js";
import { BaseElement, css, define, html, nothing } from "../../ui/element.js";

/** @import { Loading } from "../../engine/worker/loading.js" */

/** Waits shorter than this many milliseconds don't show a progress bar. */
const SHORT_MS = 500;

class LoadingLine extends BaseElement {
  static properties = {
    loading: { attribute: false },
    isLong: { attribute: false },
  };

  static styles = [
    css`
      :host {
        display: block;
      }
      div {
        display: grid;
        gap: 8px;
        width: var(--progress-width, fit-content);
        color: var(--dim);
        font-variant-numeric: tabular-nums;
      }
      :host(:empty) div {
        padding: 10px 16px;
        border: 1px solid var(--line);
        border-radius: 10px;
        background: var(--raised);
      } /* shown on top of a run */
      progress {
        width: 100%;
        height: 4px;
        border: 0;
        border-radius: 2px;
        overflow: hidden;
        appearance: none;
        background: var(--line);
        color: var(--ink);
      }
      ::-webkit-progress-bar {
        background: var(--line);
      }
      ::-webkit-progress-value {
        background: var(--ink);
      }
      ::-moz-progress-bar {
        background: var(--ink);
      }
    `,
  ];

  timer = 0;

  constructor() {
    super();
    /** @type {Loading | null} */
    this.loading = null;
    this.isLong = false;
  }

  connectedCallback() {
    super.connectedCallback();
    listeners.add(this.follow);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    listeners.delete(this.follow);
    this.follow(null);
  }

  /** @param {Loading | null} loading */
  follow = (loading) => {
    this.loading = loading;
    if (loading) {
      this.timer ||= window.setTimeout(() => {
        this.isLong = true;
      }, SHORT_MS);
      return;
    }

    clearTimeout(this.timer);
    this.timer = 0;
    this.isLong = false;
  };

  render() {
    const { loading, isLong } = this;
    if (!loading || !isLong) return html`<slot></slot>`;

    const { loaded, total, isBuilding } = loading;
    const label = isBuilding ? "Building the engine" : "Loading the engine";
    const unit = isBuilding ? "steps" : "kB";
    const amount = total ? `${loaded} of ${total} ${unit}` : isBuilding ? "starting" : `${loaded} ${unit}`;

    return html`
      <div>
        <span>${label}<span aria-hidden="true">: ${amount}</span></span>
        <progress aria-label=${label} aria-valuetext=${amount} max=${total || 1}
          value=${total ? loaded : nothing}></progress>
      </div>`;
  }
}

define("playground-loading", LoadingLine);
