// The Scenario tab, which holds the scenario editor. It's loaded separately because it's larger than all the
// other tabs combined.

import { html } from "../../../ui/element.js";
import "./editor.js";

/** @param {import("../panel.js").PanelView} view */
export function textTab({ text, own, handed, frame }) {
  return html`
    <playground-text .own=${own} .now=${text} .at=${frame.line} .handed=${handed}></playground-text>`;
}
