// The sheet on the Rules page, and where each of its rules leads.

import "../../../views/panel/sheet/sheet.js";
import { html } from "../../../ui/element.js";

/** @import { RuleView } from "../../../engine/types" */
/** @import { RulesMode } from "./mode.js" */

export class SheetPage {
  /** The rule that the address names, if it has no story. */
  selected = "";

  /** @param {RulesMode} mode */
  constructor(mode) {
    this.mode = mode;
  }

  /** @param {string} [key] a rule of the run on screen */
  async select(key = "") {
    const { page } = this.mode;
    this.selected = key;
    page.redraw();
    if (key && !(await page.engine.do("rules")).some((rule) => rule.key === key))
      throw new Error(`this protocol has no rule “${key}”`);
  }

  render() {
    const { page, keys } = this.mode;
    const { player, reportErrors, redraw } = page;
    const strike = (/** @type {CustomEvent<RuleView>} */ { detail }) =>
      reportErrors(this.mode.show({ rule: detail.key }));
    return html`
      <playground-sheet role="region" aria-label="Rules" .player=${player} .frame=${player.frame}
        .renderKey=${player.isPlaying} .current=${keys[0] ?? this.selected} ?unlit=${page.screen().name === "sheet"}
        @strike=${strike} @change=${redraw}></playground-sheet>`;
  }
}
