// <program-console> lists what every server has printed during the run. Pressing a line goes to its event. Only the
// lines in view are rendered, so a long run scrolls as quickly as a short one.

import { BoxWatcher } from "../../ui/box-watcher.js";
import { BaseElement, define, html, nothing } from "../../ui/element.js";
import { formatMoment, groupDigits } from "../../ui/format.js";
import { icon, iconStyles } from "../../ui/icons.js";
import { base, controls } from "../../ui/styles.js";
import { ConsoleLines, countUpTo } from "./console-lines.js";
import { consoleStyles, GUTTER, ROW_HEIGHT } from "./console-styles.js";
import { isFindKey } from "./find.js";
import { prose } from "./prose.js";

/** @import { ConsoleLine } from "../program/types" */
/** @import { ProgramCluster } from "./cluster.js" */

/** How many rows are rendered above and below those in view. */
const OVERSCAN = 12;
const MIN_COLUMNS = 16;

export class ProgramConsole extends BaseElement {
  static styles = [base, controls, iconStyles, consoleStyles];

  lines = new ConsoleLines();
  /** The sizes of the list, and of one of its characters. */
  room = new BoxWatcher(() => this.onResize());
  character = new BoxWatcher(() => this.onResize());
  /**
   * The run and the position that were last read completely. The engine replaces its source whenever the run changes.
   * @type {{ source: unknown, until: number }}
   */
  read = { source: null, until: 0 };
  isReading = false;
  /**
   * The line that the user chose, which tells it apart from the others of its event.
   * @type {ConsoleLine | null}
   */
  chosen = null;
  /**
   * The index that was current at the last update, or null if the list should scroll to the current line regardless.
   * @type {number | null}
   */
  followed = null;
  /** False once the user has scrolled away from the current line, so that playback doesn't pull the list back. */
  isFollowing = true;
  /** How far the list is scrolled, in pixels. */
  offset = 0;

  /** @param {ProgramCluster} cluster */
  constructor(cluster) {
    super();
    this.cluster = cluster;
    cluster.addEventListener("change", () => this.isConnected && this.requestUpdate());
  }

  connectedCallback() {
    super.connectedCallback();
    this.showCurrentLine();
  }

  get list() {
    return /** @type {HTMLElement} */ (this.renderRoot.querySelector(".list"));
  }

  /** The position on screen. */
  get position() {
    return this.cluster.player.frame?.position ?? 0;
  }

  /** The furthest position that the user has seen. The console doesn't show anything later. */
  get until() {
    const { program, player } = this.cluster;
    return program ? player.visited.steps : 0;
  }

  /** The number of lines in the list. */
  get count() {
    return countUpTo(this.lines.matches, this.until);
  }

  /** The index of the chosen line if its event is on screen, or else of the latest line. It's −1 if there is none. */
  get current() {
    const { chosen, position } = this;
    const { matches } = this.lines;
    const index =
      chosen?.position === position ? matches.indexOf(chosen, countUpTo(matches, position - 1)) : -1;
    return index >= 0 ? index : countUpTo(matches, Math.min(position, this.until)) - 1;
  }

  get isUpToDate() {
    const { read, lines, until } = this;
    return (
      until === 0 || (read.source === this.cluster.run.revision && (read.until >= until || lines.isFull))
    );
  }

  /** True if the user is waiting for more lines. During playback, the console is always slightly behind. */
  get isLoading() {
    return !this.isUpToDate && !this.cluster.player.isPlaying;
  }

  /** Fetches output until the console has caught up with the run. */
  async catchUp() {
    const { cluster, lines } = this;
    this.isReading = true;

    while (this.isConnected && !cluster.isPreparingRun && !this.isUpToDate) {
      const wanted = { source: cluster.run.revision, until: this.until };
      // The player uses the same engine, and reports its failures.
      const slice = await cluster.run.do("output", wanted.until).catch(() => null);
      if (slice) lines.add(slice);
      if (!slice || slice.isDone || lines.isFull) this.read = wanted;
      this.requestUpdate();
    }

    this.isReading = false;
  }

