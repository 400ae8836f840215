// The controls that a protocol comparison adds to the cluster menu: the scenario and the protocols to compare.

import { COMPARISONS, MAX_COMPARED, othersThan } from "../../../content/comparisons.js";
import { html, nothing } from "../../../ui/element.js";
import { readSelection } from "../../../ui/lists.js";

/** @import { ComparisonMode } from "./mode.js" */

/** @param {ComparisonMode} mode */
export function renderChoices(mode) {
  const { reportErrors } = mode.page;
  const { title, sides } = /** @type {import("../../../engine/types").Comparison} */ (mode.comparison);
  const [first, ...others] = sides.map(({ key }) => key);
  const builtIn = COMPARISONS.find((one) => one.title === title);

  const pickScenario = (/** @type {Event} */ event) => reportErrors(mode.pick(readSelection(event)));
  const scenarios = COMPARISONS.map(
    (one) => html`<option value=${one.key} .selected=${one === builtIn}>${one.title}</option>`,
  );

  const switches = othersThan(first).map(({ key, name }) => {
    const isOn = others.includes(key);
    const isStuck = isOn ? others.length === 1 : others.length >= MAX_COMPARED;
    const toggle = () =>
      reportErrors(mode.compareWith(isOn ? others.filter((other) => other !== key) : [...others, key]));
    return html`<label>Compare with ${name}<input type="checkbox" aria-label=${name} .checked=${isOn}
      ?disabled=${isStuck} @change=${toggle}></label>`;
  });

  return html`
    <label>Scenario
      <select aria-label="Scenario" @change=${pickScenario}>
        ${mode.own ? html`<option value="own" .selected=${!builtIn}>${mode.own.title}</option>` : nothing}
        ${scenarios}
      </select>
    </label>
    ${switches}`;
}
