// The "Plan a cluster" mode, which replaces the run with the failover estimate for the user's own cluster.
// This module owns the simulation and fills the story bar. view.js draws the map and the table.

import "./view.js";
import { Service } from "../../engine/service.js";
import { Remote } from "../../engine/worker/remote.js";
import { copyText } from "../../ui/copy.js";
import { html, nothing } from "../../ui/element.js";
import { readSelection } from "../../ui/lists.js";
import { track } from "../../ui/pending.js";
import { startPlanWorker } from "../../workers.js";
import { withSetting, withSystem } from "./edits.js";
import { barStyles } from "./styles.js";

/** @import { PlanAnswer as Answer, PlanChoices as Choices, PlanSnippet } from "../../engine/types" */
/** @import { Content } from "../../views/player/story/story-bar.js" */
/** @import { Page } from "../../playground/modes/types" */
/** @import { PlanSession, Progress } from "./session.js" */

const LINK_PREFIX = "plan";
const MISSING_ROUND_TRIP =
  "The recommendation depends on figures that the planner doesn't have. Run ping between your servers, and paste its last line or type the average.";

/** Simulates on the main thread, for pages that can't start a worker. */
const openLocalSession = async () => (await track(import("./session.js"))).openSession();

export class PlanMode {
  replacesRun = true;
  title = "Plan a cluster";
  memory = {};
  styles = barStyles;
  barStyles = barStyles;
  /**
   * The simulation, while the mode is open.
   * @type {Service<PlanSession> | null}
   */
  session = null;
  /** @type {Answer | null} */
  answer = null;
  /**
   * The known systems and regions.
   * @type {Choices}
   */
  choices = [[], []];
  /** The text of the plan as it was loaded, so that the user can correct it. */
  source = "";
  /** Why the latest edit wasn't applied, or an empty string. */
  rejection = "";
  /** The text that was copied last, so that its button can say so. */
  copied = "";
  /** False while the answer may still change, as more trials come in. */
  isDone = false;
  /** Identifies the latest request, so that results of earlier ones are ignored. */
  requestId = 0;
  /**
   * Resolves when the answer includes every edit so far.
   * @type {Promise<unknown>}
   */
  edited = Promise.resolve();
  handlers = {
    worst: () =>
      this.page.navigate(async (to) => to.open({ text: await this.session?.call("worst") }, { plays: true })),
    copy: () => this.copy(this.summary),
  };

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  get isOpen() {
    return this.session !== null;
  }

  /** A link with mistakes stays as it is, so that reloading doesn't turn a guess into the plan. */
  get fragment() {
    return this.answer && !this.answer.errors ? `${LINK_PREFIX}/${this.answer.words}` : null;
  }

  /** The answer as text to share, with a link to the plan. */
  get summary() {
    const link = this.page.address.withLink(`${LINK_PREFIX}/${this.answer?.words}`);
    return `${this.answer?.paragraph}\nSimulation: ${link}`;
  }

  /**
   * @param {import("../../playground/app/router.js").Navigation} to
   * @param {string} link
   */
  async enter(to, link) {
    const session = new Service(
      () => new Remote(startPlanWorker, openLocalSession),
      (remote) => this.restore(remote),
    );
    const enter = () => {
      this.session = session;
      this.load(link.split("/").slice(1).join("/"));
    };

    try {
      // The first call waits for the planner's engine to download.
      this.choices = await this.page.router.whileHere(session.call("choices"));
      await to.show(null, { enter });
    } finally {
      if (session !== this.session) session.close();
    }
  }

  /** @param {Remote<PlanSession>} remote a new worker, which has to catch up with the answer on screen */
  async restore(remote) {
    let progress = this.answer && (await remote.call("load", this.answer.words));
    while (this.isDone && progress?.isDone === false) progress = await remote.call("advance");
  }

  /**
   * Shows a plan. If it has mistakes, they appear above as much of it as could be parsed.
   * @param {string} text
   */
  load(text) {
    this.source = text;
    return this.simulate("load", text);
  }

  /**
   * Shows an edited plan. If it's invalid, the error appears above the current one. An edit waits for the previous one
   * to be answered, so that it can't undo it.
   * @param {(answer: Answer) => string} change returns the text of the edited plan
   */
  edit(change) {
    this.edited = this.edited.then(() => this.answer && this.simulate("edit", change(this.answer)));
  }

  /**
   * Sends a plan to the session. Resolves with its first results, and goes on to show the rest as they come in.
   * @param {"load" | "edit"} method
   * @param {string} text
   */
  simulate(method, text) {
    this.requestId += 1;
    this.copied = "";
    this.rejection = "";
    this.page.address.onAct();
    this.page.notify("");
    this.page.redraw();
    return this.show(this.session?.call(method, text));
  }

