// Marks the rules and options that the user has switched, at the top of the Events tab. A switch replays the run
// from the start, so it has no time of its own in the feed.

import { html, nothing } from "../../ui/element.js";

/** @import { PanelView, Sender } from "./panel.js" */

/**
 * @param {PanelView} view
 * @param {Sender} send
 */
export function renderSwitchMarks({ frame, options, openedOptions }, send) {
  /** @type {(label: string, text: string, undo: () => void) => unknown} */
  const mark = (label, text, undo) => html`
    <li>
      <p title=${text}><b>${label}</b> ${text}</p>
      <button class="plain" aria-label="Switch back: ${text}" @click=${undo}>Switch back</button>
    </li>`;

  const marks = [
    ...frame.off.map(({ key, words }) => mark("Rule off:", words, send("rule", [key, true]))),
    ...frame.extra.map(({ key, words }) => mark("Rule added:", words, send("rule", [key, false]))),
    ...options.flatMap(({ key, value }, n) => {
      const original = openedOptions[n]?.value ?? value;
      return value === original
        ? []
        : [mark("Option set:", `${key} ${value}`, send("do", ["setOption", [key, original]]))];
    }),
  ];

  return marks.length > 0
    ? html`<ul class="switched" aria-label="Switched for the whole run">${marks}</ul>`
    : nothing;
}
