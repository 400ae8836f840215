// The toolbar for acting on the cluster: submit a command to the leader or to any server, partition the
// network, and heal it.

import { live } from "lit/directives/live.js";
import { leadersOf } from "../engine/leaders.js";
import { nextValue } from "../engine/next-value.js";
import { decidesOneValue, termsOf } from "../engine/terms.js";
import { commandOf } from "../engine/typed-command.js";
import { BaseElement, css, define, html, nothing } from "../ui/element.js";
import { menuItem } from "../ui/menu-item.js";
import { base, controls } from "../ui/styles.js";
import { MAX_SERVERS } from "./fresh-cluster.js";
import { icon, iconStyles } from "./icons.js";
import { clientFor, leaderMinority, partitionCall } from "./partitions.js";

/** @import { Frame } from "../engine/types" */
/** @import { RunElement } from "../view/run-element.js" */

/** With more servers than this, their buttons are narrower. */
const MAX_WIDE_BUTTONS = 6;
/** Matches a write of a number, such as `set x=1` or `x=1`, and captures the number separately. */
const NUMERIC_WRITE = /^((?:set .*|\S+)=)(\d{1,9})$/;

const styles = css`
  :host {
    container-type: inline-size;
  }
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  .group {
    display: flex;
    height: 40px;
    border: 1px solid var(--edge);
    border-radius: 10px;
    background: var(--raised);
    overflow: hidden;
  }
  .group:has(> :disabled:first-child) {
    border-color: var(--line);
    background: none;
  }
  .group > * {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 8px;
    min-height: 0;
    padding: 0 12px;
    border: 0;
    border-radius: 0;
    background: none;
    font-weight: 650;
    white-space: nowrap;
  }
  .group > * + * {
    border-left: 1px solid var(--line);
  }
  .group :focus-visible {
    outline-offset: -3px;
    border-radius: 9px;
  }
  .group > input {
    width: 6.6em;
    padding: 0 0 0 12px;
    font:
      var(--s1) ui-monospace,
      "SF Mono",
      Menlo,
      Consolas,
      monospace;
  }
  .group > .more {
    padding: 0 9px;
  }
  .servers > * {
    width: 40px;
    padding: 0;
    font-size: var(--s1);
  }
  .many .servers > * {
    width: 29px;
  }
  .servers .down {
    color: var(--dim);
    font-weight: 400;
  }
  .servers .stale,
  .servers .stale:hover:enabled {
    background: var(--past);
    color: var(--on-now);
  }
  .servers .leader,
  .servers .leader:hover:enabled {
    background: var(--now);
    color: var(--on-now);
  }
  .servers [aria-pressed="true"],
  .servers [aria-pressed="true"]:hover:enabled {
    background: var(--ink);
    color: var(--ground);
  }
  .network {
    display: flex;
    gap: 8px;
    margin-left: auto;
  }
  .group > .narrow {
    display: none;
  }
  @container (width < 775px) {
    .bar {
      gap: 6px;
      font-size: var(--s1);
    }
    .or {
      display: none;
    }
    .group > * {
      padding: 0 9px;
      gap: 6px;
    }
    .group > input {
      width: 5.8em;
      padding: 0 0 0 9px;
    }
    .group > .more {
      padding: 0 6px;
    }
    .servers > * {
      width: 31px;
      padding: 0;
    }
    .network {
      gap: 6px;
    }
  }
  @container (width < 960px) {
    .many {
      gap: 6px;
      font-size: var(--s1);
    }
    .many .or,
    .many .wide {
      display: none;
    }
    .many .network {
      gap: 6px;
    }
    .many :not(.servers).group > * {
      padding: 0 9px;
      gap: 6px;
    }
  }
  /* If the servers' buttons don't fit, a menu takes their place. */
  @container (width < 690px) {
    .many .targets {
      display: none;
    }
    .many .group > .narrow {
      display: flex;
    }
  }
  @container (width < 775px) {
    .most .targets {
      display: none;
    }
    .most .group > .narrow {
      display: flex;
    }
  }
  @container (width < 650px) {
    .wide,
    .network .symbol:not(.more .symbol) {
      display: none;
    }
  }
  @container (width < 505px) {
    form {
      flex: 1;
      min-width: 0;
    }
    .group > input {
      flex: 1;
      min-width: 0;
      width: 0;
    }
    .targets {
      display: none;
    }
    .group > .narrow {
      display: flex;
    }
    .prompt {
      flex-basis: 100%;
    }
  }
`;

