// <playground-cards> shows the rule cards, each with a thumbnail of its story. Pressing one emits `pick` with its index.

import { BaseElement, css, define, html, media, nothing } from "../../../ui/element.js";
import { CRAMPED, LOW, PORTRAIT } from "../../../ui/media-queries.js";
import { base, controls } from "../../../ui/styles.js";
import { stageShapes } from "../../../views/pictures/stage.js";
import { explainViolation } from "../../../views/player/violation.js";
import { STORY } from "../../../views/stage/presets.js";
import { draw } from "../../../views/stage/svg.js";

/** @import { PictureInput } from "../../../views/pictures/image.js" */

/** @typedef {{ title: string, text: string, isSeen: boolean, isNext: boolean, moment?: PictureInput }} Card */

/** The size at which a thumbnail is laid out, in pixels. It's scaled to fit its card. */
const THUMBNAIL = { width: 300, height: 220 };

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
    grid-template-rows: repeat(2, minmax(0, 1fr));
    height: 100%;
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
  svg {
    width: 100%;
    height: 100%;
    min-height: 0;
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
  p {
    min-height: 2.8em;
    color: var(--dim);
    font-size: var(--s1);
  }
`;

/** On a phone, the cards form one row that scrolls sideways. */
const smallStyles = css`
  :host {
    padding: 2px 0 4px;
  }
  ol {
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

/** A zoomed page mustn't scroll in two directions, so the cards form a list, with each picture beside its text. */
const crampedStyles = css`
  ol {
    grid: auto-flow max-content / minmax(0, 1fr);
    gap: 8px;
    overflow: hidden auto;
    scroll-snap-type: none;
    scrollbar-width: thin;
  }
  li {
    grid-row: auto;
    grid-template: auto / 96px minmax(0, 1fr);
    align-items: center;
    gap: 10px;
    padding: 8px 10px;
  }
  button {
    font-size: var(--s2);
  }
`;

export class Cards extends BaseElement {
  static properties = { cards: { attribute: false } };

  static styles = [
    base,
    controls,
    cardStyles,
    media(`${PORTRAIT}, ${LOW}`, smallStyles),
    media(CRAMPED, crampedStyles),
  ];

  /**
   * The moment that each thumbnail shows so far.
   * @type {(PictureInput | undefined)[]}
   */
  drawn = [];

  constructor() {
    super();
    /** @type {Card[]} */
    this.cards = [];
  }

  render() {
    return html`<ol>${this.cards.map((card, n) => this.renderCard(card, n))}</ol>`;
  }

  /**
   * @param {Card} card
   * @param {number} n
   */
  renderCard({ title, text, isSeen, isNext }, n) {
    return html`
      <li class=${isNext ? "next" : isSeen ? "seen" : ""}>
        <svg viewBox="0 0 ${THUMBNAIL.width} ${THUMBNAIL.height}" aria-hidden="true"></svg>
        <div>
          <button aria-current=${isNext ? "step" : nothing} @click=${() => this.emit("pick", n)}>
            ${isSeen ? "✓ " : nothing}${title}
          </button>
          <p>${text}</p>
        </div>
      </li>`;
  }

  firstUpdated() {
    // A phone only shows one card at a time.
    this.renderRoot.querySelector(".next")?.scrollIntoView({ block: "nearest", inline: "start" });
  }

  updated() {
    const pictures = this.renderRoot.querySelectorAll("svg");
    for (const [n, { moment }] of this.cards.entries()) {
      if (moment && moment !== this.drawn[n]) draw(pictures[n], thumbnailOf(moment));
      this.drawn[n] = moment;
    }
  }
}

/**
 * Draws the servers and the messages that a step looks at. A thumbnail has no room for clients, timers or groups.
 * @param {PictureInput} moment
 */
function thumbnailOf(moment) {
  const frame = explainViolation(moment)?.picture ?? moment.frame;
  const looks = frame.looks.filter(({ kind }) => kind === "message");
  /** @param {import("../../../engine/types").MessageFrame} message */
  const isShown = ({ id, family }) =>
    family !== "client" && looks.some((look) => "id" in look && look.id === id);
  const servers = {
    ...frame,
    looks,
    nodes: frame.nodes.map((node) => ({ ...node, timers: [] })),
    messages: frame.messages.filter(isShown),
    pastMessages: frame.pastMessages?.filter(isShown),
    clients: [],
    majority: null,
    // The marks on the servers stay, but a card keeps its own background.
    harm: undefined,
    isHarmed: false,
  };

  const { shapes } = stageShapes(
    { ...moment, frame: servers, preset: STORY },
    THUMBNAIL.width,
    THUMBNAIL.height,
    false,
  );
  return shapes.filter(({ key }) => key !== "floor");
}

define("playground-cards", Cards);
