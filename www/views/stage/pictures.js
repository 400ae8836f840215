// Shows a set of small pictures instead of the stage: cards to choose from, or the steps of a run. Each
// picture is drawn by its own stage element and acts as one button.

import "./stage.js";
import { BaseElement, css, define, html, media, nothing } from "../../ui/element.js";
import { PORTRAIT } from "../../ui/media-queries.js";
import { base, controls } from "../../ui/styles.js";
import { explainViolation } from "../player/violation.js";
import { cargoOf } from "./message-text.js";

/** @import { Frame, Info } from "../../engine/types" */
/** @import { Stage } from "./stage.js" */

/**
 * @typedef {object} Picture
 * @property {string} title
 * @property {string} text
 * @property {"" | "next" | "seen" | "failure"} look
 * @property {{ frame: Frame, info: Info } | null} shows null until the engine has played it
 */
/**
 * A set of pictures. `steps` form a sequence, while `choices` are alternatives.
 * @typedef {{ lay: "choices" | "steps", all: Picture[] }} Pictures
 */

/** The families of messages that ask for votes or give them. */
const VOTING = new Set(["solicit", "support"]);

const cardStyles = css`
  :host {
    min-width: 0;
    min-height: 0;
    padding: 2px 34px 34px 8px;
    line-height: 1.4;
  }
  ol {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 14px;
    height: 100%;
  }
  .choices {
    grid-template-rows: repeat(2, minmax(0, 1fr));
  }
  .steps {
    align-content: center;
    grid-template-rows: minmax(0, 360px) auto;
    row-gap: 0;
  }
  .steps li {
    grid-row: span 2;
    grid-template-rows: subgrid;
  }
  li {
    position: relative;
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto;
    min-height: 0;
    padding: 8px 18px 14px;
    border: 1.5px solid var(--line);
    border-radius: 16px;
    background: var(--raised);
    --ground: var(--raised);
  }
  li:hover {
    border-color: var(--edge);
  }
  .next {
    border-color: var(--ink);
    outline: 1.5px solid var(--ink);
  }
  .seen {
    border-color: transparent;
    background: none;
    --ground: inherit;
  }
  .failure {
    border-color: var(--red);
    background: var(--red-ground);
    --ground: var(--red-ground);
  }
  playground-stage {
    min-height: 0;
    margin: 0 -10px;
  }
  button {
    min-height: 0;
    padding: 0;
    border: 0;
    background: none;
    font-size: var(--s3);
    font-weight: 650;
    letter-spacing: -0.01em;
    line-height: 1.3;
    text-align: left;
  }
  button:hover:not(:disabled) {
    background: none;
  }
  button::after {
    content: "";
    position: absolute;
    inset: 0;
    border-radius: inherit;
  }
  .steps button {
    font-size: var(--s2);
  }
  p {
    min-height: 2.8em;
    color: var(--dim);
    font-size: var(--s1);
  }
`;

/** On a phone, the cards form one row that scrolls sideways. */
const portraitStyles = css`
  :host {
    padding: 2px 0 4px;
  }
  ol:is(.choices, .steps) {
    grid-template: minmax(0, 1fr) auto / none;
    grid-auto-flow: column;
    grid-auto-columns: 78%;
    gap: 0 10px;
    padding: 2px 16px;
    overflow-x: auto;
    scroll-snap-type: x mandatory;
    scroll-padding: 16px;
    scrollbar-width: none;
  }
  li {
    grid-row: span 2;
    scroll-snap-align: start;
  }
`;

export class PicturesView extends BaseElement {
  static properties = {
    view: { attribute: false },
  };

  static styles = [base, controls, cardStyles, media(PORTRAIT, portraitStyles)];

  constructor() {
    super();
    /** @type {Pictures | null} */
    this.view = null;
  }

  render() {
    const { lay, all } = this.view ?? { lay: "steps", all: [] };
    return html`<ol class=${lay}>${all.map((picture, n) => this.renderCard(picture, n))}</ol>`;
  }

  /**
   * @param {Picture} picture
   * @param {number} n
   */
  renderCard({ title, text, look }, n) {
    return html`
      <li class=${look}>
        <playground-stage inert></playground-stage>
        <div>
          <button aria-current=${look === "next" ? "step" : nothing} @click=${() => this.emit("pick", n)}>
            ${look === "seen" ? "✓ " : nothing}${title}
          </button>
          <p>${text}</p>
        </div>
      </li>`;
  }

  updated() {
    // A phone only shows one card at a time.
    this.renderRoot.querySelector(".next")?.scrollIntoView({ block: "nearest", inline: "start" });

    const stages = /** @type {NodeListOf<Stage>} */ (this.renderRoot.querySelectorAll("playground-stage"));
    for (const [n, { shows }] of (this.view?.all ?? []).entries())
      if (shows) stages[n].show({ ...shows, frame: serversOf(shows.frame), at: shows.frame.at, still: true });
  }
}

/**
 * Reduces a frame to the servers, their faults, and the messages that carry votes or data.
 * @param {Frame} frame
 * @returns {Frame}
 */
export function serversOf(frame) {
  const picture = explainViolation({ frame })?.picture ?? frame;
  const messages = picture.messages.filter(
    (message) => message.family !== "client" && (cargoOf(message).length > 0 || VOTING.has(message.family)),
  );
  const nodes = picture.nodes.map((node) => ({ ...node, timers: [] }));

  return {
    ...picture,
    nodes,
    messages,
    isHarmed: false,
    clients: [],
    majority: null,
    pause: null,
    looks: [],
  };
}

define("playground-pictures", PicturesView);
