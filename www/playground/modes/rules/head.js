// The corner of the Rules page. It introduces the sheet, and then describes the line that the user points at or the
// event that they have stepped to. Its height is fixed, so nothing else moves.

import { renderCitation } from "../../../content/citations.js";
import { questionOf } from "../../../content/rule-stories.js";
import { css, html, nothing, unsafeCSS } from "../../../ui/element.js";
import { withNames } from "../../../ui/names.js";
import { scrolling } from "../../../ui/styles.js";
import { courseUrl } from "../../../ui/urls.js";
import { CAN_POINT } from "../../../views/panel/sheet/layouts.js";
import { lineText, withVariables } from "../../../views/player/story/struck.js";

/** @import { RuleView, SheetLineView } from "../../../engine/types" */
/** @import { RulesMode } from "./mode.js" */

export const headStyles = css`
  .rules-head {
    display: grid;
    grid-template: none / minmax(0, 1fr);
    grid-auto-rows: max-content;
    gap: 4px;
    background: var(--ground);
    color: var(--dim);
    font-size: var(--s1);
    line-height: 1.3;
  }
  .rules-head .source {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .rules-head h2 {
    color: var(--ink);
    font-size: min(var(--s3), 5.3cqw);
    letter-spacing: -0.02em;
    line-height: 1.2;
  }
  .rules-head .to-questions {
    color: var(--ink);
    text-decoration-color: var(--edge);
    text-underline-offset: 0.28em;
    white-space: nowrap;
  }
  .rules-head b {
    color: var(--ink);
    font-weight: 650;
  }
  .rules-head .exactly {
    display: inline-block;
    margin-top: 2px;
    padding: 4px 9px;
    border-radius: 8px;
    background: var(--press);
    color: var(--ink);
  }
  /* An unusually long text covers the edge of the stage instead of being cut off. */
  .head:has(> .rules-head) {
    z-index: 1;
  }

  main.rules-head {
    --s3: 20px;
    grid-area: words;
    min-height: 0;
    padding: 0 clamp(16px, 3vw, 34px) 4px;
    overflow-x: hidden;
    ${scrolling}
  }
  @media ${unsafeCSS(CAN_POINT)} {
    main.rules-head {
      height: 6.6em;
    }
  }
`;

/**
 * Returns null wherever the live headline says more.
 * @param {RulesMode} mode
 */
export function renderHead(mode) {
  const content = renderContent(mode);
  if (mode.page.screen().name === "sheet") return html`<main class="rules-head">${content}</main>`;

  return content && html`<div class="rules-head">${content}</div>`;
}

/** @param {RulesMode} mode */
function renderContent({ page, sheet, sheetPage }) {
  const { info } = page.player;
  const { followsRun, selected, protocol } = sheetPage;
  const pointed = matchMedia(CAN_POINT).matches && sheet?.pointed;
  const { line, rule } = sheet?.find(pointed || (followsRun ? "" : selected)) ?? {};
  if (line) return rule ? renderRule(protocol, line, rule) : renderFixed(line);

  const { card } = page.sandbox.stepper;
  if (followsRun)
    return (
      card &&
      html`<p>Event ${card.position}</p><h2>${withNames(card.title, info)}</h2><p>${card.rule?.words}</p>`
    );

  const orStep =
    page.screen().name === "sheet" ? "" : ", or step through the run and watch the rules light up";
  return html`
    <p class="source">After ${renderCitation(sheet?.lighting.sheet?.source ?? "the paper")}</p>
    <h2>This is ${info?.protocol.name}, rule by rule.</h2>
    <p>Switch off a rule to see what goes wrong without it${orStep}.
      <a class="to-questions" href=${courseUrl("questions")}>All questions</a></p>`;
}

/**
 * @param {string} protocol
 * @param {SheetLineView} line
 * @param {RuleView} rule
 */
function renderRule(protocol, { condition }, { key, kind, source, words, whenOff }) {
  const citation = html`<p class="source" title=${source}>${renderCitation(source)}</p>`;
  const question = questionOf(protocol, key);
  if (question) return html`${citation}<h2>${question}</h2>${renderCondition(condition || words)}`;

  return html`
    ${citation}
    ${condition ? renderCondition(condition) : html`<p><b>${words}</b></p>`}
    <p>If switched ${kind === "extra" ? "on" : "off"}: ${whenOff}</p>`;
}

/** @param {SheetLineView} line */
function renderFixed(line) {
  return html`<p>This can't be switched off</p><h2>${lineText(line)}</h2>${renderCondition(line.condition)}`;
}

/** @param {string} text */
function renderCondition(text) {
  return text ? html`<p><span class="exactly">${withVariables(text)}</span></p>` : nothing;
}
