// The Rules tab, which lists the protocol's rules and options. Each rule says what breaks without it, and has a
// button that shows it, a switch, its source, and links to the events in which it applied.

import { repeat } from "lit/directives/repeat.js";
import { renderCitation } from "../../content/citations.js";
import { BaseElement, css, define, html, nothing } from "../../ui/element.js";
import { counted } from "../../ui/format.js";
import { FocusKeeper } from "../../ui/keep-focus.js";
import { base, controls } from "../../ui/styles.js";
import { meterStyles, meterTemplate } from "./liveness-meter.js";
import { optionSetter, renderCode, renderOption, renderSwitch } from "./option-list.js";
import { tabStyles } from "./tab-styles.js";

/** @import { Info, RuleView } from "../../engine/types" */
/** @import { PanelView, Sender } from "./panel.js" */

const VERDICT_LABELS = { held: "applied", refused: "refused", overridden: "would have refused" };

/**
 * The rule filters. Rules that aren't part of the protocol are listed only on request, or while they're on.
 * @type {Record<string, { words: string, holds: (rule: RuleView) => boolean }>}
 */
const KINDS = {
  now: { words: "This step", holds: ({ now }) => now !== null },
  off: { words: "Off", holds: ({ on, kind }) => !on && kind !== "extra" },
  extra: { words: "Non-standard", holds: ({ kind }) => kind === "extra" },
};

/** The filter that only lists the options. */
const OPTIONS = "options";

/** @param {RuleView} rule */
function isListed({ kind, on }) {
  return kind !== "extra" || on;
}

/**
 * @param {PanelView} view
 * @param {Sender} send
 */
export function rulesTab({ rules, options, info, frame, hasTools }, send) {
  return html`
    <playground-rules .rules=${rules} .options=${options} .info=${info} .frame=${frame} .send=${send}
      .hasTools=${hasTools}></playground-rules>`;
}

/**
 * Returns the rules or options that contain every word of `text`.
 * @template {{ key: string, words: string, source: string }} T
 * @param {T[]} items
 * @param {string} text
 */
function matching(items, text) {
  const wanted = text.toLowerCase().split(/\s+/).filter(Boolean);
  return items.filter(({ key, words, source }) =>
    wanted.every((word) => `${key} ${words} ${source}`.toLowerCase().includes(word)),
  );
}

/**
 * Returns the condition under which a rule makes a difference, as a sentence.
 * @param {string} needs
 */
function conditionOf(needs) {
  return `Only matters with ${needs[0].toLowerCase()}${needs.slice(1).replace(/\.$/, "")}.`;
}

/**
 * Returns the tooltip for a rule's switch.
 * @param {RuleView} rule
 */
function titleOf({ kind, on }) {
  if (kind === "extra") return on ? "Switch this rule off again" : "Switch this rule on and replay the run";
  return on ? "Switch this rule off and replay the run" : "Switch this rule back on";
}

class RulesTab extends BaseElement {
  static properties = {
    rules: { attribute: false },
    options: { attribute: false },
    info: { attribute: false },
    frame: { attribute: false },
    text: { attribute: false },
    kind: { attribute: false },
  };

