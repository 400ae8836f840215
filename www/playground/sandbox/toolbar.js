// The toolbar for acting on the cluster: submit a command to the leader or to any server, partition the
// network, and heal it. A compact toolbar only has Submit and Partition. A figure uses that one too, and in the
// sandbox the time bar's menu offers the other actions.

import { live } from "lit/directives/live.js";
import { leadersOf } from "../../engine/leaders.js";
import { decidesOneValue, termsOf } from "../../engine/terms.js";
import { BaseElement, define, html, nothing, onSend } from "../../ui/element.js";
import { truncate } from "../../ui/format.js";
import { icon, iconStyles } from "../../ui/icons.js";
import { menuItem, section } from "../../ui/menu-item.js";
import { nameOf, templateWithNames } from "../../ui/names.js";
import { base, controls } from "../../ui/styles.js";
import { textWidth } from "../../views/draw/labels.js";
import { wordForms } from "../../views/draw/shorten.js";
import { commandsIn } from "../../views/player/commands.js";
import { MAX_SERVERS } from "./fresh-cluster.js";
import { clientFor, isMinoritysTurn, leaderMinority, reachableServer, sidesToWriteTo } from "./partitions.js";
import { toolbarStyles } from "./toolbar-styles.js";

/** @import { Frame } from "../../engine/types" */
/** @import { RunElement } from "../../views/run/run-element.js" */

/** The width of a server's narrow button, and of all the buttons beyond which they are narrow. In pixels. */
const NARROW_BUTTON = 28;
const MAX_WIDE_BUTTONS = 192;
/** A longer command gets a line of its own on a compact button. In characters. */
const MAX_INLINE_COMMAND = 7;
/** A longer command needs more of the toolbar than its field usually has. In characters. */
const MAX_SHORT_COMMAND = 13;
/** A label cuts a longer command, because the field may hold a paste of any size. In characters. */
const MAX_LABEL = 256;
/** Matches a write of a number, such as `set x=1` or `x=1`, and captures the number separately. */
const NUMERIC_WRITE = /^((?:set .*|\S+)=)(\d{1,9})$/;

export class Toolbar extends BaseElement {
  static properties = {
    owner: { attribute: false },
    frame: { attribute: false },
    typed: { attribute: false },
    side: { attribute: false },
    compact: { type: Boolean },
    otherFaults: { attribute: false },
  };

  static styles = [base, controls, iconStyles, toolbarStyles];

  /** The key of the protocol that was last shown. */
  protocol = "";

  constructor() {
    super();
    /** @type {(Pick<RunElement, "player" | "actOn"> & Partial<Pick<RunElement, "openMenu">>) | null} */
    this.owner = null;
    /** @type {Frame | null} */
    this.frame = null;
    /**
     * The command that the user typed, or null to offer the run's next write.
     * @type {string | null}
     */
    this.typed = null;
    /**
     * The servers picked so far, while the user is choosing the sides of a partition.
     * @type {string[] | null}
     */
    this.side = null;
    this.compact = false;
    /**
     * Returns the host's own items for the menu of faults.
     * @type {(() => import("../../views/run/action-menus.js").Item[]) | undefined}
     */
    this.otherFaults = undefined;
  }

  get command() {
    return this.typed ?? this.frame?.nextRequests.write ?? "";
  }

  /** The command as a label, such as `x=4`. */
  get shortCommand() {
    return truncate(this.typed?.replace(/^set /, "") ?? this.frame?.nextRequests.pair ?? "", MAX_LABEL);
  }

  /** False for a protocol in which any server may propose. */
  get hasLeaders() {
    const info = this.owner?.player.info;
    return Boolean(info && !decidesOneValue(info));
  }

  /**
   * Returns the leader of the newest term, if there is one.
   * @param {Pick<Frame, "nodes"> | null} frame
   */
  leaderIn(frame) {
    return (frame && this.hasLeaders && leadersOf(frame)[0]?.name) || null;
  }

  /**
   * Sends a command, and offers the next value so that every write can be told apart.
   * @param {string | ((frame: Frame) => string | undefined)} [server] defaults to the leader. A function chooses it
   *   when the press has its turn
   * @param {string} [command]
   */
  async submit(server, command = this.typed?.trim()) {
    const { typed } = this;
    const isTyped = typed !== null && command === typed.trim();
    if (command && isTyped)
      this.typed = command.replace(NUMERIC_WRITE, (_, key, value) => key + (Number(value) + 1));
    const offered = this.typed;

    /** @type {(frame: Frame) => Promise<import("../../engine/worker-host.js").Call[]>} */
    const decide = async (frame) => {
      if (command !== undefined) await this.owner?.player.run.do("checkCommand", command);
      const chosen = typeof server === "function" ? server(frame) : server;
      const target = chosen ?? this.leaderIn(frame) ?? reachableServer(frame);
      const client = clientFor(frame, target);
      const text = command ?? frame.nextRequests.write;
      return client ? [["submit", [client, target, text]]] : [];
    };
    const isDone = await this.owner?.actOn(
      decide,
      false,
      isTyped ? this.renderRoot.querySelector("input") : null,
    );
    if (!isDone && this.typed === offered) this.typed = typed;
  }

