// Starts each row of the log grid with its server, for a story that has no ring. Where there is room, the server's
// role and term follow, and the messages between servers run in the left margin.

import { termsOf } from "../../engine/terms.js";
import { css, html, nothing } from "../../ui/element.js";
import { openAnswers } from "../player/story/picture-answers.js";
import { classes } from "./table.js";

/** @import { Frame, Info, MessageFrame } from "../../engine/types" */
/** @import { GridRow } from "./model.js" */

/**
 * @typedef {object} ServerHead
 * @property {string} look its classes
 * @property {string} role
 * @property {string} term such as "term 2", or empty if it is hidden
 * @property {boolean} isAnswer true if pressing it answers the story's question
 */

/**
 * The messages of one kind from one server, or the replies to it.
 * @typedef {object} Bundle
 * @property {string} kind
 * @property {string} look its classes
 * @property {{ from: number, to: number, isLost: boolean }[]} routes the rows of each sender and recipient
 */

/** The widths of a server, of its role and term, and of one bundle of messages. In pixels. */
const WIDTH = { small: 34, server: 48, details: 84, bundle: 24 };
const MAX_BUNDLES = 3;
/** The grid's width from which it shows roles and terms, and from which it shows messages. */
const MIN_GRID = { details: 600, messages: 720 };

/**
 * Returns the width before the first entry, and the part of it that is the margin for messages.
 * @param {number} width the grid's width
 */
export function serverSpace(width) {
  const margin = width >= MIN_GRID.messages ? MAX_BUNDLES * WIDTH.bundle + WIDTH.bundle / 2 : 0;
  const hasDetails = width >= MIN_GRID.details;
  return { margin, hasDetails, names: margin + (hasDetails ? WIDTH.server + WIDTH.details : WIDTH.small) };
}

/**
 * @param {Frame} frame
 * @param {Info} info
 * @param {GridRow[]} rows
 * @param {string} seenAs the server or client whose point of view is shown, if any
 * @returns {ServerHead[]}
 */
export function serverHeads(frame, info, rows, seenAs) {
  const { current } = termsOf(frame);
  return frame.nodes.map(({ name, up, kind, term, paused, membership }, n) => {
    const isAnswer = openAnswers(frame).some(({ place }) => place === name);
    if (seenAs && seenAs !== name) return { look: "old", role: "", term: "", isAnswer };

    const { badge, role } = rows[n];
    const look = classes(
      up ? kind : "down",
      current.has(term) && badge !== "stale" ? "current" : "old",
      membership,
      isAnswer && "answer",
      frame.looks.some((one) => one.kind === "place" && one.place === name) && "looked",
    );
    const status = !up ? "down" : paused ? "paused" : kind === "leading" ? role : (membership ?? role);
    return { look, role: status.split(" ").at(-1) ?? "", term: `${info.protocol.term} ${term}`, isAnswer };
  });
}

/**
 * Returns the term that all servers share, for a grid that has no room for each one's. Empty if they differ.
 * @param {Frame} frame
 * @param {Info} info
 */
export function sharedTerm({ nodes: [first, ...others] }, { protocol }) {
  return others.every(({ term }) => term === first.term)
    ? `Every server is in ${protocol.term} ${first.term}`
    : "";
}

/**
 * Groups the messages in flight between servers. If there are too many groups, heartbeats are left out first.
 * @param {Frame} frame
 * @returns {Bundle[]}
 */
export function bundlesOf(frame) {
  const { current } = termsOf(frame);
  const rowOf = (/** @type {string} */ name) => frame.nodes.findIndex((node) => node.name === name);
  /**
   * @param {MessageFrame} a
   * @param {MessageFrame} b
   */
  const routineLast = (a, b) => Number(a.routine) - Number(b.routine);

  /** @type {Map<string, Bundle>} */
  const bundles = new Map();
  for (const { kind, reply, routine, term, from, to, lost } of frame.messages.toSorted(routineLast)) {
    const route = { from: rowOf(from), to: rowOf(to), isLost: lost };
    if (route.from < 0 || route.to < 0) continue;

    const key = `${kind} ${reply ? to : from}`;
    const look = classes(current.has(term) ? "current" : "old", reply && "reply", routine && "routine");
    const bundle = bundles.get(key) ?? { kind, look, routes: [] };
    if (!bundle.routes.some((one) => one.from === route.from && one.to === route.to))
      bundle.routes.push(route);
    bundles.set(key, bundle);
  }
  return [...bundles.values()].slice(0, MAX_BUNDLES);
}

/**
 * @param {GridRow} row
 * @param {ServerHead} head
 * @param {boolean} hasDetails
 * @param {(name: string, event: Event) => void} press
 */
