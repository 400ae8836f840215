// The side-by-side mode, which compares several protocols under the same failure, or two branches of one run.
// The player treats all sides as a single run that temporarily replaces the user's own.

import "../../compare/lanes.js";
import "../../compare/tables.js";
import { COMPARISONS, defaultComparison, toWatchedTime } from "../../../content/comparisons.js";
import { endOfEssentials, lesson, lessonAfter, START_TITLE } from "../../../content/scenarios.js";
import { edited } from "../../../engine/scenario.js";
import { decidesOneValue } from "../../../engine/terms.js";
import { html } from "../../../ui/element.js";
import { partsOf } from "../../../views/player/commands.js";
import { performOffer } from "../../../views/player/controls.js";
import { branchHeading } from "../../compare/branch-heading.js";
import { renderChoices } from "./choices.js";

/** @import { Source } from "../../../engine/remote-run.js" */
/** @import { Navigation } from "../../app/router.js" */
/** @import { Page } from "../types" */
/** @import { Comparison, NamedBranch } from "../../../engine/types" */
/** @import { ShownBranches } from "../../compare/branch-heading.js" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */

const STEP = { kind: "moment", words: "Step", lit: true };

export class ComparisonMode {
  /**
   * The user's own run, if it's one of the scenarios on offer.
   * @type {{ title: string, source: Source } | null}
   */
  own = null;
  /**
   * The run's branches, while two of them are being compared.
   * @type {ShownBranches | null}
   */
  branches = null;
  /** True if the tables are shown instead of the lanes. */
  showsTables = false;
  handlers = {
    numbers: () => {
      this.showsTables = !this.showsTables;
      this.page.redraw();
    },
    moment: () => this.step(true),
    back: () => (this.page.story.steps.length > 0 ? this.page.presenter.goBack() : this.step(false)),
    difference: () =>
      this.page.player.move((cursor) => cursor.seekTime(this.comparison?.difference?.at ?? 0)),
  };

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  /** @returns {Comparison | undefined} */
  get comparison() {
    return this.page.player.info?.comparison;
  }

  get memory() {
    const { own, branches, showsTables } = this;
    return { comparison: { own, branches, showsTables } };
  }

  get isOpen() {
    return this.comparison !== undefined;
  }

  /**
   * Compares the given branches, or else replays the current run with other protocols. From the unmodified
   * first scenario, it opens the first built-in comparison instead.
   * @param {Navigation} to
   * @param {NamedBranch[]} [branches]
   */
  async enter(to, branches) {
    const { run, modes } = this.page;
    const { title = "", protocol, story = [], hasRival } = run.info ?? {};
    if (branches) return this.showBranches(to, branches);
    if (title === START_TITLE && run.frame?.onStory)
      return this.show(to, await builtIn(COMPARISONS[0].key), {}, modes.usersRun);

    const text = await run.do("toText");
    const isPlain = run.frame?.scriptDone && story.length === 0 && !hasRival;
    const hasLeader = protocol !== undefined && !decidesOneValue({ protocol });
    const watched = isPlain ? (await edited(run, text, [toWatchedTime(run.at, hasLeader)])).text : text;
    const source = { text: watched, beside: defaultComparison(protocol?.key ?? "") };
    await this.show(to, source, { own: { title: title || "Your current run", source } }, modes.usersRun);
  }

  receive() {
    const { source, memory } = this.page.run;
    const { title = "" } = this.comparison ?? {};
    if (!COMPARISONS.some((one) => one.title === title)) this.own = { title, source };

    const { own, branches = null, showsTables = false } = memory.comparison ?? {};
    Object.assign(this, { own: own ?? this.own, branches, showsTables });
  }

  /**
   * @param {Navigation} to
   * @param {Source} source
   * @param {Partial<Pick<ComparisonMode, "own" | "branches">>} state
   */
  async show(to, source, state, returnTo = this.page.router.returnTo) {
    await to.open(source, { returnTo, memory: { comparison: state } });
    this.page.runMode.bar?.focusButton();
  }

