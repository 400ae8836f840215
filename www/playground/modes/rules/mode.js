// The Rules page: a protocol's sheet beside a short run with every rule on. Switching off a rule replaces both with
// its story. The rule is read from the run itself, so a shared story opens here too.

import "../../app/lesson-views.js"; // loaded now, so that the first story opens as quickly as the others
import { FIRST, PROTOCOLS } from "../../../content/protocols.js";
import { noteCard, RULE_CARDS } from "../../../content/rule-cards.js";
import { openingRun, recordedStory } from "../../../content/rule-stories.js";
import { css, html, nothing } from "../../../ui/element.js";
import { chooser } from "../../app/top-menu.js";
import { VisitingMode } from "../visiting-mode.js";
import { answerStyles } from "./answer.js";
import { headStyles, renderHead } from "./head.js";
import { SheetPage } from "./sheet-page.js";
import { StoryPage } from "./story-page.js";
import { storyStyles } from "./story-styles.js";
import { nextRule, storyWords } from "./words.js";

/** @import { Source } from "../../../engine/engine.js" */
/** @import { Sheet } from "../../../views/panel/sheet/sheet.js" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */

/**
 * What to open: a protocol's sheet, the story of one of its rules, or a story that the search has found.
 * @typedef {object} Request
 * @property {string} [protocol] defaults to that of the run on screen
 * @property {string} [rule]
 * @property {number} [step]
 * @property {string} [text] the scenario of a story that isn't recorded
 * @property {"run" | "quiz" | "drop"} [from] what the page offers to go back to
 * @property {boolean} [addsHistory]
 */

export class RulesMode extends VisitingMode {
  isOpen = false;
  keepsBranch = true;
  styles = css`${headStyles}${storyStyles}${answerStyles}`;
  /** @type {Request["from"]} */
  from = undefined;
  /**
   * The run that this mode opened last. `from` still holds when the user returns to it, as from a challenge.
   * @type {Source | null}
   */
  source = null;
  /**
   * The short link of each run that has one.
   * @type {WeakMap<Source, string>}
   */
  links = new WeakMap();
  sheetPage = new SheetPage(this);
  storyPage = new StoryPage(this);
  storyActs = {
    sheet: () => this.toSheet(),
    rule: () => this.show({ rule: nextRule(this) }),
    switch: () => this.page.player.inTurn(() => this.storyPage.switchRule()),
    explain: () => this.storyPage.toAnswer(),
    story: (/** @type {string} */ text) => this.show({ text }),
    own: () => this.page.modes.open("counterexample", { keys: this.keys, own: true }),
    search: () => this.page.modes.open("counterexample", { keys: this.keys, searches: true }),
    origin: () => this.toOrigin(),
    return: () => this.page.presenter.goOn("return"),
  };

  get acts() {
    const { storyActs, storyPage } = this;
    return storyPage.showsAnswer ? { ...storyActs, back: () => storyPage.coverWith(null) } : storyActs;
  }

  get protocol() {
    return this.page.player.info?.protocol.key ?? FIRST;
  }

  /** The keys of the rules that the story on screen switches. */
  get keys() {
    return this.page.player.info?.struck?.lines.flatMap(({ rule }) => rule ?? []) ?? [];
  }

  /** @returns {Sheet | null} */
  get sheet() {
    return this.page.root.querySelector("playground-sheet");
  }

  /** @param {Request | string} [request] or a link such as `rules/raft/up-to-date-log/3` */
  async open(request = {}) {
    const [, protocol, rule, place = 1] = String(request).split("/");
    const step = place === "answer" ? Number.POSITIVE_INFINITY : Number(place);
    const { from } = this.page.address.notes;
    const wanted = typeof request === "string" ? { protocol, rule, step, from, addsHistory: false } : request;

    this.from = wanted.from;
    if (this.from === "run") await this.page.runMode.remember(true);
    await this.show(wanted);
    if (place === "answer" && this.keys.includes(rule)) await this.storyPage.toAnswer();
  }

