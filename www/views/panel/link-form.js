// The form that sets latency and fault rates, for all links or for one link in both directions.

import { networkLine } from "../../engine/network-actions.js";
import { html, nothing, onSend, stopKeyPropagation } from "../../ui/element.js";
import { formatTime } from "../../ui/format.js";

/** @import { LinkSettings } from "../../engine/types" */
/** @import { PanelView, Sender } from "./panel.js" */

/**
 * The form's fields: the setting's name, its label, the number of engine units per displayed unit, and any maximum.
 * @type {[keyof LinkSettings, string, number, number?][]}
 */
const FIELDS = [
  ["least", "Minimum latency (ms)", 1_000],
  ["most", "Maximum latency (ms)", 1_000],
  ["jitter", "Maximum jitter (ms)", 1_000],
  ["loss", "Lost (%)", 10_000, 100],
  ["duplicate", "Duplicated (%)", 10_000, 100],
  ["reorder", "Reordered (%)", 10_000, 100],
];

/**
 * @param {PanelView} view
 * @param {Sender} send
 */
export function linkForm({ frame, links: [usual, ...own], selectedLink }, send) {
  if (!usual) return nothing;

  const [servers, clients] = [frame.nodes, frame.clients].map((endpoints) =>
    endpoints.map(({ name }) => name),
  );
  const pairs = servers.flatMap((a, n) => [...servers.slice(n + 1), ...clients].map((b) => [a, b]));

  /** @param {string[]} pair */
  const ownOf = (pair) => own.find((link) => pair.every((endpoint) => link.ends.includes(endpoint)))?.network;
  const chosen = pairs.find((pair) => pair.join("-") === selectedLink);
  const settings = (chosen && ownOf(chosen)) ?? usual.network;

  /** @param {Event} event */
  const choose = (event) => {
    const { value, form } = /** @type {HTMLSelectElement} */ (event.target);
    form?.reset(); // show the newly selected link's settings
    send("select-link", value)();
  };
  /** @param {HTMLFormElement} form */
  const apply = (form) => {
    const fields = [...form.querySelectorAll("input")];
    const link = { ...settings };
    for (const [n, [name, , unit]] of FIELDS.entries())
      link[name] = Math.round(fields[n].valueAsNumber * unit);

    // The browser has checked each rate, so the engine can only object to a new delay: too long, or in the wrong order.
    const newDelays = fields.filter(({ max, value, defaultValue }) => !max && value !== defaultValue);
    const [field] = newDelays.sort((a, b) => b.valueAsNumber - a.valueAsNumber);
    send("setting", { field, call: ["act", [networkLine(chosen?.join("<->") ?? "all", link)]] })();
  };

  const options = pairs.map((pair) => {
    const own = ownOf(pair);
    const label = `${pair.join(" ↔ ")}${own ? `: ${describeLink(own)}` : ""}`;
    return html`<option value=${pair.join("-")} ?selected=${pair === chosen}>${label}</option>`;
  });
  const inputs = FIELDS.map(([name, label, unit, max]) => {
    const value = String(settings[name] / unit);
    return html`
      <label for=${name}>${label}</label>
      <input id=${name} type="number" min="0" max=${max ?? nothing} step="any" required
        data-setting value=${value} .value=${value}>`;
  });

  return html`
    <form class="link" @keydown=${stopKeyPropagation}>
      <label for="ends">Apply to</label>
      <select id="ends" @change=${choose}>
        <option value="">All links</option>
        ${options}
      </select>
      ${inputs}
      <button @click=${onSend(apply)}>Apply</button>
    </form>`;
}

/** @param {LinkSettings} settings */
function describeLink({ least, most, jitter, loss, duplicate, reorder }) {
  const times = least === most ? formatTime(least) : `${formatTime(least)} to ${formatTime(most)}`;
  const rest = [
    jitter ? `jitter ${formatTime(jitter)}` : "",
    loss ? `${loss / 10_000}% lost` : "",
    duplicate ? `${duplicate / 10_000}% duplicated` : "",
    reorder ? `${reorder / 10_000}% reordered` : "",
  ];
  return [times, ...rest.filter(Boolean)].join(", ");
}
