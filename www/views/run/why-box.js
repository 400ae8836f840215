// The “Why?” box, which explains a value or an event as a chain of causes, most recent first. The selected
// cause is also highlighted on the stage and in the timeline.
//
// A violation is explained all at once instead, in a few sentences that each lead to their moment.

import { renderCitation } from "../../content/citations.js";
import { bookmarkOf } from "../../engine/bookmark.js";
import { ignoreSuperseded } from "../../engine/errors.js";
import { BaseElement, css, define, html, nothing } from "../../ui/element.js";
import { counted, formatMoment } from "../../ui/format.js";
import { isCramped } from "../../ui/media-queries.js";
import { templateWithNames } from "../../ui/names.js";
import { base, controls, scrolling } from "../../ui/styles.js";
import { chipStyles, withChips } from "../player/chips.js";
import { commandStates } from "../player/commands.js";
import { VIOLATION } from "../player/story/content.js";

/** @import { RunElement } from "./run-element.js" */
/** @import { Explanation, Frame, Look, Why, WhyStep } from "../../engine/types" */

/** How many causes are shown at once. */
const MAX_VISIBLE = 3;
const VERDICTS = { held: "held", refused: "refused", overridden: "would have refused, but is off" };

export class WhyBox extends BaseElement {
  static properties = {
    why: { attribute: false },
    selected: { attribute: false },
    said: { attribute: false },
    position: { attribute: false },
  };

  static styles = [
    base,
    controls,
    chipStyles,
    css`
      :host {
        padding: 0 12px 12px 34px;
        background: var(--ground);
        ${scrolling}
        font-size: var(--s1);
        line-height: 1.45;
      }
      header {
        position: sticky;
        top: 0;
        display: flex;
        align-items: start;
        gap: 10px;
        background: var(--ground);
      }
      h2 {
        flex: 1;
        font-size: var(--s1);
        font-weight: 600;
        padding-top: 4px;
        overflow-wrap: anywhere;
      }
      header button {
        min-height: 30px;
        padding: 0 9px;
      }
      ol,
      ul {
        display: grid;
        gap: 8px;
        margin-top: 8px;
      }
      li {
        padding: 2px 0 2px 10px;
        border-left: 3px solid var(--line);
        overflow-wrap: anywhere;
      }
      li.hand {
        border-left-color: var(--ink);
      }
      .rule {
        color: var(--dim);
        font-size: var(--s1);
      }
      .because {
        color: var(--dim);
      }
      .moves {
        display: flex;
        flex-wrap: wrap;
        gap: 6px;
        margin-top: 5px;
      }
      .moves button {
        min-height: 30px;
        font-size: var(--s1);
        padding: 2px 10px;
        text-align: left;
      }
      summary {
        cursor: pointer;
        color: var(--dim);
        font-size: var(--s1);
        min-height: 28px;
        padding-top: 5px;
      }
      .chain h2 {
        font-size: var(--s2);
        padding-top: 2px;
      }
      .chain ol {
        gap: 2px;
        margin-top: 4px;
      }
      .chain li {
        padding: 0;
      }
      .chain li.fault {
        border-left-color: var(--red);
      }
      .chain li button {
        display: block;
        width: 100%;
        min-height: 0;
        padding: 5px 8px 5px 10px;
        border: 0;
        border-radius: 0 8px 8px 0;
        background: none;
        font-size: var(--s2);
        line-height: 1.35;
        text-align: left;
      }
      .chain li button:is(:hover, [aria-current]) {
        background: color-mix(in srgb, var(--ink) 7%, transparent);
      }
      .chain .when {
        color: var(--dim);
        font-size: var(--s1);
        white-space: nowrap;
        text-decoration-line: underline;
        text-decoration-thickness: 1px;
        text-decoration-color: var(--edge);
        text-underline-offset: 0.28em;
      }
      .chain .rule {
        padding: 0 0 5px 10px;
      }
      @container (height < 820px) {
        .chain li button {
          font-size: var(--s1);
        }
      }
      h3 {
        font-size: var(--s1);
        font-weight: 600;
        margin: 10px 0 0;
      }
    `,
  ];

  /**
   * Caches the last highlighted frame.
   * @type {{ frame: Frame, step: WhyStep, marked: Frame } | null}
   */
  marked = null;

