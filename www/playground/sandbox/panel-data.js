// Fetches the data for the sandbox's tabs from the engine: whenever the user moves to another moment, and a
// few times a second during playback.

/** @import { ClientFrame, Declined, Inside, LinkView, OptionView, RuleView } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { RunElement } from "../../views/run/run-element.js" */
/** @import { Sandbox } from "./sandbox.js" */

/**
 * @typedef {object} Details
 * @property {RuleView[]} rules
 * @property {OptionView[]} options
 * @property {OptionView[]} openedOptions the options as they were when the run was opened
 * @property {Declined[]} declines
 * @property {LinkView[]} links
 * @property {ClientFrame[]} clients
 * @property {Inside | null} inside
 * @property {string} toText
 * @property {unknown} run the run that they were fetched from
 */

/** The minimum time between requests during playback, in milliseconds. */
const REFRESH_MS = 250;

/**
 * The engine methods that each tab needs, by tab name.
 * @type {Record<string, ("rules" | "options" | "declines" | "links" | "toText")[]>}
 */
const TAB_METHODS = {
  events: ["options"],
  rules: ["rules", "options"],
  network: ["links"],
  checks: ["declines"],
  text: ["toText"],
};

/** @type {Details} */
const NONE = {
  rules: [],
  options: [],
  openedOptions: [],
  declines: [],
  links: [],
  clients: [],
  inside: null,
  toText: "",
  run: null,
};

export class PanelData {
  /** The time of the last request, for throttling during playback. */
  requestedAt = 0;
  isLoading = false;
  /**
   * The frame and the calls that the data was fetched for.
   * @type {{ frame: unknown, calls: string }}
   */
  shown = { frame: null, calls: "" };
  /** The latest results. They're shown on the next frame, once the story has reached the same moment. */
  latest = NONE;
  details = NONE;
  /**
   * The first options seen for each run.
   * @type {WeakMap<object, OptionView[]>}
   */
  openedOptions = new WeakMap();

  /**
   * @param {Pick<RunElement, "run" | "player" | "onChange" | "fail">} owner
   * @param {Pick<Sandbox, "isOpen" | "tab" | "server">} sandbox
   */
  constructor(owner, sandbox) {
    this.owner = owner;
    this.sandbox = sandbox;
    owner.player.companion = this;
  }

  /**
   * The run's scenario, or an empty string until it has arrived. The editor would replace the user's draft with the
   * previous run's.
   */
  get text() {
    return this.details.run === this.owner.run ? this.details.toText : "";
  }

  /** Requests the data again with the next frame. */
  refreshSoon() {
    this.shown = { frame: null, calls: "" };
  }

  /**
   * @param {number} now
   * @param {boolean} moving true during playback
   * @returns {boolean} true if there is new data to show
   */
  update(now, moving) {
    const isNew = this.details !== this.latest;
    this.details = this.latest;

    const { frame, calls } = this.shown;
    const isOtherQuery = calls !== JSON.stringify(this.calls());
    // Only refreshes are throttled. A tab that has just been opened has nothing to show in the meantime.
    const isDue = frame !== this.owner.player.frame && (!moving || now - this.requestedAt > REFRESH_MS);
    if (!this.isLoading && (isOtherQuery || isDue)) {
      this.requestedAt = now;
      this.request();
    }

    return isNew;
  }

  async request() {
    const { owner } = this;
    this.isLoading = true;
    try {
      const calls = this.calls();
      this.take(calls, await owner.run.all(calls));
      owner.onChange();
    } catch (error) {
      owner.fail("Couldn't update this tab", error);
    } finally {
      this.isLoading = false;
    }
  }

  /**
   * Returns the calls for the open tab.
   * @returns {Call[]}
   */
  calls() {
    const { isOpen, tab, server } = this.sandbox;
    if (!isOpen) return [];
    if (tab === "server") return [server.startsWith("c") ? ["clients"] : ["inside", [server]]];
    return (TAB_METHODS[tab] ?? []).map((method) => /** @satisfies {Call} */ ([method]));
  }

  /**
   * @param {Call[]} calls
   * @param {unknown[]} answers
   */
  take(calls, answers) {
    this.shown = { frame: this.owner.player.frame, calls: JSON.stringify(calls) };
    const details = { ...NONE, ...Object.fromEntries(calls.map(([method], n) => [method, answers[n]])) };
    const run = this.owner.player.info ?? NONE;
    if (details.options.length > 0 && !this.openedOptions.has(run))
      this.openedOptions.set(run, details.options);
    this.latest = { ...details, run: this.owner.run, openedOptions: this.openedOptions.get(run) ?? [] };
  }
}