  /** Called when a story with a restored ending has opened, or a run that the user changed on this page. */
  async receive() {
    const { runMode, address, redraw } = this.page;
    this.isOpen = true;
    redraw();
    if (runMode.source === this.source) return;

    this.from = address.notes.from;
    if (address.notes.showsAnswer) await this.storyPage.toAnswer();
  }

  /** @param {Request} request */
  async show({ protocol = this.protocol, rule, step, text, addsHistory = true }) {
    if (!openingRun(protocol)) throw new Error(`there is no protocol “${protocol}”`);
    const story = text ?? recordedStory(protocol, rule ?? "");
    const source = story ? { text: story, step } : { text: openingRun(protocol) };
    if (!text) this.links.set(source, ["rules", protocol, ...(rule ? [rule] : [])].join("/"));

    const isOpen = await this.openRun(source, addsHistory);
    if (this.source !== source) return; // a second press has taken over
    if (!isOpen) return this.leave();
    // The user's own run is only kept in memory, so a reload can't offer to go back to it.
    if (this.from !== "run") this.page.address.note({ isOnRulesPage: true, from: this.from });
    await this.sheetPage.select(story ? "" : rule);

    const card = RULE_CARDS.find((one) => one.rule === rule && protocol === FIRST);
    if (card) noteCard(card.name);
    if (story && addsHistory) this.page.runMode.bar?.focusButton();
  }

  /**
   * Opens a run without ending this mode, and without forgetting the user's own run.
   * @param {Source} source
   * @param {boolean} addsHistory
   */
  async openRun(source, addsHistory) {
    const { page } = this;
    page.firstScreen.end();
    this.isOpen = true;
    this.source = source;
    if (addsHistory && (this.from === "run" || this.from === "quiz")) return this.visit(source);

    this.isOpening = true;
    return page.open(source, addsHistory).finally(() => {
      if (this.source === source) this.isOpening = false;
    });
  }

  toOrigin() {
    const { from = "", page } = this;
    if (from === "run") return this.dismiss();

    // The quiz stays in the current history entry, and this one belongs to the Rules page.
    if (from === "quiz") page.address.step(null, "?play=quiz");
    return page.modes.open(from);
  }

  async toSheet() {
    await this.show({});
    await new Promise(requestAnimationFrame);
    this.sheet?.focus();
  }

  /** Escape only leaves a story that the user's own run has led to. Otherwise there is nothing to go back to. */
  async dismiss() {
    if (this.from === "run") await super.dismiss();
  }

  /** The short links to the run on screen, unless the user has changed it. */
  get link() {
    const { runMode, story, player } = this.page;
    const whole = this.links.get(runMode.source);
    if (!whole || !player.frame?.onStory || this.page.presenter.tries > 0) return undefined;
    if (this.storyPage.showsAnswer) return { whole, here: `${whole}/answer` };
    return { whole, here: story.now > 0 ? `${whole}/${story.now + 1}` : whole };
  }

  /** @returns {import("../types").Wants} */
  get wants() {
    const { page } = this;
    const name = page.player.info?.protocol.name ?? "";
    return {
      screen: "rules",
      link: this.link,
      storyLink: this.keys.length > 0 ? this.links.get(page.runMode.source) : "",
      sheet: () => this.sheetPage.render(),
      head: () => renderHead(this),
      around: (run) => this.storyPage.render(run),
      steps: () => this.storyPage.renderSteps(),
      fork: () => this.storyPage.fork,
      // The sandbox has a menu of protocols of its own.
      menu: page.sandbox.isChosen ? [] : [{ label: name, render: () => this.renderProtocols() }],
    };
  }

  renderProtocols() {
    const { page } = this;
    const choose = chooser(page);
    return PROTOCOLS.map(
      ({ key, name }) => html`
        <button aria-current=${key === page.player.info?.protocol.key ? "true" : nothing}
          @click=${choose(() => page.reportErrors(this.show({ protocol: key })))}>${name}</button>`,
    );
  }

  onFrame() {
    this.storyPage.onFrame();
  }

  /**
   * @param {Content} content
   * @returns {Content}
   */
  words(content) {
    return storyWords(this, content);
  }

  close() {
    this.isOpen = false;
  }
}
