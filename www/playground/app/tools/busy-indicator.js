// Shows a progress bar as soon as an action turns out to be slow. On a slow connection, loading the code for
// it can take seconds.

import { css } from "../../../ui/element.js";

/** How long a task must take before the bar appears, in milliseconds. */
const DELAY_MS = 150;

export const workingStyles = css`
  :host([works])::before {
    content: "";
    position: fixed;
    inset: 0 0 auto;
    z-index: 9;
    height: 3px;
    background: linear-gradient(90deg, transparent, var(--ink), transparent) 0 / 40% 100% repeat-x;
  }
  @media (prefers-reduced-motion: no-preference) {
    :host([works])::before {
      animation: work 1.2s linear infinite;
    }
  }
  @keyframes work {
    from {
      background-position-x: -67vw;
    }
  }
`;

export class BusyIndicator {
  /** @param {Element} host */
  constructor(host) {
    this.host = host;
    /** The number of running tasks that are slow enough to show the bar. */
    this.slowTasks = 0;
  }

  /**
   * @template T
   * @param {Promise<T>} task
   * @returns {Promise<T>}
   */
  async during(task) {
    let isSlow = false;
    const timer = setTimeout(() => {
      isSlow = true;
      this.add(1);
    }, DELAY_MS);

    try {
      return await task;
    } finally {
      clearTimeout(timer);
      if (isSlow) this.add(-1);
    }
  }

  /** @param {number} count */
  add(count) {
    this.slowTasks += count;
    this.host.toggleAttribute("works", this.slowTasks > 0);
  }
}
