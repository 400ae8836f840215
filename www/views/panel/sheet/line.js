// One line of the sheet: a rule with its switch or link, or a fixed line that can't be switched off.

import { html, nothing, svg } from "../../../ui/element.js";
import { lineText, withVariables } from "../../player/story/struck.js";

/** @import { RuleView, SheetLineView } from "../../../engine/types" */
/** @import { Sheet } from "./sheet.js" */

const SIGNS = {
  start: svg`<path class="start" d="M3.5 2.5v7L9 6z"></path>`,
  progress: svg`<path d="M3 1.5h6v1L3 9.5v1h6v-1L3 2.5z"></path>`,
  held: svg`<path d="M2 6.5l2.8 2.8L10 3"></path>`,
  refused: svg`<circle cx="6" cy="6" r="4.5"></circle><path d="M4 6h4"></path>`,
  overridden: svg`<path d="M6 1.5v5.5M6 10.3v.2"></path>`,
};
const SPOKEN = { held: "Passed.", refused: "Refused.", overridden: "Would have refused." };

/** @param {keyof typeof SIGNS | ""} name */
export const renderSign = (name) =>
  html`<span class="sign">${name && html`<svg viewBox="0 0 12 12" aria-hidden="true">${SIGNS[name]}</svg>`}</span>`;

/**
 * Identifies a line, which is a new object whenever the sheet is fetched.
 * @param {SheetLineView} line
 */
export const idOf = ({ rule, text, condition }) => rule ?? `${text} ${condition}`;

/**
 * @param {Sheet} sheet
 * @param {SheetLineView} line
 * @param {string} stop the sheet's tab stop
 */
export function renderLine(sheet, line, stop) {
  const id = idOf(line);
  const rule = sheet.lighting.rules.get(id);
  const tabIndex = id === stop ? 0 : -1;
  const point = (/** @type {Event} */ event) => sheet.onPoint(id, event);

  return html`
    <li class="${line.qualifies ? "indented" : ""} ${id === sheet.pointed ? "pointed" : ""}"
      @focusin=${point} @pointermove=${point}>
      ${rule ? renderRule(sheet, line, rule, tabIndex) : renderFixed(line, tabIndex)}
      ${line.condition ? html`<p class="condition">${withVariables(line.condition)}</p>` : nothing}
    </li>`;
}

/** @param {SheetLineView} line */
const renderWords = ({ number, text }) =>
  html`<span class="number">${number}</span><span class="words">${withVariables(text)}</span>`;

/**
 * @param {SheetLineView} line
 * @param {number} tabIndex
 */
function renderFixed(line, tabIndex) {
  return html`
    <p class="line" tabindex=${tabIndex} aria-description=${line.condition.replaceAll("`", "")}>${renderWords(line)}</p>`;
}

/**
 * @param {Sheet} sheet
 * @param {SheetLineView} line
 * @param {RuleView} rule
 * @param {number} tabIndex
 */
function renderRule(sheet, line, rule, tabIndex) {
  const { key, kind, on } = rule;
  const { verdict } = sheet.lit.find((lit) => lit.key === key) ?? {};
  const sign = verdict ?? (line.isGoodStart ? "start" : kind === "liveness" ? "progress" : "");
  const inactive = sheet.inSandbox && rule.inactiveWithout ? "inactive" : "";
  const link = sheet.linkOf(key);
  const description = [rule.words, verdict && SPOKEN[verdict], line.condition.replaceAll("`", "")];

  return html`
    <button class="line ${inactive} ${kind === "extra" ? "extra" : ""}"
      role=${link ? "link" : "switch"} aria-checked=${link ? nothing : on}
      aria-label=${link ? `${lineText(line)}: ${link}` : lineText(line)}
      aria-description=${description.filter(Boolean).join(" ")}
      aria-current=${key === sheet.current ? "true" : nothing} tabindex=${tabIndex}
      data-rule=${key} data-verdict=${verdict ?? nothing} @click=${() => sheet.emit("press", rule)}>
      ${renderWords(line)}${renderSign(sign)}<span class=${link ? "link" : "switch"}>${link}</span>
    </button>`;
}