  static styles = [
    base,
    controls,
    tabStyles,
    meterStyles,
    css`
      .find {
        position: sticky;
        top: -10px;
        z-index: 1;
        margin: 0 -4px;
        padding: 6px 4px 8px;
        background: var(--ground);
        display: flex;
        flex-wrap: wrap;
        gap: 6px;
      }
      .find input {
        flex: 1 1 110px;
        min-width: 0;
        min-height: 32px;
        padding: 2px 9px;
      }
      .body:focus {
        outline: none;
      }
      .find button {
        padding: 2px 8px;
      }
      .rule,
      .option {
        padding: 10px 0;
        border-bottom: 1px solid var(--line);
        display: grid;
        grid-template-columns: minmax(0, 1fr) auto;
        align-items: baseline;
        gap: 2px 8px;
        overflow-wrap: anywhere;
      }
      h2 {
        font-size: var(--s2);
      }
      .words {
        font-weight: 650;
      }
      .meta,
      .rule.inactive {
        color: var(--dim);
      }
      .rule.inactive .words {
        font-weight: 400;
      }
      .changed {
        font-weight: 700;
        color: var(--ink);
      }
      .rule.now {
        box-shadow:
          -10px 0 var(--ground),
          -13px 0 var(--ink);
      }
      .applied {
        font-weight: 600;
        color: var(--ink);
      }
      .about,
      .progress {
        grid-column: 1 / -1;
      }
      .about button {
        min-height: 24px;
        margin-right: 6px;
        color: var(--ink);
        font-weight: 600;
      }
      .option :is(select, input) {
        min-height: 28px;
        padding: 0 6px;
      }
      .option input {
        width: 96px;
      }
      code {
        font: inherit;
        font-style: italic;
      }
      .firings {
        display: flex;
        align-self: end;
        justify-content: end;
      }
      button.firing {
        min-width: 28px;
        min-height: 24px;
        padding: 0;
        text-align: center;
        text-decoration: none;
        font-size: var(--s2);
        color: var(--ink);
      }
      [role="switch"] {
        display: inline-flex;
        align-items: center;
        gap: 6px;
        align-self: start;
        min-height: 28px;
        padding: 0 2px 0 6px;
        border: 0;
        background: none;
        color: var(--dim);
      }
      .knob {
        width: 26px;
        height: 15px;
        border-radius: 8px;
        border: 1.5px solid currentColor;
        position: relative;
      }
      .knob::after {
        content: "";
        position: absolute;
        top: 1.5px;
        left: 2px;
        width: 9px;
        height: 9px;
        border-radius: 50%;
        background: currentColor;
      }
      [aria-checked="true"] .knob {
        background: var(--dim);
        border-color: var(--dim);
      }
      [aria-checked="true"] .knob::after {
        left: 12px;
        background: var(--ground);
      }
    `,
  ];

  /** @type {Sender} */
  send = () => () => {};
  hasTools = true;
  focused = new FocusKeeper();

  constructor() {
    super();
    /** @type {RuleView[]} */
    this.rules = [];
    /** @type {import("../../engine/types").OptionView[]} */
    this.options = [];
    /** @type {Info | null} */
    this.info = null;
    /** @type {import("../../engine/types").Frame | null} */
    this.frame = null;
    this.text = "";
    /** The selected filter: a key of KINDS, OPTIONS, or an empty string. */
    this.kind = "";
  }

  willUpdate() {
    this.focused.remember(this.renderRoot);
  }

  updated() {
    this.focused.restore();
  }

  render() {
    const { info, text, kind } = this;
    if (!info) return nothing;

    const rules = kind === OPTIONS ? [] : matching(this.rules, text).filter(KINDS[kind]?.holds ?? isListed);
    const options = kind in KINDS ? [] : matching(this.options, text);
    const found = `${counted(rules.length, "rule")} and ${counted(options.length, "option")}`;
    const hasNoMatch = this.rules.length > 0 && rules.length + options.length === 0;
    const extraHint = html`
      <p class="hint">
        Rules that ${info.protocol.name} doesn't have. Switch one on to see what it changes.
      </p>`;
    const keyOf = (/** @type {{ key: string }} */ { key }) => key;

    return html`
      <div class="find" role="search">
        <input type="text" aria-label="Find a rule" placeholder="Find a rule" .value=${text} maxlength="60"
          autocomplete="off" spellcheck="false" @input=${this.onText}>
        ${this.renderFilter(OPTIONS, "Options")}
        ${Object.keys(KINDS).map((key) => this.renderKind(key))}
      </div>
      <p class="sr" role="status">${text || kind ? found : ""}</p>
      ${kind === "extra" ? extraHint : nothing}
      <ul class="body" tabindex="-1" aria-label="Rules">
        ${repeat(rules, keyOf, (rule) => this.renderRule(rule))}
      </ul>
      ${options.length > 0 && rules.length > 0 ? html`<h2>Options</h2>` : nothing}
      <ul aria-label="Options">${repeat(options, keyOf, (option) => renderOption(option, this.send))}</ul>
      ${hasNoMatch ? html`<p class="hint">No rules match.</p>` : nothing}`;
  }

  /**
   * Renders the filter for a kind of rule. Not every protocol has non-standard ones.
   * @param {string} key a key of KINDS
   */
  renderKind(key) {
    const count = this.rules.filter(KINDS[key].holds).length;
    if (key === "extra" && count === 0) return nothing;
    return this.renderFilter(key, `${KINDS[key].words} ${count}`);
  }