  /** @param {string[]} [side] the servers to separate from the rest */
  partition(side) {
    this.side = null;
    this.owner?.actOn((frame) => this.partitionCalls(frame, side));
  }

  /**
   * @param {Frame} frame
   * @returns {import("../../engine/worker-host.js").Call[]}
   */
  partitionCalls(frame, side = leaderMinority(frame, this.owner?.player.info?.seats)) {
    return frame.nodes.length > 1 ? [["partition", [[side]]]] : [];
  }

  heal() {
    this.owner?.actOn(({ cuts }) => (cuts.length > 0 ? [["heal"]] : []));
  }

  togglePartition() {
    this.owner?.actOn((frame) => (frame.cuts.length > 0 ? [["heal"]] : this.partitionCalls(frame)));
  }

  /** Forgets a command that was typed for another protocol, which may not accept it. */
  willUpdate() {
    const protocol = this.owner?.player.info?.protocol.key ?? this.protocol;
    if (protocol !== this.protocol) this.typed = null;
    this.protocol = protocol;
  }

  render() {
    const { frame, side } = this;
    if (!frame) return nothing;

    const toolbar = html`
      <div class="bar ${sizeClass(frame, this.owner?.player.info)}" role="group" aria-label="Act on the cluster"
        ?data-long=${!this.compact && this.command.length > MAX_SHORT_COMMAND} ?inert=${side !== null}>
        ${this.compact ? this.renderCompact(frame) : this.renderFull(frame)}
      </div>
      ${side ? this.renderChooser(frame, side) : nothing}`;
    return templateWithNames(toolbar, this.owner?.player.info);
  }

  /**
   * Heal is only marked as disabled, because disabling it would take the keyboard focus away.
   * @param {Frame} frame
   */
  renderFull(frame) {
    const isAlone = frame.nodes.length < 2;
    /** @param {Event} event */
    const offerFaults = (event) => this.owner?.openMenu?.("Faults", this.faultItems(), event);
    const noClients = html`<span class="dim">This run has no clients.</span>`;

    return html`
      ${frame.clients.length > 0 ? this.renderSubmit(frame) : noClients}
      <span class="group network">
        <button title="Put the leader in a minority (X)" ?disabled=${isAlone} @click=${() => this.partition()}>
          ${icon("cut")}Partition
        </button>
        <button class="more" aria-haspopup="menu" aria-label="Other faults" title="Other faults"
          @click=${offerFaults}>${icon("down")}</button>
      </span>
      <span class="group">
        <button title="Restore every link (H)" aria-disabled=${frame.cuts.length === 0} @click=${this.heal}>
          ${icon("link")}Heal
        </button>
      </span>`;
  }

  /**
   * During a partition whose sides would answer differently, Submit splits into a button for each, in the same space.
   * @param {Frame} frame
   */
  renderCompact(frame) {
    const { nodes, clients, cuts } = frame;
    const isCut = cuts.length > 0;
    const info = this.owner?.player.info;
    const sidesIn = (/** @type {Frame} */ shown) => (info ? sidesToWriteTo(shown, info) : []);
    const halves = sidesIn(frame).map(({ side, server }) => {
      const isEarly = side === "majority" && info && isMinoritysTurn(frame, info);
      const title = isEarly ? "This side has no leader yet" : `Submit ${this.shortCommand} to ${server}`;
      return html`
        <button class="half" title=${title} ?disabled=${isEarly}
          @click=${() => this.submit((now) => sidesIn(now).find((one) => one.side === side)?.server)}>
          <span>Submit<span class="to"> to</span></span> <small>${side}</small>
        </button>`;
    });
    const label = `Submit ${this.shortCommand}`;
    const [short] = wordForms(this.shortCommand, this.frame ? commandsIn(this.frame) : []);
    const [key, value] = short.split(/(=.*)/);
    const isLong = this.shortCommand.length > MAX_INLINE_COMMAND;
    const twoLines = html`<span>Submit</span> <small class="pair"><span>${key}</span><span>${value}</span></small>`;
    const whole = html`
      <button class=${isLong ? "long" : nothing} title=${isLong ? label : nothing} aria-label=${isLong ? label : nothing}
        ?disabled=${clients.length === 0} @click=${() => this.submit()}>
        ${isLong ? twoLines : html`<span>${label}</span>`}
      </button>`;

    return html`
      <span class="group submit">${halves.length > 0 ? halves : whole}</span>
      <span class="group network">
        <button ?disabled=${nodes.length < 2 && !isCut} @click=${this.togglePartition}>
          ${icon(isCut ? "link" : "cut")}<span>${isCut ? "Heal" : "Partition"}</span>
        </button>
      </span>`;
  }