export function renderServer({ name, description }, { look, role, term, isAnswer }, hasDetails, press) {
  const about = [`${name} ${description}`, term].filter(Boolean).join(", ");
  const label = `${about}. ${isAnswer ? "An answer" : "Actions"}`;
  const onClick = (/** @type {Event} */ event) => press(name, event);
  const details = html`<span class="details" aria-hidden="true"><span>${role}</span><b>${term}</b></span>`;

  return html`
    <span class="server ${look}">
      <button aria-label=${label} aria-haspopup=${isAnswer ? nothing : "menu"}
        @click=${onClick}>${name}</button>
      ${hasDetails ? details : nothing}
    </span>`;
}

/** @param {Bundle[]} bundles */
export function renderBundles(bundles) {
  return html`<div class="messages" aria-hidden="true">${bundles.map(renderBundle)}</div>`;
}

/**
 * @param {Bundle} bundle
 * @param {number} lane 0 for the lane next to the servers
 */
function renderBundle({ kind, look, routes }, lane) {
  /** @param {number[]} rows */
  const spanning = (rows) => `--top:${Math.min(...rows)};--bottom:${Math.max(...rows)}`;
  const arrows = routes.map(({ from, to, isLost }) => {
    const classNames = classes(to > from ? "downwards" : "upwards", isLost && "lost");
    return html`<i class=${classNames} .style=${spanning([from, to])}></i>`;
  });

  return html`
    <div class="bundle ${look}" .style=${`--reach:${(lane + 1) * WIDTH.bundle}px`}>
      ${arrows}
      <b .style=${spanning(routes.flatMap(({ from, to }) => [from, to]))}>${kind}</b>
    </div>`;
}

export const serverStyles = css`
  :is(.server, .bundle).current {
    --hue: var(--now);
  }
  :is(.server, .bundle).old {
    --hue: var(--past);
  }
  .with-servers thead td {
    padding-right: 6px;
    text-align: right;
  }
  .server {
    --size: min(var(--row) - 5px, 30px);
    display: flex;
    align-items: center;
    gap: 8px;
    margin-left: var(--margin);
  }
  .server:has(.details) {
    --size: min(var(--row) - 5px, 42px);
  }
  .server button {
    flex: none;
    width: max(var(--size), 28px);
    height: var(--size);
    min-height: 0;
    border: 2px solid var(--hue);
    border-radius: var(--size);
    background: var(--raised);
    color: var(--ink);
    font-weight: 700;
  }
  .server.leading button {
    background: var(--hue);
    color: var(--on-now);
  }
  .server.seeking button {
    border-style: dashed;
  }
  .server:is(.syncing, .learner, .outside):not(.leading) button {
    border-style: dotted;
  }
  .server.down button {
    border: 2px dotted var(--edge);
    background: none;
    color: var(--dim);
  }
  .server:is(.looked, .answer) {
    outline: none;
  }
  .server.looked button {
    outline: 2px dotted var(--ink);
    outline-offset: 1px;
  }
  .server.answer button {
    outline: 2px dashed var(--ink);
    outline-offset: 1px;
  }
  .server button:focus-visible {
    outline: 2.5px solid var(--ink);
    outline-offset: 1px;
  }
  .details {
    display: grid;
    color: var(--dim);
    line-height: 1.15;
  }
  .details b {
    color: var(--hue);
  }
  .server.down .details span {
    color: var(--red);
  }
  .server.down .details b {
    color: var(--dim);
  }
  .with-servers .legend {
    margin-left: var(--indent);
  }
  .legend .note {
    margin-left: auto;
  }

  .messages {
    position: absolute;
    top: calc(var(--head) + 4px);
    left: var(--margin);
  }
  .bundle > * {
    position: absolute;
    top: calc((var(--top) + 0.5) * var(--row) - 1px);
    height: calc((var(--bottom) - var(--top)) * var(--row) + 2px);
  }
  .bundle i {
    right: 4px;
    width: calc(var(--reach) - 4px);
    border: 2px solid var(--hue);
    border-right: 0;
    border-radius: 12px 0 0 12px;
  }
  .bundle.reply i {
    border-style: dashed;
    border-right: 0;
  }
  .bundle.routine i {
    opacity: 0.6;
  }
  .bundle i::after {
    content: "";
    position: absolute;
    right: -4px;
    width: 11px;
    height: 10px;
    background: var(--hue);
    clip-path: polygon(0 0, 100% 50%, 0 100%, 25% 50%);
    forced-color-adjust: none;
  }
  .bundle .upwards::after {
    top: -6px;
  }
  .bundle .downwards::after {
    bottom: -6px;
  }
  .bundle .lost::after {
    background: var(--red);
    clip-path: polygon(
      15% 0,
      50% 35%,
      85% 0,
      100% 15%,
      65% 50%,
      100% 85%,
      85% 100%,
      50% 65%,
      15% 100%,
      0 85%,
      35% 50%,
      0 15%
    );
  }
  .bundle b {
    right: calc(var(--reach) + 2px);
    display: flex;
    justify-content: center;
    font-weight: 650;
    white-space: nowrap;
    writing-mode: vertical-rl;
    rotate: 180deg;
  }
  @media (forced-colors: active) {
    .server.leading button {
      border-width: 4px;
    }
  }
`;
