// <playground-steps> shows a story's steps as one slider, with a segment for each, or a dot if it has the `dots`
// attribute. Choosing a step emits `step` with its line.

import { BaseElement, css, define, html } from "../../../ui/element.js";
import { base } from "../../../ui/styles.js";

const styles = css`
  [role="slider"] {
    display: flex;
    height: 100%;
    min-height: 24px;
    border-radius: 4px;
    cursor: pointer;
  }
  span {
    flex: 1;
    display: grid;
    align-content: center;
    min-width: 0;
    padding: 0 1.5px;
  }
  span::before {
    content: "";
    border: 2.5px solid var(--line);
    border-radius: 5px;
  }
  .past::before {
    border-color: var(--past);
  }
  @media (hover: hover) {
    span:hover::before {
      border-color: var(--edge);
    }
  }
  span.now::before {
    border: 4.5px solid var(--ink);
  }

  :host([dots]) span {
    flex: 0 1 auto;
    grid-template-columns: minmax(0, 1fr);
    place-items: center;
    width: 20px;
    padding: 0;
  }
  :host([dots]) span::before {
    box-sizing: border-box;
    width: clamp(2px, 100% - 2px, 7px);
    height: 7px;
    border: 1px solid var(--edge);
    border-radius: 6px;
    forced-color-adjust: none;
  }
  :host([dots]) :is(.past, span:hover)::before {
    background: var(--edge);
  }
  :host([dots]) span.now {
    min-width: 13px;
  }
  :host([dots]) span.now::before {
    width: 11px;
    height: 11px;
    border: 2px solid var(--ink);
    background: var(--ink);
  }
  /* The user has left the story at this step. */
  :host([dots][away]) span.now::before {
    background: none;
  }
`;

export class StepTrack extends BaseElement {
  static properties = { steps: { attribute: false }, now: { attribute: false }, parts: { attribute: false } };
  static styles = [base, styles];

  constructor() {
    super();
    /** @type {{ line: number }[]} */
    this.steps = [];
    /** The index of the current step, or −1 before the first. */
    this.now = -1;
    /**
     * The CSS part names of some segments, by index.
     * @type {Record<number, string>}
     */
    this.parts = {};
  }

  render() {
    const { steps, now } = this;
    const segments = steps.map((_, n) => {
      const className = n === now ? "now" : n < now ? "past" : "";
      return html`<span class=${className} part=${this.parts[n] ?? ""} title="Step ${n + 1}"
        @click=${() => this.choose(n)}></span>`;
    });

    return html`
      <div role="slider" tabindex="0" aria-label="Steps" aria-valuemin="1" aria-valuemax=${steps.length}
        aria-valuenow=${Math.min(Math.max(1, now + 1), steps.length)} @keydown=${this.onKey}>${segments}</div>`;
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const { now, steps } = this;
    /** @type {Record<string, number | undefined>} */
    const targets = {
      ArrowLeft: now - 1,
      ArrowDown: now - 1,
      ArrowRight: now + 1,
      ArrowUp: now + 1,
      Home: 0,
      End: steps.length - 1,
    };
    const target = targets[event.key];
    if (target === undefined) return;

    // The same keys are the player's shortcuts.
    event.preventDefault();
    event.stopPropagation();
    this.choose(target);
  }

  /** @param {number} step */
  choose(step) {
    if (this.steps[step]) this.emit("step", this.steps[step].line);
  }
}

define("playground-steps", StepTrack);
