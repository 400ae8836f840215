// The protocol's options in the Rules tab. Changing one replays the run with the new value.

import { live } from "lit/directives/live.js";
import { renderCitation } from "../../content/citations.js";
import { html } from "../../ui/element.js";

/** @import { OptionView } from "../../engine/types" */
/** @import { Sender } from "./panel.js" */

/**
 * Returns the handler that sets an option.
 * @param {Sender} send
 * @param {string} key
 * @param {string} value
 */
export function optionSetter(send, key, value) {
  return send("do", ["setOption", [key, value]]);
}

/**
 * @param {OptionView} option
 * @param {Sender} send
 */
export function renderOption(option, send) {
  const { key, words, source } = option;
  return html`
    <li class="option">
      <p class="words" translate="no">${key}</p>
      ${renderControl(option, send)}
      <p class="about">${renderCode(words)} <span class="meta">${renderCitation(source)}</span></p>
    </li>`;
}

/**
 * Renders text in which scenario keywords are between backticks.
 * @param {string} text
 */
function renderCode(text) {
  return text.split("`").map((part, n) => (n % 2 === 1 ? html`<code>${part}</code>` : part));
}

/**
 * @param {OptionView} option
 * @param {Sender} send
 */
function renderControl({ key, value, choices, values, default: standard }, send) {
  const label = `Option: ${key}`;
  /** @param {Event} event */
  const onChange = (event) => {
    const field = /** @type {HTMLInputElement} */ (event.target);
    send("setting", { field, call: ["setOption", [key, field.value]] })();
  };

  if (choices.join() === "off,on") {
    const isOn = value === "on";
    const other = isOn ? "off" : "on";
    return html`
      <button role="switch" aria-checked=${isOn} aria-label=${label}
        title="Switch this option ${other} and replay the run" @click=${optionSetter(send, key, other)}>
        <span class=${value === standard ? "" : "changed"}>${isOn ? "on" : "off"}</span>
        <span class="knob" aria-hidden="true"></span>
      </button>`;
  }

  if (choices.length > 0)
    return html`
      <select aria-label=${label} @change=${onChange}>
        ${choices.map((choice) => html`<option value=${choice} .selected=${live(choice === value)}>${choice}</option>`)}
      </select>`;

  return html`
    <input type="text" aria-label=${label} title=${values} data-setting value=${value} .value=${value}
      autocomplete="off" spellcheck="false" @change=${onChange}>`;
}
