// The sandbox's state: whether it is showing, which tab is open, and what the user can do to the cluster. Both
// the page and the embedded figure own one. The screen itself (screen.js) is loaded the first time it's needed.

import { isManual } from "../engine/manual-mode.js";
import { PROTOCOLS } from "../scenarios/protocols.js";
import { nothing } from "../ui/element.js";
import { track } from "../ui/pending.js";
import { isExperiment } from "./experiment-story.js";
import { PanelData } from "./panel-data.js";
import { withClients } from "./partitions.js";
import { DEFAULT_RATE, rateOf, setRate } from "./speed.js";
import { Stepper } from "./stepper.js";

/** @import { Frame, StepCard } from "../engine/types" */
/** @import { Call } from "../engine/worker-host.js" */
/** @import { PanelView } from "../panel/panel.js" */
/** @import { Item } from "../view/action-menus.js" */
/** @import { RunElement } from "../view/run-element.js" */

/**
 * What the sandbox needs from the element that shows it. Only the page supplies the optional members.
 * @typedef {object} Host
 * @property {(text: string) => Promise<unknown>} start opens another scenario
 * @property {() => boolean} isWanted true if the sandbox should be showing
 * @property {() => unknown} renderStory renders the story bar if a story or mode has something to say, or
 *   returns null
 * @property {(servers: number) => string} [fresh] returns the scenario for a program's fresh cluster
 * @property {() => void} [open] makes the sandbox show
 * @property {() => (() => void) | null} [exit] returns the way back to the story, if there is one
 * @property {() => Promise<Item[]>} [tools] returns the items of the Tools menu
 * @property {() => unknown} [renderDiagram] renders a replacement for the timeline, or returns null
 * @property {(position: number) => StepCard["changes"]} [changesAt] returns the variables that a program changed
 *   in an event
 * @property {PanelView["loadEditor"]} [loadEditor]
 * @property {() => Pick<PanelView, "own" | "handed">} [written] returns the text for the Scenario tab
 */

/**
 * The selection in the tabs: the tab, the server or client to inspect, the link shown in the Network tab (such
 * as "n1-n2", or empty for all links), and a request to focus a client's command field.
 * @typedef {{ tab?: string, server?: string, ends?: string, asked?: { client: string } | null }} Choice
 */

/**
 * The tabs that a scenario's `look panel` line may name, but whose content is a client's part of another tab.
 * @type {Record<string, string>}
 */
const TAB_ALIASES = {
  clients: "server",
};

/** The calls that change the whole run, rather than act at the current moment. */
const REWRITES = ["switchBranch", "switchRule", "setOption"];

const TABS_WITH_CARD = ["events", "hand"];

export class Sandbox {
  tab = "events";
  server = "n1";
  ends = "";
  /** @type {{ client: string } | null} */
  asked = null;
  /** True if the tabs cover the log grid. On a phone they are hidden otherwise. */
  isExpanded = false;
  /** @type {typeof import("./screen.js") | null} */
  screen = null;
  /** @type {PanelView | null} */
  cachedView = null;
  /** The playback rate to return to when the sandbox opens again. */
  rate = DEFAULT_RATE;
  wasOpen = false;
  /** True if the user last operated the controls with a mouse or by touch, rather than with the keyboard. */
  usesPointer = false;
  /** The notice that the user's last action started a branch, or an empty string. */
  branchNotice = "";
  /** How many violations the previous frame had. */
  violations = 0;

  /**
   * @param {RunElement} owner
   * @param {Host} host
   */
  constructor(owner, host) {
    this.owner = owner;
    this.host = host;
    this.data = new PanelData(owner, this);
    this.stepper = new Stepper(owner);
  }

  get isOpen() {
    return this.screen !== null && this.owner.player.info !== null && this.host.isWanted();
  }

  /** False for a user's program, which has no rules to switch, no experiments and no other protocol. */
  get isBuiltIn() {
    return PROTOCOLS.some(({ key }) => key === this.owner.player.info?.protocol.key);
  }

  /** True if the run's story is told in the headline, without a story bar. */
  get hasExperiment() {
    return isExperiment(this.owner.player.info);
  }

  /**
   * The text that replaces the headline, or an empty string. An experiment shows its caption while it's paused at a key
   * moment. A lone caption, such as one added in Share, is only shown at its own moment, so the headline stays live.
   */
  get caption() {
    const { story, player } = this.owner;
    if (this.hasExperiment) return story.onStory && story.pause ? story.words : "";
    const { caption, position } = player.frame ?? {};
    return story.steps.length === 0 && caption?.authored && caption.position === position ? caption.text : "";
  }

  /** The card of the event on screen, if the user is stepping and the open tab has room for it. */
  get card() {
    const { card } = this.stepper;
    if (!card || !TABS_WITH_CARD.includes(this.tab)) return null;
    const changes = this.host.changesAt?.(card.position);
    return changes ? { ...card, changes } : card;
  }

  async load() {
    this.screen ??= await track(import("./screen.js"));
  }

