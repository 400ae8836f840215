// <playground-diagram> is the sequence diagram of a player's run. It scrolls below fixed names, and only draws the rows
// near its window. A list lies over the drawing, for the pointer, the keyboard and screen readers.

import { repeat } from "lit/directives/repeat.js";
import { ignoreSuperseded } from "../../engine/errors.js";
import { BaseElement, css, define, html, nothing, unsafeCSS } from "../../ui/element.js";
import { radioItem, submenu } from "../../ui/menu-item.js";
import { nameOf } from "../../ui/names.js";
import { delay, track } from "../../ui/pending.js";
import { ENTRY_SVG_CSS } from "../draw/entry.js";
import { draw } from "../stage/svg.js";
import { rowText, stalledIn } from "./labels.js";
import { layoutOf } from "./layout.js";
import { emphasisOf, HEADER, nameShapes, rowShapes } from "./shapes.js";
import { DiagramSource, storyEndOf } from "./source.js";

/** @import { Survey } from "../log-grid/survey.js" */
/** @import { Player } from "../player/player.js" */
/** @import { Layout, Row } from "./types" */

/** The least time between two updates during playback, in milliseconds. */
const REFRESH_MS = 200;
/** How much is drawn beyond the window while the user scrolls, and the room around a row that is scrolled to. In pixels. */
const OVERSCAN = 200;
const MARGIN = 30;
/** A longer list than this only has the rows in the window. The arrow keys lead to the others. */
const MAX_LISTED = 80;

const styles = css`
  :host {
    position: relative;
    display: block;
    min-height: 0;
    contain: strict;
    direction: ltr;
  }
  svg,
  .window,
  .row {
    position: absolute;
  }
  .names {
    width: 100%;
    height: ${HEADER - 1}px;
    border-bottom: 1px solid var(--line);
  }
  .window {
    inset: ${HEADER}px 0 0;
    overflow: hidden auto;
    overflow-anchor: none;
    scrollbar-gutter: stable;
    scrollbar-width: thin;
  }
  :focus-visible {
    outline: 2px solid var(--ink);
    outline-offset: -2px;
  }
  .row {
    border-radius: 6px;
    overflow: hidden;
    text-indent: 100%;
    white-space: nowrap;
    -webkit-user-select: none;
    user-select: none;
  }
  .name,
  [role="option"] {
    cursor: pointer;
  }
  @media (hover: hover) {
    [role="option"]:hover {
      background: color-mix(in srgb, var(--ink) 6%, transparent);
    }
  }
  [role="option"]#marked {
    background: color-mix(in srgb, var(--now) 13%, transparent);
    outline: 1px solid transparent;
  }
  ${unsafeCSS(ENTRY_SVG_CSS)}
`;

/**
 * Returns the position that a row leads to: where its last message arrived or, failing that, ended or started.
 * @param {Row} row
 */
function momentOf({ arrows, position }) {
  const ended = arrows.filter(({ end }) => Number.isFinite(end));
  const arrived = ended.filter(({ isLost }) => !isLost);
  return Math.max(position, ...(arrived.length > 0 ? arrived : ended).map(({ end }) => end));
}

export class Diagram extends BaseElement {
  static properties = {
    player: { attribute: false },
    renderKey: { attribute: false },
    subject: { attribute: false },
    firstSubject: { attribute: false },
    survey: { attribute: false },
    passive: { type: Boolean },
  };

  static styles = styles;

  measured = /** @type {Element} */ (this);
  source = new DiagramSource();
  isLoading = false;
  /** @type {unknown[]} the moment that was last drawn */
  moment = [];
  /** True if something other than the moment has changed since. */
  isDirty = true;
  /** @type {Layout | null} */
  layout = null;
  /** @type {unknown[]} what the layout was made from */
  inputs = [];
  /** @type {Row[]} the rows that the user can go to */
  rows = [];
  /** @type {Row | undefined} the row of the current event */
  marked = undefined;
  /** The key of the row that the user last went to. Several rows may share its moment. */
  chosen = "";
  /** The visible part of the rows, in pixels. */
  window = { top: 0, width: 0, height: 0 };
  /** The offset that the browser has, which `window.top` may be ahead of. */
  scrolledTo = 0;
  /** False once the user has scrolled back. */
  isFollowing = true;
  /** The position that was last drawn at rest, or 0 during playback. */
  restedAt = 0;

