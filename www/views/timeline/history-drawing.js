// Draws a client history: a key's value over time, each client's operations below it, and the linearization
// order that explains their results. A history without values has no row for them.

import { css, html, nothing, svg } from "../../ui/element.js";
import { textWidth } from "../draw/labels.js";
import { shortened } from "../draw/shorten.js";
import { BAR, layOut, ROW } from "./history-layout.js";

/** @import { HistoryPicture } from "../../engine/types" */
/** @import { Bar, Stretch } from "./history-layout.js" */

/** The font size of the labels, and the least width that is worth one. In pixels. */
const SIZE = 13;
const MIN_LABEL = 14;

export const historyStyles = css`
  .picture {
    display: flex;
    flex: none;
    border-block: 1px solid var(--line);
    background: var(--ground);
  }
  .names {
    flex: none;
    width: clamp(84px, 12vw, 132px);
    border-right: 1px solid var(--line);
    font-size: var(--s1);
  }
  .names li {
    height: 44px;
    padding: 0 10px 0 0;
    line-height: 44px;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .names .heading {
    color: var(--dim);
  }
  .scrolled {
    flex: 1;
    min-width: 0;
    overflow-x: auto;
  }
  svg {
    display: block;
  }
  text {
    font-size: var(--s1);
    fill: var(--on-now);
    dominant-baseline: central;
    pointer-events: none;
  }
  .row {
    stroke: var(--line);
  }
  .rest {
    stroke: var(--dim);
    stroke-width: 2;
    stroke-dasharray: 2 6;
  }
  rect {
    fill: var(--hue);
  }
  .value rect {
    opacity: 0.28;
  }
  .value text {
    fill: var(--ink);
  }
  .reads rect {
    fill: var(--raised);
    stroke: var(--hue);
    stroke-width: 2;
  }
  .reads text {
    fill: var(--ink);
  }
  .h0 rect {
    fill: var(--raised);
    stroke: var(--edge);
  }
  .h0 text {
    fill: var(--ink);
  }
  .waits {
    opacity: 0.35;
  }
  .witness rect {
    stroke: var(--ink);
    stroke-width: 2.5;
  }
  .open rect {
    stroke-dasharray: 5 4;
  }
  .failed rect {
    fill: none;
    stroke-dasharray: 2 4;
  }
  .failed text {
    fill: var(--dim);
    text-decoration: line-through;
  }
  .misfit rect {
    fill: var(--red);
    stroke: var(--red);
  }
  .misfit text {
    fill: var(--ground);
    font-weight: 600;
  }
  .deadline {
    stroke: var(--red);
    stroke-width: 2;
    stroke-dasharray: 4 3;
  }
  polyline {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.5;
    opacity: 0.55;
    pointer-events: none;
  }
  circle {
    fill: var(--ink);
    stroke: var(--ground);
    stroke-width: 1.5;
    pointer-events: none;
  }
`;

/**
 * @param {HistoryPicture} picture
 * @param {number} room the width available without scrolling
 * @param {number | null} step how many operations have taken effect, or null for all
 */
export function draw(picture, room, step) {
  const { width, clients, stretches, bars, dots } = layOut(picture, room);
  const done = dots.slice(0, step ?? dots.length);
  const now = step === null ? Number.POSITIVE_INFINITY : (done.at(-1)?.x ?? 0);
  const isOver = step === null || step > dots.length;
  const waits = (/** @type {Bar} */ bar) => !isOver && !done.some((dot) => dot.bar === bar);

  const others = [...stretches.map(({ value }) => value), ...bars.map(({ text }) => withoutVerb(text))];
  const names = stretches.length > 0 ? ["value", ...clients] : clients;
  const height = ROW * names.length;
  const top = ROW * (clients.length + 1) - height;
  const headings = names.length - clients.length;
  const nameItems = names.map(
    (name, n) => html`<li class=${n < headings ? "heading" : ""} title=${name}>${name}</li>`,
  );
  const rowLines = clients.map(
    (_, row) => svg`<line class="row" x2=${width} y1=${middle(row)} y2=${middle(row)} />`,
  );

  return html`
    <div class="picture">
      <ol class="names">${nameItems}</ol>
      <div class="scrolled" tabindex="0" role="img"
        aria-label=${picture.why ?? "An order that explains every result"}>
        <svg width=${width} height=${height} viewBox="0 ${top} ${width} ${height}">
          ${rowLines}
          ${bars.map((bar) => (bar.to === null ? drawPendingTail(bar, width) : nothing))}
          ${stretches.map((stretch) => (isOver || stretch.x <= now ? drawStretch(stretch, others) : nothing))}
          <polyline points=${done.map(({ x, bar }) => `${x},${barBottom(bar.row)}`).join(" ")} />
          ${bars.map((bar) => drawBar(bar, waits(bar), others))}
          ${drawDeadline(bars)}
          ${done.map(({ x, bar }) => svg`<circle cx=${x} cy=${barBottom(bar.row)} r="4.5" />`)}
        </svg>
      </div>
    </div>`;
}