  /**
   * Shows one slice of results, and asks for the next.
   * @param {Promise<Progress | null> | undefined} slice
   */
  async show(slice) {
    const { requestId, session, page } = this;
    try {
      const progress = await slice;
      if (!progress || requestId !== this.requestId) return;

      this.answer = progress.answer;
      this.isDone = progress.isDone;
      this.rejection ||= progress.rejection ?? "";
      page.redraw();
      if (!progress.isDone) this.show(session?.call("advance"));
    } catch (error) {
      if (requestId === this.requestId) page.fail("", error);
    }
  }

  /** @param {string} text */
  async copy(text) {
    this.copied = (await copyText(text)) ? text : "";
    this.page.redraw();
  }

  /**
   * Returns the content of the story bar.
   * @param {Content} base
   * @returns {Content}
   */
  barContent(base) {
    const { answer } = this;
    if (!answer) return { ...base, headline: "How long do writes stop when the leader crashes?" };

    const choose = (/** @type {Event} */ event) => {
      const system = readSelection(event);
      this.edit(({ words }) => withSystem(words, system));
    };
    const [knownSystems] = this.choices;
    const systems = knownSystems.map(
      ([key, name]) => html`<option value=${key} .selected=${key === answer.system}>${name}</option>`,
    );

    const recovers = answer.rows.some(({ isChosen, bar: [median] }) => isChosen && median);
    const worst = { kind: "worst", words: recovers ? "Watch the slowest crash" : "Watch it fail", lit: true };
    const copy = { kind: "copy", words: this.copied === this.summary ? "Copied" : "Copy the answer" };

    return {
      ...base,
      heading: html`<select class="system" aria-label="System" @change=${choose}>${systems}</select>`,
      headline: answer.heading || "Simulating crashes…",
      more: this.renderVerdict(answer),
      isPassing: Boolean(answer.heading) && !this.isDone,
      spoken: [
        answer.verdict ?? "",
        this.copied && `Copied the ${this.copied === this.summary ? "answer" : "settings"}.`,
      ],
      offer: answer.hasWorst ? worst : base.offer,
      links: answer.verdict ? [copy] : [],
    };
  }

  /** @param {Answer} answer */
  renderVerdict({ verdict, offer, errors, links }) {
    const isComplete = links.every(({ roundTrip }) => roundTrip);
    const waiting = isComplete ? "Comparing timeouts…" : MISSING_ROUND_TRIP;
    const pending = errors ? "Correct the plan to get a recommendation." : waiting;
    const button =
      offer &&
      html`<button class="plain"
        @click=${() => this.edit(({ words }) => withSetting(words, offer.setting))}>${offer.label}</button>`;
    return html`<p class="recommendation">${verdict || pending} ${button ?? nothing}</p>`;
  }

  /** @returns {import("../../playground/modes/types").Wants} */
  get wants() {
    return {
      screen: "report",
      picture: () => this.renderPlan(),
      belowButton: () => this.renderConfiguration(),
    };
  }

  renderPlan() {
    return html`<playground-plan .mode=${this} .answer=${this.answer}
      .rejection=${this.rejection}></playground-plan>`;
  }

  renderConfiguration() {
    const configuration = this.answer?.configuration;
    if (!configuration?.text) return null;

    const { alternatives, caution } = configuration;
    const others = alternatives.map(
      (snippet) =>
        html`<details><summary>${snippet.question}</summary>${this.renderSnippet(snippet)}</details>`,
    );

    return html`<div slot="under" class="footnote configuration">
      ${this.renderSnippet(configuration)}
      ${caution ? html`<p class="caution">${caution}</p>` : nothing}
      ${others}
    </div>`;
  }

  /** @param {PlanSnippet} snippet */
  renderSnippet({ file, text }) {
    // Each word is kept together, so that a flag doesn't wrap at one of its hyphens.
    const words = text.split(/(\s+)/).map((part, index) => (index % 2 ? part : html`<span>${part}</span>`));
    return html`<p>${file}</p>
      <pre translate="no">${words}</pre>
      <button class="plain" @click=${() => this.copy(text)}>${this.copied === text ? "Copied" : "Copy"}</button>`;
  }

  /** Stops the simulation, because the user is leaving or opening a run. */
  leave() {
    this.requestId += 1;
    this.session?.close();
    this.session = null;
    this.answer = null;
    this.edited = Promise.resolve();
  }
}