  /** @param {Parameters<ConsoleLines["configure"]>[0]} settings */
  configure(settings) {
    this.lines.configure(settings);
    this.showCurrentLine();
  }

  showCurrentLine() {
    Object.assign(this, { followed: null, isFollowing: true });
    this.requestUpdate();
  }

  /**
   * Goes to the event of a line.
   * @param {number} index
   */
  choose(index) {
    const { count } = this;
    if (count === 0) return;

    this.chosen = this.lines.matches[Math.max(0, Math.min(index, count - 1))];
    this.cluster.visit(this.chosen);
    this.emit("visit");
  }

  /**
   * Returns the distance from the top of the list to a line, in pixels.
   * @param {number} index
   */
  topOf(index) {
    return (this.lines.rows[index] ?? 0) * ROW_HEIGHT;
  }

  onResize() {
    const { room, character, lines } = this;
    if (room.width === 0 || character.width === 0) return;

    const columns = Math.max(MIN_COLUMNS, Math.floor(room.width / character.width) - GUTTER);
    if (columns === lines.columns) this.requestUpdate();
    else this.configure({ columns });
  }

  onScroll() {
    const { scrollTop } = this.list;
    if (Math.abs(scrollTop - this.offset) < 1) return; // the console scrolled by itself

    const index = Math.max(0, this.current);
    this.offset = scrollTop;
    this.isFollowing = this.topOf(index + 1) > scrollTop && this.topOf(index) < scrollTop + this.room.height;
    this.requestUpdate();
  }

  /** @param {KeyboardEvent} event */
  onListKey(event) {
    const { current, lines } = this;
    const page = Math.floor(this.room.height / ROW_HEIGHT);
    const row = lines.rows[current] ?? 0;
    const target = {
      ArrowUp: current - 1,
      ArrowDown: current + 1,
      PageUp: lines.matchAt(row - page),
      PageDown: Math.max(current + 1, lines.matchAt(row + page)),
      Home: 0,
      End: this.count - 1,
    }[event.key];
    if (target === undefined) return;

    event.preventDefault();
    this.choose(target);
  }

  /**
   * Enter goes to the next match and Shift+Enter to the previous one, wrapping around like the editor's search.
   * @param {KeyboardEvent} event
   */
  onSearchKey({ key, shiftKey }) {
    const { count, current, position } = this;
    if (key !== "Enter" || count === 0) return;

    const isOnLine = this.lines.matches[current]?.position === position;
    const previous = isOnLine ? current - 1 : current;
    this.choose(((shiftKey ? previous : current + 1) + count) % count);
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    if (event.key === "Escape") this.emit("close");
    if (!isFindKey(event)) return;

    event.preventDefault();
    this.renderRoot.querySelector("input")?.select();
  }

  /** Scrolls just far enough to show the current line, whenever that changes. */
  willUpdate() {
    const { current, cluster } = this;
    const { height } = this.room;
    if (cluster.isPreparingRun || height === 0) return;

    if (current !== this.followed) {
      this.isFollowing ||= !cluster.player.isPlaying && !this.isReading;
      const revealsEnd = Math.max(this.offset, this.topOf(current + 1) - height);
      if (this.isFollowing) this.offset = Math.min(revealsEnd, this.topOf(current));
      this.followed = current;
    }
    this.offset = Math.max(0, Math.min(this.offset, this.topOf(this.count) - height));
  }

  /** The player has no frame while a run is opening, so the old lines stay until it has one. */
  shouldUpdate() {
    return !this.cluster.isPreparingRun || !this.hasUpdated;
  }

  updated() {
    const { list, offset } = this;
    if (Math.abs(list.scrollTop - offset) >= 1) list.scrollTop = offset;
    if (!this.isReading) this.catchUp();
  }