  /** @param {Pick<RunElement, "run" | "player" | "presenter" | "redraw">} page */
  constructor(page) {
    super();
    /** @type {Why | null} */
    this.why = null;
    /** The selected cause. */
    this.selected = 0;
    /**
     * The rules' decisions in the selected event.
     * @type {Explanation | null}
     */
    this.said = null;
    /** The playhead's position. */
    this.position = 0;
    /** @type {import("../../engine/bookmark.js").Bookmark} where the user asked */
    this.askedAt = { at: 0, position: 0 };
    this.page = page;
  }

  /** @param {string} about such as "n1.term", "leader", "event 12" or "violation" */
  async ask(about) {
    const { frame } = this.page.player;
    this.why = await this.page.run.do("why", about);
    if (frame) this.askedAt = bookmarkOf(frame);
    await this.select(isViolation(this.why) ? -1 : 0);
  }

  /**
   * Selects another cause.
   * @param {number} selected
   */
  async select(selected) {
    this.selected = selected;
    const { step } = this;
    this.said = (step && (await this.page.run.do("explain", step.position).catch(ignoreSuperseded))) ?? null;
    this.page.redraw();
  }

  /** @returns {WhyStep | null} */
  get step() {
    return this.why?.steps[this.selected] ?? null;
  }

  close() {
    this.why = null;
    this.said = null;
    this.page.redraw();
  }

  /**
   * Goes to one sentence of a violation's chain.
   * @param {number} index
   */
  visit(index) {
    this.selected = index;
    if (this.step) this.page.player.seek(this.step.position).catch(ignoreSuperseded);
  }

  /**
   * Returns the picture of a frame, with the servers involved in the selected cause highlighted. A violation
   * stays marked.
   * @param {Frame} plain
   * @returns {Frame}
   */
  highlighted(plain) {
    const { step, why } = this;
    const frame = this.page.presenter.impact?.picture ?? plain;
    this.position = frame.position;
    if (!step || (isViolation(why) && step.position !== frame.position)) return frame;

    if (this.marked?.frame === frame && this.marked.step === step) return this.marked.marked;

    const endpoints = [step.place, step.message?.from ?? null].filter((endpoint) => endpoint !== null);
    /** @type {Look[]} */
    const looks = endpoints.map((place) => ({ kind: "place", place }));
    const marked = { ...frame, looks: [...frame.looks, ...looks] };

    this.marked = { frame, step, marked };
    return marked;
  }

  get byHand() {
    return this.page.player.info?.byHand ?? false;
  }

  /**
   * Renders a sentence with its commands in the states that the picture shows.
   * @param {string} sentence
   */
  withChips(sentence) {
    return withChips(sentence, commandStates(this.page.presenter.impact?.picture ?? this.page.player.frame));
  }

  render() {
    return templateWithNames(this.renderCauses(), this.page.player.info);
  }

  renderCauses() {
    const { why, selected } = this;
    if (!why) return nothing;
    if (isViolation(why)) return this.renderChain(why);

    const first = Math.max(0, selected - MAX_VISIBLE + 1);
    const visible = why.steps.slice(first, selected + 1);
    return html`
      <section aria-label="Why">
        <header>
          <h2>${title(why, this.byHand)}</h2>
          <button aria-label="Close" @click=${() => this.close()}>✕</button>
        </header>
        ${why.steps.length === 0 ? html`<p>It has been this way since the start of the run.</p>` : nothing}
        <ol start=${first + 1}>${visible.map((step, n) => this.renderStep(step, first + n))}</ol>
        ${this.renderMissing(why.lacks)}
      </section>`;
  }

  /**
   * A new question starts at its first cause, however far the last one was scrolled.
   * @param {import("lit").PropertyValues} changed
   */
  updated(changed) {
    if (!changed.has("why")) return;

    this.scrollTop = 0;
    if (!isCramped()) return;

    // The box opens below the window's edge, and may be higher than the window.
    this.scrollIntoView({ block: "nearest" });
    this.renderRoot.querySelector("header")?.scrollIntoView({ block: "nearest" });
  }