  /** Called when another run has opened, before it is drawn. */
  async arrive() {
    const { frame } = this.owner.player;
    this.stepper.closeCard();
    this.violations = frame?.checks.broken.length ?? 0;
    if (this.tab !== "text") this.select({ tab: frame && isManual(frame) ? "hand" : "events" });
    this.select({ server: "n1", ends: "" });
    if (this.host.isWanted()) await this.load();
  }

  /** @param {Choice} choice */
  select(choice) {
    const wasEditing = this.tab === "text";
    const alias = TAB_ALIASES[choice.tab ?? ""];
    const client = choice.asked?.client ?? "c1";
    Object.assign(this, choice, alias && { tab: alias, server: client }, { cachedView: null });
    if (wasEditing !== (this.tab === "text")) this.isExpanded = !wasEditing; // the editor needs the room
    this.owner.redraw();
  }

  /**
   * Opens the sandbox on a tab, and moves the keyboard focus there.
   * @param {string} [tab]
   * @param {Choice} [choice]
   */
  async reveal(tab = this.tab, choice = {}) {
    await this.load();
    this.host.open?.();
    this.data.refreshSoon();
    this.select({ asked: null, ...choice, tab });
    await new Promise(requestAnimationFrame);
    this.screen?.focusTabs(this);
  }

  /** @param {boolean} isExpanded */
  expand(isExpanded) {
    this.isExpanded = isExpanded;
    this.owner.redraw();
  }

  /**
   * Updates the sandbox for a frame that is about to be drawn.
   * @param {Frame} frame
   * @param {number} now screen time in milliseconds
   * @returns {boolean} true if the tabs have new data to show
   */
  follow(frame, now) {
    const { player } = this.owner;
    this.followOpening();
    if (this.isOpen) this.stepper.follow(frame);
    else this.stepper.closeCard();
    const { length } = frame.checks.broken;
    // Stop at the first violation, so that it doesn't scroll out of the feed unnoticed.
    if (this.isOpen && length > 0 && this.violations === 0 && !player.target) player.clock.send("jump");
    this.violations = length;
    const isNew = this.data.update(now, player.moving);
    if (isNew) this.cachedView = null;
    return isNew;
  }

  /** Switches between the sandbox's constant rate and a story's pacing, which skips quiet periods. */
  followOpening() {
    const { player } = this.owner;
    if (!this.screen && this.host.isWanted())
      this.owner.reportErrors(this.load().then(() => this.owner.redraw()));
    if (this.isOpen === this.wasOpen) return;
    this.wasOpen = this.isOpen;
    if (this.isOpen) return setRate(player, this.rate);
    this.rate = rateOf(player);
    player.setSpeed(1);
  }

  /** The data for the tabs. The same object is returned until something changes, so that they don't re-render. */
  get view() {
    const { server, ends, asked, data, host } = this;
    const { player, story } = this.owner;
    const { frame, info } = player;
    const { own, handed } = host.written?.() ?? { own: "", handed: null };
    const features = {
      hasTools: host.tools !== undefined,
      hasRules: this.isBuiltIn,
      loadEditor: host.loadEditor,
    };
    if (frame && info)
      this.cachedView ??= {
        frame,
        info,
        server,
        ends,
        asked,
        story,
        own,
        handed,
        ...features,
        ...data.details,
      };
    return this.cachedView;
  }

  /**
   * True if these calls would set the run's later actions aside as a branch. A story says so itself.
   * @param {Call[]} calls
   */
  wouldBranch(calls) {
    const { player, story } = this.owner;
    const position = player.frame?.position ?? 0;
    const isInStory = story.onStory && story.steps.length > 0;
    if (!this.isOpen || isInStory || calls.some(([method]) => REWRITES.includes(method))) return false;
    return player.window?.actions.some((action) => action.position > position) === true;
  }

  /**
   * Says that an action has started a branch, until the next action.
   * @param {boolean} hasBranched
   */
  noteBranch(hasBranched) {
    const { owner, host } = this;
    const where = host.tools ? " The old one is under Tools, Branches." : "";
    const isShown = owner.notice === this.branchNotice;
    this.branchNotice = hasBranched ? `You acted in the past, so this is a new branch.${where}` : "";
    if (hasBranched || isShown) owner.notify(this.branchNotice, true);
  }

  /**
   * Puts a client on each side of every partition among the calls.
   * @param {Call[]} calls
   */
  placeClients(calls) {
    const { frame } = this.owner.player;
    return this.isOpen && frame ? withClients(frame, calls) : calls;
  }

  /**
   * Returns the sandbox's items for the menu of a server.
   * @param {string} target
   */
  itemsFor(target) {
    return (this.isOpen && this.screen?.serverItems(this, target)) || [];
  }

  render() {
    return this.screen?.renderSandbox(this) ?? nothing;
  }

  /**
   * @param {KeyboardEvent} event
   * @returns {boolean} true if the key was one of the sandbox's shortcuts
   */
  onKey(event) {
    return this.isOpen && this.screen?.onKey(this, event) === true;
  }
}