  constructor() {
    super();
    /** @type {Player | null} */
    this.player = null;
    this.renderKey = 0;
    /** @type {number | undefined} the position of an event to mark, even if it's a heartbeat */
    this.subject = undefined;
    /**
     * The position of the first event, if the subject is the last of a broadcast.
     * @type {number | undefined}
     */
    this.firstSubject = undefined;
    /** @type {Survey | null} the story whose later rows are drawn faintly from the beginning */
    this.survey = null;
    /** True if the user can only look and scroll. */
    this.passive = false;
  }

  /** @param {string} name */
  find(name) {
    return /** @type {HTMLElement} */ (this.renderRoot.querySelector(`.${name}`));
  }

  measure() {
    const { clientWidth: width, clientHeight: height } = this.find("window");
    Object.assign(this.window, { width, height });
    this.redraw();
  }

  shouldUpdate() {
    const { player, source } = this;
    source.storyEnd = player ? storyEndOf(player, this.survey) : 0;
    const isStale = player !== null && source.isStale(player);
    if (isStale && !this.isLoading) this.load(player);

    // The old picture stays until the new events arrive, unless the user is scrolling or resizing it.
    const moment = [
      player?.frame,
      player?.isTicking,
      player?.run.seenAs,
      this.subject,
      this.firstSubject,
      this.passive,
    ];
    const isNew = !isStale && moment.some((part, n) => part !== this.moment[n]);
    if (!isNew && !this.isDirty) return false;

    this.moment = moment;
    this.isDirty = false;
    return true;
  }

  redraw() {
    this.isDirty = true;
    this.requestUpdate();
  }

  /** @param {Player} player */
  async load(player) {
    this.isLoading = true;
    try {
      do {
        await track(this.source.fetch(player, !this.isFollowing));
        this.redraw();
        if (player.isTicking) await new Promise((resolve) => delay(() => resolve(null), REFRESH_MS));
      } while (this.isConnected && this.source.isStale(player));
    } catch {
      // The player uses the same engine and reports its failures. The next moment tries again.
    }
    this.isLoading = false;
  }

  willUpdate() {
    const { player, source, subject, window } = this;
    const { frame, info } = player ?? {};
    if (!player || !frame || !info || !source.history || !source.isFrom(frame, info) || window.width === 0)
      return;

    const inputs = [source.history, window.width, subject, info.labels];
    if (inputs.some((input, n) => input !== this.inputs[n]))
      this.setLayout(layoutOf(source.history, info, window.width, subject));
    this.inputs = inputs;

    const isMarking = subject !== undefined || this.chosen !== "" || player.isFixed;
    const position = subject ?? frame.position;
    this.marked = isMarking && !player.isTicking ? this.rowAt(position) : undefined;
    if (this.marked?.key !== this.chosen && position !== this.restedAt) this.chosen = "";

    // A step or a jump shows its result, even if the user had scrolled away.
    const hasJumped =
      !player.isTicking && position !== this.restedAt && (this.restedAt > 0 || player.isAtStoryStep);
    this.restedAt = player.isTicking ? 0 : position;
    this.isFollowing ||= hasJumped;
    if (this.isFollowing) this.follow(position);
  }

  /**
   * Replaces the layout, and keeps the first visible row where it is.
   * @param {Layout} layout
   */
  setLayout(layout) {
    const { window } = this;
    const anchor = this.rows.find(({ top }) => top >= window.top);
    const moved = layout.rows.find(({ key }) => key === anchor?.key);
    if (anchor && moved) window.top += moved.y - anchor.y;
    window.top = Math.max(0, Math.min(window.top, layout.height - window.height));

    this.layout = layout;
    this.rows = layout.rows.filter(({ arrows, note }) => note || arrows.length > 0);
  }

  /** @param {number} position */
  rowAt(position) {
    const { rows, chosen } = this;
    return (
      rows.find((row) => row.key === chosen && momentOf(row) === position) ??
      rows.find(({ arrows }) => arrows.some(({ end }) => end === position)) ??
      rows.findLast((row) => row.position === position)
    );
  }

  /**
   * Scrolls as little as it takes to show the newest row, and above all the marked one.
   * @param {number} position
   */
  follow(position) {
    const { window, layout, marked, chosen } = this;
    const newest = chosen ? undefined : layout?.rows.findLast((row) => row.position <= position);
    for (const row of [newest, marked])
      if (row)
        window.top = Math.max(Math.min(window.top, row.top - MARGIN), row.bottom + MARGIN - window.height);
    window.top = Math.max(
      0,
      Math.min(newest || marked ? window.top : 0, (layout?.height ?? 0) - window.height),
    );
  }

