// The Scenario tab, which holds the scenario editor. It's loaded separately because it's larger than all the
// other tabs combined.

import { html } from "../../../ui/element.js";
import "./editor.js";

/** @param {import("../panel.js").PanelView} view */
export function textTab({ text, origin, frame }) {
  return html`
    <playground-text .origin=${origin} .openedText=${origin?.openedText} .dropped=${origin?.dropped}
      .currentText=${text} .at=${frame.line}></playground-text>`;
}