  render() {
    const { count, current, offset, room, lines } = this;
    const first = lines.matchAt(offset / ROW_HEIGHT - OVERSCAN);
    const end = Math.min(count, lines.matchAt((offset + room.height) / ROW_HEIGHT + OVERSCAN) + 1);
    const rendered = lines.matches.slice(first, end).map((line, n) => this.renderLine(line, first + n));

    return html`
      <section aria-label="Console" @keydown=${this.onKey}>
        ${this.renderBar()}
        <div class="list" role="listbox" aria-label="Console output" tabindex="0" translate="no" ${room.target}
          aria-activedescendant=${current >= first && current < end ? `line-${current}` : nothing}
          @scroll=${this.onScroll} @keydown=${this.onListKey}>
          <div .style=${`height: ${this.topOf(count)}px; padding-top: ${this.topOf(first)}px`}>${rendered}</div>
        </div>
        ${count === 0 ? html`<p class="empty">${prose(this.emptyMessage)}</p>` : nothing}
        <div class="character" ${this.character.target}></div>
      </section>`;
  }

  renderBar() {
    const { query, server } = this.lines;
    const onInput = (/** @type {"query" | "server"} */ key) => (/** @type {Event} */ event) =>
      this.configure({ [key]: /** @type {HTMLInputElement} */ (event.target).value });

    // The chosen server stays in the menu when the cluster shrinks, because it still filters the lines.
    const names = this.cluster.player.frame?.nodes.map(({ name }) => name) ?? [];
    const options = [...new Set(["", ...names, server])].map(
      (name) => html`<option value=${name} .selected=${name === server}>${name || "All servers"}</option>`,
    );

    return html`
      <div class="bar">
        <input type="text" aria-label="Search the console" placeholder="Search output" spellcheck="false"
          autocapitalize="off" .value=${query} @input=${onInput("query")} @keydown=${this.onSearchKey}>
        <select aria-label="Server" @change=${onInput("server")}>${options}</select>
        <span class="count">${this.summary}</span>
        <button aria-label="Close the console" @click=${() => this.emit("close")}>${icon("cross")}</button>
      </div>`;
  }

  /**
   * @param {ConsoleLine} line
   * @param {number} index
   */
  renderLine(line, index) {
    const { position, lines, cluster } = this;
    const when = line.position < position ? "past" : line.position === position ? "now" : "future";
    const text = lines.format(line.text).map((part, n) => (n % 2 ? html`<mark>${part}</mark>` : part));
    // Dragging over a line selects its text, and mustn't move the run.
    const onClick = () => getSelection()?.type !== "Range" && this.choose(index);

    return html`
      <div class="line ${when}" id="line-${index}" role="option" ?data-current=${index === this.current}
        aria-posinset=${index + 1} aria-setsize=${this.count} title="Go to this event (printed by line ${line.line})"
        .style=${`height: ${this.topOf(index + 1) - this.topOf(index)}px`} @click=${onClick}>
        <span class="moment">${formatMoment(line, cluster.player.scale === "steps")}</span>
        <b>${line.server}</b>
        <span class="text">${text}</span>
      </div>`;
  }

  /** The number of lines, and how many of them match the filter. */
  get summary() {
    const { all, query, server, isFull } = this.lines;
    const total = countUpTo(all, this.until);
    if (total === 0) return "";

    const amount = `${isFull && total === all.length ? "first " : ""}${groupDigits(total)}`;
    const text =
      query || server ? `${groupDigits(this.count)} of ${amount}` : `${amount} line${total > 1 ? "s" : ""}`;
    return this.isLoading ? `${text}…` : text;
  }

  get emptyMessage() {
    if (this.isLoading) return "Reading the run…";
    if (countUpTo(this.lines.all, this.until) > 0) return "No lines match.";
    return "Nothing has been printed in this run. Call `console.log(…)`, and every server's output appears here.";
  }
}

define("program-console", ProgramConsole);
