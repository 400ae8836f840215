// The Rules page: a protocol's sheet beside a short run with every rule on. Switching off a rule replaces both with
// its story. The rule is read from the run itself, so any story with two endings opens here too, even one without a rule.

import "../../app/lesson-views.js"; // loaded now, so that the first story opens as quickly as the others
import { FIRST, PROTOCOLS } from "../../../content/protocols.js";
import { noteCard, RULE_CARDS } from "../../../content/rule-cards.js";
import { openingRun, recordedStory } from "../../../content/rule-stories.js";
import { css, html, nothing } from "../../../ui/element.js";
import { closingMenuFirst } from "../../app/top-menu.js";
import { freshCluster } from "../../sandbox/fresh-cluster.js";
import { answerStyles } from "./answer.js";
import { nextRule, storyContent } from "./bar-content.js";
import { headStyles, renderHead } from "./head.js";
import { SheetPage } from "./sheet-page.js";
import { StoryPage } from "./story-page.js";
import { storyStyles } from "./story-styles.js";

/** @import { Navigation } from "../../app/router.js" */
/** @import { Page } from "../types" */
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
 */

/** A story's answer comes after all its steps. */
const ANSWER_STEP = Number.POSITIVE_INFINITY;

/**
 * @param {string} link
 * @returns {Request}
 */
function parseLink(link) {
  const [, protocol, rule, step = 1] = link.split("/");
  return { protocol, rule, step: step === "answer" ? ANSWER_STEP : Number(step) };
}

export class RulesMode {
  isOpen = false;
  styles = css`${headStyles}${storyStyles}${answerStyles}`;
  storyActs = {
    sheet: () => this.toSheet(),
    rule: () => this.show({ rule: nextRule(this) }),
    switch: () => this.storyPage.switchRule(),
    explain: () => this.storyPage.toAnswer(),
    story: (/** @type {string} */ text) => this.show({ text }),
    own: () => this.breakInSandbox(),
    search: () => this.page.modes.open("counterexample", { keys: this.keys, isAnother: true }),
    origin: () => this.toOrigin(),
    return: () => this.page.runMode.returnToStory(),
  };

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.sheetPage = new SheetPage(this);
    this.storyPage = new StoryPage(this);
  }

  /** @returns {Request["from"]} */
  get from() {
    const { router, run } = this.page;
    return router.returnTo ? "run" : run.memory.from;
  }

  get memory() {
    return { showsAnswer: this.storyPage.cover?.kind === "answer" };
  }

  get handlers() {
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

  /** False for somebody's own story, which the next rule on the sheet has nothing to do with. */
  get offersNextRule() {
    return Boolean(this.page.run.memory.isOnRulesPage);
  }

  /** @returns {Sheet | null} */
  get sheet() {
    return this.page.root.querySelector("playground-sheet");
  }

  /**
   * @param {Navigation} to
   * @param {Request | string} [request] or a link such as `rules/raft/up-to-date-log/3`
   */
  async enter(to, request = {}) {
    const { modes, runMode } = this.page;
    const {
      protocol = this.protocol,
      rule,
      step,
      text,
      from = to.memory.from,
    } = typeof request === "string" ? parseLink(request) : request;
    if (!openingRun(protocol)) throw new Error(`there is no protocol “${protocol}”`);

    const story = text ?? recordedStory(protocol, rule ?? "");
    const shortLink = text ? "" : ["rules", protocol, ...(rule ? [rule] : [])].join("/");
    const source = story ? { text: story, step, shortLink } : { text: openingRun(protocol), shortLink };

    const memory = {
      isOnRulesPage: true,
      from: from === "run" ? undefined : from,
      showsAnswer: step === ANSWER_STEP,
    };
    await to.open(source, { memory, returnTo: from === "run" ? modes.usersRun : null });
    await this.sheetPage.select(story ? "" : rule);

    const card = RULE_CARDS.find((one) => one.rule === rule && protocol === FIRST);
    if (card) noteCard(card.name);
    if (story && to.entry === "new") runMode.bar?.focusButton();
  }

  receive() {
    const { run, reportErrors } = this.page;
    this.isOpen = true;
    if (run.memory.showsAnswer && this.keys.length > 0) reportErrors(this.storyPage.toAnswer());
  }

  /** @param {Request} request another story or sheet, which has the same way back as this one */
  show(request) {
    return this.page.modes.open("rules", { protocol: this.protocol, from: this.from, ...request });
  }

  toOrigin() {
    const { from = "run", page } = this;
    return from === "run" ? page.returnToRun() : page.modes.open(from);
  }

  async toSheet() {
    await this.show({});
    await new Promise(requestAnimationFrame);
    this.sheet?.focus();
  }

  /** Opens a fresh cluster with the story's rules off, and with the options that they need. */
  breakInSandbox() {
    const { keys, protocol } = this;
    const { run, navigate } = this.page;
    return navigate(async (to) => {
      const changed = (await run.do("options")).filter((option) => option.value !== option.default);
      /** @type {import("../../../engine/types").Edit[]} */
      const edits = changed.map(({ key, value }) => ({ option: [key, value] }));
      for (const key of keys) edits.push({ rule: [key, false] });
      await this.sheetPage.openSandbox(to, freshCluster(protocol, undefined, edits), keys[0]);
    });
  }

  /** The short links to the run on screen, unless the user has changed it. */
  get link() {
    const { run, story, player } = this.page;
    const whole = run.source.shortLink;
    if (!whole || !player.frame?.onStory || this.page.presenter.actionCount > 0) return undefined;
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
      storyLink: this.keys.length > 0 ? page.run.source.shortLink : "",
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
    const choose = closingMenuFirst(page);
    const isShown = (/** @type {string} */ key) => key === this.protocol && this.keys.length === 0;
    return PROTOCOLS.map(
      ({ key, name }) => html`
        <button aria-current=${key === page.player.info?.protocol.key ? "true" : nothing}
          @click=${choose(() => isShown(key) || this.show({ protocol: key }))}>${name}</button>`,
    );
  }

  onFrame() {
    this.storyPage.onFrame();
  }

  /**
   * @param {Content} content
   * @returns {Content}
   */
  barContent(content) {
    return storyContent(this, content);
  }

  leave() {
    this.storyPage.cover = null;
    this.sheetPage.selected = "";
    this.isOpen = false;
  }
}