  /** @param {Why} why */
  renderChain({ steps }) {
    const { askedAt, position } = this;

    /**
     * @param {WhyStep} step
     * @param {number} index
     */
    const renderSentence = (step, index) => {
      const isHere = index === this.selected && step.position === position;
      return html`
        <li class=${step.rule ? "fault" : ""}>
          <button aria-current=${isHere ? "step" : nothing} @click=${() => this.visit(index)}>
            ${this.withChips(step.text)} <span class="when">${formatMoment(step, this.byHand)}</span>
          </button>
          ${step.rule ? html`<p class="rule">The rule: ${renderRule(step.rule)}</p>` : nothing}
        </li>`;
    };

    const back = html`<button aria-label="Back to the failure" @click=${() => this.goBack()}>Back</button>`;

    return html`
      <section class="chain" aria-label="Why">
        <header>
          <h2>Why it happened</h2>
          ${position === askedAt.position ? nothing : back}
          <button aria-label="Close" @click=${() => this.close()}>✕</button>
        </header>
        <ol aria-live="polite">${steps.map(renderSentence)}</ol>
      </section>`;
  }

  /**
   * Returns to the moment at which the user asked. The button that does this disappears, so the focus moves
   * on.
   */
  async goBack() {
    /** @type {HTMLElement | null} */ (this.renderRoot.querySelector("li:last-child button"))?.focus();
    await this.page.player.move((cursor) => cursor.seekBookmark(this.askedAt)).catch(ignoreSuperseded);
    this.selected = -1;
  }

  /**
   * @param {WhyStep} step
   * @param {number} index
   */
  renderStep(step, index) {
    const isSelected = index === this.selected;
    const hasCause = isSelected && this.why?.steps[index + 1];

    const because = step.because ? html`<span class="because">Because ${step.because}:</span> ` : nothing;
    const seek = () => this.page.player.seek(step.position).catch(ignoreSuperseded);
    const toCause = html`<button class="next" @click=${() => this.select(index + 1)}>Show the cause</button>`;
    const back = html`<button @click=${() => this.select(index)}>Back to this step</button>`;

    return html`
      <li class=${isSelected ? "hand" : ""} aria-current=${isSelected ? "step" : nothing}>
        ${because}${this.withChips(step.text)}
        ${step.rule ? html`<p class="rule">${renderRule(step.rule)}</p>` : nothing}
        ${isSelected ? this.renderRules(step) : nothing}
        <div class="moves">
          <button @click=${seek}>Go to ${formatMoment(step, this.byHand)}</button>
          ${hasCause ? toCause : nothing}
          ${index < this.selected ? back : nothing}
        </div>
      </li>`;
  }

  /**
   * Renders the explanations of all the rules that applied in an event.
   * @param {WhyStep} step
   */
  renderRules(step) {
    const { said } = this;
    if (said?.position !== step.position || said.sentences.length === 0) return nothing;

    return html`
      <details>
        <summary>${counted(said.sentences.length, "rule")} applied</summary>
        <ul>${said.sentences.map(renderDecision)}</ul>
      </details>`;
  }

  /** @param {string[]} lacks */
  renderMissing(lacks) {
    if (lacks.length === 0) return nothing;
    return html`
      <h3>What's still missing</h3>
      <ul>${lacks.map((line) => html`<li>${this.withChips(line)}</li>`)}</ul>`;
  }
}

/**
 * Renders a rule's text, followed by its source if it has one.
 * @param {NonNullable<WhyStep["rule"]>} rule
 */
function renderRule({ words, source }) {
  return html`${words}${source ? html` · ${renderCitation(source)}` : nothing}`;
}

/**
 * Renders what one rule decided, with the rule's text and source.
 * @param {Explanation["sentences"][number]} decision
 */
function renderDecision({ text, verdict, rule }) {
  const source = rule.source ? html`, ${renderCitation(rule.source)}` : nothing;
  return html`<li>${text} <span class="rule">(${VERDICTS[verdict]}: ${rule.words}${source})</span></li>`;
}

/**
 * Returns the box's heading.
 * @param {Why} why
 * @param {boolean} byHand
 */
function title({ about, value, steps: [first] }, byHand) {
  const when = first ? formatMoment(first, byHand) : "";
  if (!value) return `What happened at ${when || "that event"}`;
  const subject = about.replace(/^(\w+)\.op\[(\d+)\]\.outcome$/, "The outcome of $1’s request $2");
  return `${subject} is ${value}${when ? `, since ${when}` : ""}`;
}

/**
 * Whether an answer is about a violation: the most serious one, or the one in a row of the feed.
 * @param {Why | null} why
 */
function isViolation(why) {
  return why?.about.split(" ")[0] === VIOLATION;
}

define("playground-why", WhyBox);