export class Toolbar extends BaseElement {
  static properties = {
    owner: { attribute: false },
    frame: { attribute: false },
    typed: { attribute: false },
    side: { attribute: false },
  };

  static styles = [base, controls, iconStyles, styles];

  constructor() {
    super();
    /** @type {RunElement | null} */
    this.owner = null;
    /** @type {Frame | null} */
    this.frame = null;
    /**
     * The command that the user typed, or null to offer the next value of x.
     * @type {string | null}
     */
    this.typed = null;
    /**
     * The servers picked so far, while the user is choosing the sides of a partition.
     * @type {string[] | null}
     */
    this.side = null;
  }

  get command() {
    return this.typed ?? (this.frame ? `set x=${nextValue(this.frame)}` : "");
  }

  /** False for a protocol in which any server may propose. */
  get hasLeaders() {
    const info = this.owner?.player.info;
    return Boolean(info && !decidesOneValue(info));
  }

  /** The leader of the newest term, if there is one. */
  get leader() {
    return (this.frame && this.hasLeaders && leadersOf(this.frame)[0]?.name) || null;
  }

  /**
   * Sends a command, and then offers the next value so that every write can be told apart.
   * @param {string | null} [server] null lets the client choose
   * @param {string} [command]
   */
  async submit(server = this.leader, command = this.command.trim() || "set x=1") {
    const { owner, frame, typed } = this;
    const client = frame && clientFor(frame, server);
    if (!owner || !client) return;
    const isDone = await owner.act(["submit", [client, server, commandOf(command)]]);
    if (isDone && typed?.trim() === command)
      this.typed = command.replace(NUMERIC_WRITE, (_, key, value) => key + (Number(value) + 1));
  }

  /** @param {string[]} [side] the servers to separate from the rest */
  partition(side) {
    const { owner, frame } = this;
    this.side = null;
    if (frame && frame.nodes.length > 1) owner?.act(partitionCall(frame, [side ?? leaderMinority(frame)]));
  }

  heal() {
    if (this.frame?.cuts.length) this.owner?.act(["heal"]);
  }

  render() {
    const { frame, side } = this;
    if (!frame) return nothing;
    if (side) return this.renderChooser(frame, side);
    return html`
      <div class="bar ${sizeClass(frame)}" role="group" aria-label="Act on the cluster">
        ${frame.clients.length > 0 ? this.renderSubmit(frame) : html`<span class="dim">This run has no clients.</span>`}
        <span class="network">
          <span class="group">
            <button title="Put the leader in a minority (X)" ?disabled=${frame.nodes.length < 2} @click=${() => this.partition()}>${icon("cut")}Partition</button>
            <button class="more" aria-haspopup="menu" aria-label="Other partitions" ?disabled=${frame.nodes.length < 2} @click=${this.offerPartitions}>${icon("down")}</button>
          </span>
          <span class="group"><button title="Restore every link (H)" ?disabled=${frame.cuts.length === 0} @click=${this.heal}>${icon("link")}Heal</button></span>
        </span>
      </div>`;
  }