  render() {
    const { layout, marked, window, passive } = this;
    /** @param {Row} row */
    const isInWindow = ({ top, bottom }) => bottom > window.top && top < window.top + window.height;
    const isWhole = passive || this.rows.length <= MAX_LISTED;
    const rows = this.rows.filter((row) => isWhole || row === marked || isInWindow(row));

    return html`
      <svg class="names" translate="no" @click=${this.onName} @keydown=${this.onName}></svg>
      <div class="window" role=${passive ? "list" : "listbox"} tabindex="0" aria-label="Sequence diagram" translate="no"
        aria-activedescendant=${marked && !passive ? "marked" : nothing} @scroll=${this.onScroll} @keydown=${this.onKey}>
        <svg class="rows" aria-hidden="true" width="100%" height=${Math.max(layout?.height ?? 0, window.height - 1)}></svg>
        ${repeat(
          rows,
          ({ key }) => key,
          (row) => this.renderRow(row),
        )}
      </div>`;
  }

  /** @param {Row} row */
  renderRow(row) {
    const { top, bottom, left, right } = row;
    const { info, frame } = this.player ?? {};
    const isMarked = row === this.marked;

    // The marked row isn't `aria-selected`, because Orca jumps to any list whose selection changes.
    return html`<div class="row" role=${this.passive ? "listitem" : "option"} id=${isMarked ? "marked" : nothing}
      .style=${`top:${top}px;left:${left}px;width:${right - left}px;height:${bottom - top + 2}px`}
      @click=${() => this.goTo(row)}>${info && frame && rowText(row, info, stalledIn(frame))}</div>`;
  }

  updated() {
    const { layout, player, source, window, marked, restedAt } = this;
    const { frame, info, seenAs, isFixed } = player?.run ?? {};
    if (!layout || !frame || !info || !source.history) return;

    const spare = this.isFollowing ? MARGIN : OVERSCAN;
    const bounds = { top: window.top - spare, bottom: window.top + window.height + spare };
    const event = marked && { position: restedAt, since: (this.firstSubject ?? restedAt) - 1 };
    const view = { ...emphasisOf(source.history, frame, info), ...event, ...bounds, seenAs };
    draw(this.find("rows"), rowShapes(layout, view));
    draw(
      this.find("names"),
      nameShapes(layout, frame, info, { hasMenus: !this.passive && !isFixed, seenAs }),
    );

    // Setting the same offset again would interrupt the user's own scrolling.
    if (window.top !== this.scrolledTo) this.find("window").scrollTop = window.top;
    this.scrolledTo = window.top;
  }

  onScroll() {
    const { scrollTop, scrollHeight, clientHeight } = this.find("window");
    const { window } = this;
    if (Math.abs(scrollTop - window.top) < 2) return;

    // Scrolling up and yet arriving at the end is the browser's own adjustment to a taller window.
    const isAtEnd = scrollTop + clientHeight > scrollHeight - 4;
    const isAtNewest = !this.marked && Number(this.player?.frame?.position) >= this.source.request.to;
    if (!isAtEnd || scrollTop > window.top) this.isFollowing = isAtEnd && isAtNewest;
    window.top = scrollTop;
    this.scrolledTo = scrollTop;
    this.redraw();
  }

  /** @param {Row} row */
  goTo(row) {
    if (this.passive) return;
    this.chosen = row.key;
    this.isFollowing = true;
    this.bubble("seek", momentOf(row));
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const { rows, chosen, marked, restedAt } = this;
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!step || this.passive) return;

    const here = rows.findIndex(({ key }) => key === (chosen || marked?.key));
    const row =
      here >= 0 ? rows[here + step] : rows.findLast(({ position }) => !restedAt || position <= restedAt);
    if (!row) return; // beyond either end, the key scrolls the page

    event.preventDefault();
    event.stopPropagation();
    this.goTo(row);
  }

  /** @param {MouseEvent | KeyboardEvent} event */
  onName(event) {
    const element = /** @type {Element} */ (event.target).closest(".name");
    if (!element || ("key" in event && event.key !== "Enter" && event.key !== " ")) return;

    event.preventDefault();
    this.bubble("ask", { target: element.getAttribute("data-target"), element, menu: true });
  }

  /** Returns the diagram's items for the menu of the screen that shows it. */
  menuItems() {
    const { player } = this;
    const { frame, info } = player ?? {};
    if (!player || !frame || !info) return [];

    const pointsOfView = ["", ...[...frame.nodes, ...frame.clients].map(({ name }) => name)].map((place) =>
      radioItem(nameOf(place, info) || "Everyone", place === player.run.seenAs, () =>
        player.run.setPointOfView(place).catch(ignoreSuperseded),
      ),
    );
    return [submenu("See as", pointsOfView)];
  }
}

define("playground-diagram", Diagram);