  /**
   * @param {string} key
   * @param {string} label
   */
  renderFilter(key, label) {
    return html`<button aria-pressed=${this.kind === key} @click=${() => this.onKind(key)}>${label}</button>`;
  }

  /** @param {RuleView} rule */
  renderRule(rule) {
    const { key, words, on, kind, now, inactiveWithout } = rule;
    const isChanged = on === (kind === "extra");
    if (inactiveWithout && !isChanged) return this.renderInactive(rule, inactiveWithout);

    const counts = [
      rule.held ? `applied ${rule.held}` : "",
      rule.refused ? `refused ${rule.refused}` : "",
      rule.overridden ? `would have refused ${rule.overridden}` : "",
    ].filter(Boolean);
    const state = { label: `Rule: ${words}`, title: titleOf(rule), isOn: on, isChanged };
    const here = now ? html` · <span class="applied">${VERDICT_LABELS[now]} here</span>` : nothing;
    const meter =
      kind === "liveness" && !on && this.info
        ? meterTemplate(this.frame, this.info.byHand, this.send)
        : nothing;

    return html`
      <li class="rule ${counts.length > 0 ? "" : "silent"} ${now ? "now" : ""}">
        <p class="words">${words}</p>
        ${renderSwitch(state, this.send("rule", [key, !on]))}
        ${kind === "extra" ? html`<p class="about">${rule.whenOff}</p>` : this.renderConsequence(rule)}
        ${meter}
        <p class="meta">${renderCitation(rule.source)}${counts.map((count) => ` · ${count}`)}${here}</p>
        <span class="firings">
          ${rule.before ? this.renderFiring(rule, false) : nothing}
          ${rule.after ? this.renderFiring(rule, true) : nothing}
        </span>
      </li>`;
  }

  /**
   * Renders a rule that can't apply with the run's options. It has a button that sets the option instead of a switch.
   * @param {RuleView} rule
   * @param {import("../../engine/types").OptionSetting} setting
   */
  renderInactive({ words }, { option, value }) {
    return html`
      <li class="rule silent inactive">
        <p class="words">${words}</p>
        <span>inactive</span>
        <p class="about">
          This run's options don't use it.
          <button class="plain" @click=${optionSetter(this.send, option, value)}>
            Set ${option} to ${value}
          </button>
        </p>
      </li>`;
  }

  /**
   * Renders what goes wrong without a rule, and the buttons that show it. A search can only find a violation of
   * safety, so any other rule is tried in the current run.
   * @param {RuleView} rule
   */
  renderConsequence({ key, whenOff, invariant, needs, kind, on }) {
    /**
     * @param {string} label
     * @param {() => void} act
     */
    const button = (label, act) => html`<button class="plain" @click=${act}>${label}</button>`;
    const search = (/** @type {boolean} */ own) => this.send("breaks", { keys: [key], own });
    const canSearch = this.hasTools && kind === "safety";

    return html`
      <p class="about">
        <span class="dim">Without this rule:</span> ${whenOff}
        ${invariant ? html`That can violate <b>${invariant}</b>.` : nothing}
        ${needs ? renderCode(conditionOf(needs)) : nothing}
        ${canSearch ? button("Show what breaks", search(false)) : nothing}
        ${canSearch && !on ? button("Break it yourself", search(true)) : nothing}
        ${!canSearch && on ? button("Try without it", this.send("rule", [key, false])) : nothing}
      </p>`;
  }

  /**
   * Renders the button that jumps to the next or previous event in which the rule applied.
   * @param {RuleView} rule
   * @param {boolean} forward
   */
  renderFiring({ key, words }, forward) {
    const [label, title] = forward
      ? ["Next time", "Go to the next time it applies"]
      : ["Previous time", "Go to the last time it applied"];
    return html`
      <button class="plain firing" aria-label="${label}: ${words}" title=${title}
        @click=${this.send("firing", [key, forward])}>${forward ? "›" : "‹"}</button>`;
  }

  /** @param {Event} event */
  onText(event) {
    this.text = /** @type {HTMLInputElement} */ (event.target).value;
  }

  /** @param {string} key a key of KINDS, or OPTIONS */
  onKind(key) {
    this.kind = this.kind === key ? "" : key;
  }
}

define("playground-rules", RulesTab);
