// The Scenario tab, which holds the scenario editor. It's loaded separately because it's larger than all the
// other tabs combined.

import { html } from "../../../ui/element.js";
import "./editor.js";

/** @param {import("../panel.js").PanelView} view */
export function textTab({ text, openedText, dropped, frame }) {
  return html`
    <playground-text .openedText=${openedText} .currentText=${text} .at=${frame.line} .dropped=${dropped}></playground-text>`;
}