  /** @param {Frame} frame */
  renderSubmit({ nodes, quorums }) {
    const leader = this.leaderIn({ nodes });
    const onInput = (/** @type {Event} */ { target }) => {
      this.typed = /** @type {HTMLInputElement} */ (target).value;
    };
    /** @param {Event} event */
    const offerServers = (event) =>
      this.owner?.openMenu?.(`Submit ${truncate(this.command, MAX_LABEL)} to`, this.serverItems(), event);

    const { stale } = termsOf({ nodes, quorums });
    /** @param {Frame["nodes"][number]} node */
    const classOf = ({ name, up }) => {
      if (!up) return "down";
      if (leader && stale.has(name)) return "stale";
      return name === leader ? "leader" : "";
    };
    const buttons = nodes.map(
      (node) => html`<button class=${classOf(node)} aria-label="Submit to ${node.name}"
        @click=${() => this.submit(node.name)}>${node.name}</button>`,
    );

    return html`
      <form class="group">
        <input aria-label="Command to submit" spellcheck="false" autocomplete="off"
          autocapitalize="off" .value=${live(this.command)} @input=${onInput}>
        <button title="Submit this command (S)" @click=${onSend(() => this.submit())}>
          <span>Submit${this.hasLeaders ? html`<span class="wide"> to leader</span>` : nothing}</span>
        </button>
        <button type="button" class="more narrow" aria-haspopup="menu" aria-label="Choose a server to submit to"
          @click=${offerServers}>${icon("down")}</button>
      </form>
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
    const buttons = nodes.map(
      ({ name }) =>
        html`<button aria-pressed=${side.includes(name)} @click=${() => toggle(name)}>${name}</button>`,
    );
    const isValid = side.length > 0 && side.length < nodes.length;

    return html`
      <div class="chooser ${sizeClass({ nodes }, this.owner?.player.info)}" role="group" aria-label="Choose the sides of the partition">
        <span class="prompt">Pick the servers on one side:</span>
        <span class="group servers" translate="no">${buttons}</span>
        <span class="group">
          <button ?disabled=${!isValid} @click=${() => this.partition(side)}>${icon("cut")}Partition</button>
        </span>
        <span class="group"><button @click=${() => (this.side = null)}>Cancel</button></span>
      </div>`;
  }

  /** @param {import("lit").PropertyValues} changed */
  updated(changed) {
    // The button that had the focus has just been replaced.
    const wasChoosing = Boolean(changed.get("side"));
    if (changed.has("side") && wasChoosing !== Boolean(this.side))
      /** @type {HTMLElement | null} */ (
        this.renderRoot.querySelector(this.side ? ".chooser button" : ".network button")
      )?.focus();
  }

  /** Returns a menu item for each server that the command could be sent to. */
  serverItems() {
    return (this.frame?.nodes ?? []).map(({ name, up, role }) =>
      menuItem(`${name} (${up ? role.toLowerCase() : "down"})`, () => this.submit(name)),
    );
  }

  /** Returns the menu items for the faults that have no button. */
  faultItems() {
    const isAlone = (this.frame?.nodes.length ?? 0) < 2;
    return [...(isAlone ? [] : this.partitionItems()), ...section(this.otherFaults?.() ?? [])];
  }

  partitionItems() {
    const leader = this.leaderIn(this.frame);
    const follower = this.frame?.nodes.findLast(({ up, kind }) => up && kind !== "leading")?.name;

    /**
     * @param {string} label
     * @param {string | null} name
     * @param {string} why why the item is disabled if there is no such server
     */
    const isolate = (label, name, why) =>
      name ? menuItem(`${label}, ${name}`, () => this.partition([name])) : menuItem(label, () => {}, why);

    return [
      ...(this.hasLeaders
        ? [
            isolate("Isolate the leader", leader, "There is no leader right now"),
            isolate("Isolate a follower", follower ?? null, "No follower is running"),
          ]
        : [isolate("Isolate a server", follower ?? null, "No server is running")]),
      menuItem("Choose sides…", () => (this.side = [])),
    ];
  }
}

/**
 * Returns the classes that make room for a large cluster or long names.
 * @param {Pick<Frame, "nodes">} frame
 * @param {import("../../ui/names.js").Naming} naming
 */
function sizeClass({ nodes }, naming) {
  const widths = nodes.map(({ name }) => Math.max(NARROW_BUTTON, textWidth(nameOf(name, naming), 15) + 9));
  const width = widths.reduce((sum, one) => sum + one, 0);
  if (width > MAX_SERVERS * NARROW_BUTTON) return "many most";
  return width > MAX_WIDE_BUTTONS ? "many" : "";
}

define("playground-toolbar", Toolbar);