/**
 * Describes one step of the order, for example `Ann: write red. Now the value is red.`
 * @param {HistoryPicture} picture
 * @param {number} step
 */
export function describeStep(picture, step) {
  const { bars, dots, clients } = layOut(picture, 0);
  const dot = dots[step - 1];
  const bar = dot?.bar ?? bars.find(({ role }) => role === "misfit");
  if (!bar) return "";

  const operation = `${clients[bar.row]}: ${bar.text}`;
  if (!dot) return `${operation}. But the value is ${bar.value}.`;
  return bar.writes
    ? `${operation}. Now the value is ${bar.value}.`
    : `${operation}. That matches the current value.`;
}

/**
 * Returns the number of steps: one per operation that takes effect, plus the result that fits no order.
 * @param {HistoryPicture} picture
 */
export function countSteps({ bars }) {
  return bars.filter(({ effect, role }) => effect !== null || role === "misfit").length;
}

/** @param {number} row */
function middle(row) {
  return ROW * (row + 1.5);
}

/**
 * Returns the lower edge of a row's bars. The dots go there so that they don't cover the labels.
 * @param {number} row
 */
function barBottom(row) {
  return middle(row) + BAR / 2;
}

/**
 * Draws a value for as long as the key holds it.
 * @param {Stretch} stretch
 * @param {string[]} others all the picture's labels
 */
function drawStretch({ x, width, value, hue }, others) {
  return svg`
    <g class="value h${hue}">
      <rect x=${x} y="8" width=${width} height=${ROW - 16} />
      ${label([value], x, width, ROW / 2, others)}
    </g>`;
}

/**
 * Draws the tail of an operation that never got a response, and so may take effect at any later time.
 * @param {Bar} bar
 * @param {number} end
 */
function drawPendingTail({ x, width, row }, end) {
  return svg`<line class="rest" x1=${x + width} x2=${end} y1=${middle(row)} y2=${middle(row)} />`;
}

/**
 * Draws a line from the end of a write to the row of the later read that missed it.
 * @param {Bar[]} bars
 */
function drawDeadline(bars) {
  const [write, read] = ["missed", "misfit"].map((wanted) => bars.find(({ role }) => role === wanted));
  if (!write || !read) return nothing;

  const x = write.x + write.width;
  const rows = [write.row, read.row];
  return svg`<line class="deadline" x1=${x} x2=${x} y1=${barBottom(Math.min(...rows)) - BAR} y2=${barBottom(Math.max(...rows))} />`;
}

/**
 * Draws an operation.
 * @param {Bar} bar
 * @param {boolean} waits true if it hasn't taken effect yet
 * @param {string[]} others all the picture's labels
 */
function drawBar({ x, width, row, hue, role, text, told, writes }, waits, others) {
  const kind = `${role} ${writes ? "writes" : "reads"} ${waits ? "waits" : ""}`;
  return svg`
    <g class="bar ${kind} h${hue}" data-x=${x}>
      <title>${told}</title>
      <rect x=${x + 1} y=${middle(row) - BAR / 2} width=${Math.max(4, width - 2)} height=${BAR} rx="6" />
      ${label([text, withoutVerb(text)], x, width, middle(row) - 1, others)}
    </g>`;
}

/** @param {string} operation */
const withoutVerb = (operation) => operation.replace(/^\w+ /, "");

/**
 * Draws the first label that fits, or else shortens the last one.
 * @param {string[]} labels
 * @param {number} x
 * @param {number} width
 * @param {number} y
 * @param {string[]} others what the label mustn't be mistaken for
 */
function label(labels, x, width, y, others) {
  const room = width - 12;
  const text = labels.find((one) => textWidth(one, SIZE) <= room) ?? labels[labels.length - 1];
  return room < MIN_LABEL
    ? nothing
    : svg`<text x=${x + 7} y=${y}>${shortened(text, room, SIZE, others)}</text>`;
}