  /**
   * Shows two branches: the requested pair, or by default the current branch and the newest other one.
   * @param {Navigation} to
   * @param {NamedBranch[]} all
   * @param {number[]} [shown] the IDs of the two branches
   */
  showBranches(to, all, shown) {
    const { run, router } = this.page;
    const [here, other] = [...all].sort((a, b) => Number(b.current) - Number(a.current) || b.id - a.id);
    const ids = shown ?? [other.id, here.id];

    const seen = "seen" in run.source ? run.source.seen : run.visited;
    const source = { branches: ids.map((id) => all[id]), seen };
    return this.show(
      to,
      source,
      { branches: { all, shown: ids } },
      this.branches ? router.returnTo : run.memory,
    );
  }

  /**
   * Pauses, and moves to the next or the previous moment at which something happens on any side.
   * @param {boolean} isForward
   */
  async step(isForward) {
    const { player } = this.page;
    await performOffer(player, "halt");
    await player.press((cursor) => (isForward ? cursor.next() : cursor.previous()));
  }

  /** @param {string} key the key of a built-in comparison, or "own" */
  pick(key) {
    const { own } = this;
    return this.page.navigate(async (to) =>
      this.show(to, own && key === "own" ? own.source : await builtIn(key), { own }),
    );
  }

  /** @param {string[]} others the protocols to compare with the first one */
  compareWith(others) {
    return this.page.navigate(async (to) => {
      const source = { text: await this.page.run.do("toText"), beside: others };
      await this.show(to, source, { own: this.own && { ...this.own, source } });
    });
  }

  /**
   * @param {Content} content
   * @returns {Content}
   */
  barContent(content) {
    const { comparison, branches, page } = this;
    const { story, player } = page;
    const hasStory = story.steps.length > 0;
    const { note = "", sentence = "", difference } = comparison ?? {};

    const links = [
      ...(branches
        ? []
        : [{ kind: "numbers", words: this.showsTables ? "Show the timeline" : "Show the numbers" }]),
      ...(difference && !hasStory ? [{ kind: "difference", words: "Go to the difference" }] : []),
      ...(page.router.returnTo ? [{ kind: "return", words: "Stop comparing" }] : []),
    ];

    const showsSummary = !hasStory || (story.isOver && !player.isTicking);
    const title = player.info?.title ?? "";
    const ending = hasStory && showsSummary ? endOfEssentials(title) || lessonAfter(title).ending : "";
    // Without a story or a difference, the headline already has the sentence.
    const summary = showsSummary
      ? [note, sentence === content.text ? "" : sentence, ending].filter(Boolean)
      : [];
    const [detail = "", ...more] = summary;
    return {
      ...content,
      about: "",
      isAlone: !hasStory,
      lastAction: "",
      ...(!hasStory && !player.frame?.ended && { offer: STEP }),
      detail,
      ...(more.length > 0 && {
        sentences: more.map((text) => partsOf(text, content.stateOfCommand)),
        spoken: summary,
      }),
      links: content.answers.length ? [] : links,
    };
  }

  get wants() {
    const menu = this.branches ? [] : [{ label: "Protocols", render: () => renderChoices(this) }];
    return { picture: () => this.renderPicture(), menu };
  }

  renderPicture() {
    const { comparison, branches, page } = this;
    if (this.showsTables)
      return html`<playground-comparison-tables role="complementary" aria-label="Comparison" tabindex="0"
        .comparison=${comparison}></playground-comparison-tables>`;

    /** @param {number} side */
    const heading = (side) =>
      branches &&
      branchHeading(
        branches,
        side,
        (shown) => page.navigate((to) => this.showBranches(to, branches.all, shown)),
        (id) => page.reportErrors(this.continueWithBranch(id)),
      );
    /** @param {CustomEvent} event */
    const answer = ({ detail }) => page.reportErrors(page.runMode.do("answer", detail));

    const { survey, caption } = page.lessonPicture;
    return html`
      <playground-lanes trackless .survey=${survey} .caption=${caption} .player=${page.player}
        .renderKey=${page.player.revision} .headings=${branches ? heading : null}
        @answer=${answer}></playground-lanes>`;
  }

  /**
   * Continues with a branch.
   * @param {number} id
   */
  async continueWithBranch(id) {
    if (await this.page.returnToRun()) await this.page.act(["switchBranch", [id]]);
  }

  leave() {
    this.own = null;
    this.branches = null;
    this.showsTables = false;
  }
}

/** @param {string} key */
const builtIn = async (key) => ({ text: await lesson(key), lesson: key });
