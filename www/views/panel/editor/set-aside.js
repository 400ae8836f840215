// Lists the author's scenarios that the editor isn't showing, each with the way back to it.

import { html } from "../../../ui/element.js";
import { counted } from "../../../ui/format.js";

/**
 * Returns a scenario's title, or an empty string. The text may have errors, so the engine can't be asked.
 * @param {string} text
 */
export const titleIn = (text) => /^[ \t]*title[ \t]+"((?:[^"\\\n]|\\.)*)"/m.exec(text)?.[1] ?? "";

/**
 * @param {string[]} scenarios
 * @param {{ bringBack: (text: string) => void, discard: (text: string) => void }} actions
 */
export function renderSetAside(scenarios, { bringBack, discard }) {
  /** @param {string} text */
  const item = (text) => {
    const title = titleIn(text);
    const lines = counted(text.trimEnd().split("\n").length, "line");
    return html`
      <li>
        Your text ${title && `“${title}” `}(${lines}) is set aside.
        <span>
          <button @click=${() => bringBack(text)}>Bring it back</button>
          <button @click=${() => discard(text)}>Discard it</button>
        </span>
      </li>`;
  };

  return html`<ul class="behind aside" aria-label="Set aside">${scenarios.map(item)}</ul>`;
}
