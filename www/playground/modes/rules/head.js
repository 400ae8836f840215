// The corner of the Rules page, above the opening run.

import { renderCitation } from "../../../content/citations.js";
import { css, html } from "../../../ui/element.js";
import { withNames } from "../../../ui/names.js";

/** @import { RulesMode } from "./mode.js" */

const STRIKE_ONE = "Switch off a rule to see what goes wrong without it";

export const headStyles = css`
  .rules-head {
    display: grid;
    align-content: start;
    gap: 4px;
    height: 100%;
    overflow: hidden auto;
    color: var(--dim);
    font-size: var(--s1);
    line-height: 1.35;
  }
  .rules-head h2 {
    color: var(--ink);
    font-size: var(--s3);
    letter-spacing: -0.02em;
    line-height: 1.2;
  }
`;

/** @param {RulesMode} mode */
const titleOf = ({ page }) => `This is ${page.player.info?.protocol.name}, one rule per line.`;

/**
 * Renders the text above the opening run: an introduction, and then the event that the user has stepped to. Returns
 * null wherever the live headline says more.
 * @param {RulesMode} mode
 */
export function renderHead(mode) {
  const { player, sandbox, screen } = mode.page;
  if (screen().name === "sheet")
    return html`<main class="rules-head"><h2>${titleOf(mode)}</h2><p>${STRIKE_ONE}.</p></main>`;

  const { frame, info } = player;
  const { card } = sandbox.stepper;
  if (card)
    return html`
      <div class="rules-head" role="status">
        <p>Event ${card.position}</p>
        <h2>${withNames(card.title, info)}</h2>
        <p>${card.rule?.words}</p>
      </div>`;

  if (player.isPlaying || frame?.position !== info?.openAt?.position) return null;
  return html`
    <div class="rules-head">
      <p>After ${renderCitation(mode.sheet?.lighting.sheet?.source ?? "the paper")}</p>
      <h2>${titleOf(mode)}</h2>
      <p>${STRIKE_ONE}, or step through the run and watch the lines light up.</p>
    </div>`;
}
