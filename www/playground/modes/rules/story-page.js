// A rule's story on the Rules page: its question, above the run, the fork or the answer.

import { html, nothing } from "../../../ui/element.js";
import { windowSize } from "../../../ui/media-queries.js";
import { templateWithNames } from "../../../ui/names.js";
import { toStep } from "../../../views/player/controls.js";
import { isCrowded } from "../../../views/player/story/pair.js";
import { lineText, renderStruckLines } from "../../../views/player/story/struck.js";
import { fetchAnswers, renderAnswers } from "./answer.js";
import { ANSWER, backLink, boxesOf, NEXT_RULE, renderLink } from "./bar-content.js";
import { forkOf, renderEarlier } from "./fork.js";

/** @import { SheetLineView } from "../../../engine/types" */
/** @import { RulesMode } from "./mode.js" */

export class StoryPage {
  /**
   * What the user has chosen to see in place of the run, and at which moment. Any move through the run uncovers it.
   * @type {{ kind: "answer" | "earlier", moment: string } | null}
   */
  cover = null;
  /** @type {import("./answer-content.js").Answer[]} */
  answers = [];

  /** @param {RulesMode} mode */
  constructor(mode) {
    this.mode = mode;
    this.page = mode.page;
  }

  get moment() {
    const { frame } = this.page.player;
    return `${frame?.line} ${frame?.position} ${frame?.pause?.line}`;
  }

  /** False while the sandbox or a search has taken over from the story. */
  get isInFront() {
    const { sandbox, modes } = this.page;
    return !sandbox.isChosen && !modes.loaded.get("counterexample")?.isOpen;
  }

  get showsAnswer() {
    return this.cover?.kind === "answer" && this.isInFront;
  }

  get fork() {
    return this.isInFront && !this.showsAnswer ? forkOf(this.page) : null;
  }

  /** @param {"answer" | "earlier" | null} kind */
  coverWith(kind) {
    this.cover = kind && { kind, moment: this.moment };
    this.page.redraw();
  }

  onFrame() {
    if (this.cover && this.cover.moment !== this.moment) this.coverWith(null);
  }

  toAnswer() {
    const { player, story, modes } = this.page;
    modes.loaded.get("counterexample")?.leave();
    return player.move(async (cursor) => {
      if (player.isTicking) await toStep(cursor, (story.step ?? story.steps[0]).line);
      this.answers = await fetchAnswers(this.mode);
      this.coverWith("answer");
    });
  }

  /**
   * @param {import("../../../views/player/cursor.js").Cursor} cursor
   * @param {number} line
   */
  async toStep(cursor, line) {
    await toStep(cursor, line);
    this.coverWith(null);
  }

  /** Goes back and forth between the start of the story and its restored ending. */
  switchRule() {
    const { player, story } = this.page;
    return player.move((cursor) => {
      if (this.cover?.kind === "earlier") return this.coverWith(null);

      const isOff = !cursor.frame.inEnding && !this.showsAnswer;
      const ending = isOff ? cursor.info.struck?.pairs[0]?.[1] : undefined;
      return this.toStep(cursor, ending ?? story.steps[0].line);
    });
  }

  /**
   * Lets each caption select its picture. The captions cover the labels of the radio buttons.
   * @param {Event} event
   */
  onClick = (event) => {
    const isIn = (/** @type {string} */ selector) =>
      event.composedPath().some((target) => target instanceof Element && target.matches(selector));
    if (isIn(".earlier-caption")) this.coverWith("earlier");
    else if (isIn("[part=narration]")) this.coverWith(null);
  };

  /** @param {unknown} run the story bar, the picture and the steps */
  render(run) {
    const { fork, showsAnswer, page } = this;
    const forkView = windowSize() === "roomy" ? "fork" : "flip";
    const view = showsAnswer ? "answer" : fork ? forkView : "run";
    const isFlipped = view === "flip" && this.cover?.kind === "earlier";

    /** @type {(kind: "earlier" | null, label?: string) => unknown} */
    const radio = (kind, label) =>
      view === "flip"
        ? html`<input type="radio" name="side" aria-label=${label} .checked=${isFlipped === (kind !== null)}
            @change=${() => this.coverWith(kind)}>`
        : nothing;

    const earlierPane =
      fork &&
      html`
      <label class="pane earlier" ?data-failure=${fork.frame.isHarmed}>${radio("earlier", fork.label)}</label>`;

    return html`
      <div class="rule-story" data-view=${view} ?data-flipped=${isFlipped}
        ?data-crowded=${isCrowded(fork?.frame.nodes.length ?? 0)} @click=${view === "flip" ? this.onClick : nothing}>
        <section class="question" aria-label="Question">${this.renderQuestion(isFlipped)}</section>
        <section class="panes" aria-label=${view === "flip" ? "Picture to show" : nothing}>
          ${earlierPane}
          <label class="pane live">${radio(null, fork?.liveLabel)}</label>
        </section>
        ${showsAnswer ? renderAnswers(this.mode, this.answers) : nothing}
        ${run}
        ${fork ? renderEarlier(page, fork) : nothing}
      </div>`;
  }

  /** @param {boolean} isFlipped */
  renderQuestion(isFlipped) {
    const { mode, page } = this;
    const { info } = page.player;
    return html`
      <h2 dir="auto" ?hidden=${!info?.title}>${templateWithNames(info?.title, info)}</h2>
      <ul>${info?.struck?.lines.map((line) => this.renderRule(line, isFlipped))}</ul>
      <div class="ways">
        ${mode.keys.length > 0 ? renderLink(page, backLink(mode), "previous") : nothing}
        ${mode.offersNextRule ? renderLink(page, NEXT_RULE, "next") : nothing}
      </div>`;
  }

  /**
   * Renders a rule as the picture on screen has it.
   * @param {SheetLineView} line
   * @param {boolean} isFlipped
   */
  renderRule(line, isFlipped) {
    const { player, runMode, reportErrors } = this.page;
    const { off = [], extra = [], onStory } = (isFlipped ? this.fork?.frame : player.frame) ?? {};
    const isChanged = !this.showsAnswer && [...off, ...extra].some(({ key }) => key === line.rule);
    const isOn = isChanged === player.info?.struck?.isAdded;
    const box = boxesOf(this.mode).find(({ lines }) => lines.some(({ rule }) => rule === line.rule));

    return html`
      <li>
        <b>${box?.title}</b>${renderStruckLines({ lines: [line], isOn })}
        <button role="switch" aria-checked=${isOn} aria-label=${lineText(line)} ?disabled=${!onStory || !this.isInFront}
          @click=${() => reportErrors(runMode.do("switch"))}></button>
      </li>`;
  }

  /** Renders the story's steps, which end with the answer if it's about a rule. */
  renderSteps() {
    const { page, showsAnswer } = this;
    const { steps, now } = page.story;
    const ending = steps.findIndex(({ line }) => line > (page.player.info?.struck?.restoresAt ?? 0));
    const { step: earlier } = this.fork ?? {};
    const parts = { [ending]: "ending" };
    if (earlier !== undefined)
      Object.assign(parts, { [now]: `${parts[now] ?? ""} live`, [earlier]: "earlier" });

    const choose = (/** @type {CustomEvent<number>} */ { detail }) =>
      page.reportErrors(page.player.move((cursor) => this.toStep(cursor, detail)));
    return html`
      <playground-steps .steps=${steps} .now=${showsAnswer ? steps.length : now} .parts=${parts}
        @step=${choose}></playground-steps>
      ${this.mode.keys.length > 0 ? renderLink(page, ANSWER, "plain to-answer") : nothing}`;
  }
}