  /** @param {Frame} frame */
  renderSubmit({ nodes, quorums }) {
    const { leader } = this;
    const onInput = (/** @type {Event} */ { target }) => {
      this.typed = /** @type {HTMLInputElement} */ (target).value;
    };
    const onSubmit = (/** @type {Event} */ event) => {
      event.preventDefault();
      this.submit();
    };
    const { stale } = termsOf({ nodes, quorums });
    const buttons = nodes.map(({ name, up }) => {
      const look = !up ? "down" : !leader ? "" : stale.has(name) ? "stale" : name === leader ? "leader" : "";
      return html`<button class=${look} aria-label="Submit to ${name}" @click=${() => this.submit(name)}>${name}</button>`;
    });
    return html`
      <form class="group" @submit=${onSubmit}>
        <input aria-label="Command to submit" maxlength="256" spellcheck="false" autocomplete="off" autocapitalize="off" .value=${live(this.command)} @input=${onInput}>
        <button title="Submit this command (S)"><span>Submit${this.hasLeaders ? html`<span class="wide"> to leader</span>` : nothing}</span></button>
        <button type="button" class="more narrow" aria-haspopup="menu" aria-label="Choose a server to submit to" @click=${this.offerServers}>${icon("down")}</button>
      </form>
      <span class="or dim" aria-hidden="true">or to</span>
      <span class="group servers targets" translate="no">${buttons}</span>`;
  }

  /**
   * @param {Frame} frame
   * @param {string[]} side
   */
  renderChooser({ nodes }, side) {
    const toggle = (/** @type {string} */ name) => {
      this.side = side.includes(name) ? side.filter((other) => other !== name) : [...side, name].sort();
    };
    const isValid = side.length > 0 && side.length < nodes.length;
    return html`
      <div class="bar ${sizeClass({ nodes })}" role="group" aria-label="Choose the sides of the partition">
        <span class="prompt">Pick the servers on one side:</span>
        <span class="group servers" translate="no">
          ${nodes.map(({ name }) => html`<button aria-pressed=${side.includes(name)} @click=${() => toggle(name)}>${name}</button>`)}
        </span>
        <span class="network">
          <span class="group"><button ?disabled=${!isValid} @click=${() => this.partition(side)}>${icon("cut")}Partition</button></span>
          <span class="group"><button @click=${() => (this.side = null)}>Cancel</button></span>
        </span>
      </div>`;
  }

  /** @param {import("lit").PropertyValues} changed */
  updated(changed) {
    // The button that had the focus has just been replaced.
    const wasChoosing = Boolean(changed.get("side"));
    if (changed.has("side") && wasChoosing !== Boolean(this.side))
      /** @type {HTMLElement | null} */ (
        this.renderRoot.querySelector(this.side ? "button" : ".network button")
      )?.focus();
  }

  /** @param {Event} event */
  offerServers(event) {
    const items = (this.frame?.nodes ?? []).map(({ name, up, role }) =>
      menuItem(`${name} (${up ? role.toLowerCase() : "down"})`, () => this.submit(name)),
    );
    this.owner?.openMenu(`Submit ${this.command} to`, items, event);
  }

  /** @param {Event} event */
  offerPartitions(event) {
    const { leader, frame } = this;
    const follower = frame?.nodes.findLast(({ up, kind }) => up && kind !== "leading")?.name;
    const isolate = (
      /** @type {string} */ label,
      /** @type {string | null} */ name,
      /** @type {string} */ why,
    ) =>
      name ? menuItem(`${label}, ${name}`, () => this.partition([name])) : menuItem(label, () => {}, why);
    const items = [
      ...(this.hasLeaders
        ? [
            isolate("Isolate the leader", leader, "There is no leader right now"),
            isolate("Isolate a follower", follower ?? null, "No follower is running"),
          ]
        : [isolate("Isolate a server", follower ?? null, "No server is running")]),
      menuItem("Choose sides…", () => (this.side = [])),
    ];
    this.owner?.openMenu("Partition", items, event);
  }
}

/**
 * Returns the classes that make room for a large cluster.
 * @param {Pick<Frame, "nodes">} frame
 */
function sizeClass({ nodes }) {
  if (nodes.length > MAX_SERVERS) return "many most";
  return nodes.length > MAX_WIDE_BUTTONS ? "many" : "";
}

define("playground-toolbar", Toolbar);
