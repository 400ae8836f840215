// The side-by-side mode, which compares several protocols under the same failure, or two branches of one run.
// The player treats all sides as a single run that temporarily replaces the user's own.

import "../../compare/lanes.js";
import "../../compare/tables.js";
import { asWatched, COMPARISONS, defaultComparison } from "../../../content/comparisons.js";
import { START_TITLE } from "../../../content/scenarios.js";
import { decidesOneValue } from "../../../engine/terms.js";
import { html } from "../../../ui/element.js";
import { branchHeading } from "../../compare/branch-heading.js";
import { VisitingMode } from "../visiting-mode.js";
import { renderChoices } from "./choices.js";

/** @import { Source } from "../../../engine/engine.js" */
/** @import { Comparison, NamedBranch } from "../../../engine/types" */
/** @import { ShownBranches } from "../../compare/branch-heading.js" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */

export class ComparisonMode extends VisitingMode {
  keepsBranch = true;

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
  acts = {
    cancel: () => this.dismiss(),
    numbers: () => {
      this.showsTables = !this.showsTables;
      this.page.redraw();
    },
    difference: () => this.page.player.seekTime(this.comparison?.difference?.at ?? 0),
  };

  /** @returns {Comparison | undefined} */
  get comparison() {
    return this.page.player.info?.comparison;
  }

  get isOpen() {
    return this.comparison !== undefined;
  }

  /**
   * Compares the given branches, or else replays the current run with other protocols. From the unmodified
   * first scenario, it opens the first built-in comparison instead.
   * @param {NamedBranch[]} [branches]
   */
  async open(branches) {
    const { player, engine } = this.page;
    const { title = "", protocol, story = [], rival } = player.info ?? {};
    if (branches) return this.show(branches);
    if (this.isOpen) return;
    if (title === START_TITLE && player.frame?.onStory) return this.pick(COMPARISONS[0].key);

    const text = await engine.do("text");
    const isPlain = player.frame?.scriptDone && story.length === 0 && !rival;
    const hasLeader = protocol !== undefined && !decidesOneValue({ protocol });
    const watched = isPlain ? asWatched(text, player.at, hasLeader) : text;
    const source = { text: watched, beside: defaultComparison(protocol?.key ?? "") };
    this.own = { title: title || "Your current run", source };
    await this.visit(source);
  }

  /** Called when a comparison has been opened. */
  async receive() {
    const { title = "" } = this.comparison ?? {};
    this.showsTables = false;
    const isBuiltInComparison = COMPARISONS.some((one) => one.title === title);
    if (!isBuiltInComparison && !this.own)
      this.own = { title, source: { text: await this.page.engine.do("text") } };
    this.page.redraw();
    queueMicrotask(() => this.page.runMode.bar?.focusButton()); // wait for it to render
  }

  /**
   * Shows two branches: the requested pair, or by default the current branch and the newest other one.
   * @param {NamedBranch[]} all
   * @param {number[]} [shown] the IDs of the two branches
   */
  async show(all, shown) {
    const [here, other] = [...all].sort((a, b) => Number(b.current) - Number(a.current) || b.id - a.id);
    const ids = shown ?? [other.id, here.id];
    const { returnPoint } = this.page.runMode;
    const seen = returnPoint && this.branches ? returnPoint.visited : this.page.player.visited;
    this.branches = { all, shown: ids };
    await this.visit({ branches: ids.map((id) => all[id]), seen });
    await this.receive();
  }

  /** @param {string} key the key of a built-in comparison, or "own" */
  async pick(key) {
    const isBuiltIn = COMPARISONS.some((one) => one.key === key);
    const source = isBuiltIn ? await this.page.lesson.sourceOf(key) : this.own?.source;
    if (source) await this.visit(source);
  }

  /**
   * Sets the protocols to compare with the first one.
   * @param {string[]} others
   */
  async compareWith(others) {
    const source = { text: await this.page.engine.do("text"), beside: others };
    if (this.own) this.own.source = source;
    await this.visit(source);
  }

  /**
   * @param {Content} content
   * @returns {Content}
   */
  words(content) {
    const { comparison, branches, page } = this;
    const { story, player } = page;
    const hasStory = story.steps.length > 0;
    const { sentence = "", difference } = comparison ?? {};

    const links = [
      ...(branches
        ? []
        : [{ kind: "numbers", words: this.showsTables ? "Show the timeline" : "Show the numbers" }]),
      ...(difference && !hasStory ? [{ kind: "difference", words: "Go to the difference" }] : []),
      { kind: "cancel", words: "Stop comparing" },
    ];

    const showsSummary = hasStory ? story.isOver && !player.moving : sentence !== content.text;
    return {
      ...content,
      about: "",
      isAlone: !hasStory,
      detail: showsSummary ? sentence : "",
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
        (shown) => page.reportErrors(this.show(branches.all, shown)),
        (id) => page.reportErrors(this.take(id)),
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
  async take(id) {
    await this.dismiss();
    await this.page.act(["switchBranch", [id]]);
  }

  /**
   * Returns to the single run. A run that was opened as a comparison is reopened with only its first
   * protocol.
   */
  async dismiss() {
    const { runMode, engine, open } = this.page;
    if (runMode.returnPoint) await super.dismiss();
    else await open({ text: await engine.do("text"), beside: [] }, false);
    runMode.bar?.focusButton();
  }

  close() {
    this.own = null;
    this.branches = null;
  }
}
