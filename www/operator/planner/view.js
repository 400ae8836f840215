// The main view of a plan: any errors and warnings, the map of regions, and the failover time for each
// timeout.

import { BaseElement, define, html, nothing, onSend, stopKeyPropagation } from "../../ui/element.js";
import { readSelection } from "../../ui/lists.js";
import { base, controls } from "../../ui/styles.js";
import { customRegion, withRoundTrip, withServers, withSetting } from "./edits.js";
import { renderMap } from "./map.js";
import { viewStyles } from "./styles.js";

/** @import { PlanAnswer as Answer, PlanChoices as Choices, PlanRow as Row } from "../../engine/types" */

const MAX_REGIONS = 5;
/** The stall lengths to choose from, as the engine formats them. */
const STALLS = ["0.1 s", "0.3 s", "1 s", "3 s"];
const LATENCY_SOURCE = "https://learn.microsoft.com/en-us/azure/networking/azure-network-latency";

export class PlanView extends BaseElement {
  static properties = {
    answer: { attribute: false },
    rejection: { attribute: false },
  };
  static styles = [base, controls, viewStyles];

  /** @type {import("./mode.js").PlanMode | null} */
  mode = null;

  constructor() {
    super();
    /** @type {Answer | null} */
    this.answer = null;
    /** Why the latest edit wasn't applied, or an empty string. */
    this.rejection = "";
  }

  /** @param {(answer: Answer) => string} change */
  edit(change) {
    this.mode?.edit(change);
  }

  /** @param {string} setting such as `pause=1s` */
  set(setting) {
    this.edit(({ words }) => withSetting(words, setting));
  }

  render() {
    const { answer } = this;
    if (!answer) return nothing;

    const rejection = html`<p class="error" role="alert">That change wasn't applied: ${this.rejection}.</p>`;
    return html`
      <div class="problems">
        ${this.rejection ? rejection : nothing}
        ${answer.errors ? this.renderErrors(answer.errors) : nothing}
        ${answer.warnings.map((warning) => html`<p class="warning">${warning}</p>`)}
      </div>
      <div class="ground">
        ${renderMap(answer, {
          changeServers: (key, change) => this.edit((latest) => withServers(latest, key, change)),
          moveLeader: (key) => this.set(`leads=${key}`),
          setRoundTrip: (index, input) => this.edit((latest) => withRoundTrip(latest, index, input)),
        })}
        ${answer.places.length < MAX_REGIONS ? this.renderRegionPicker(answer) : nothing}
      </div>
      ${this.renderRows(answer)}
      ${this.renderNotes(answer)}`;
  }

  /**
   * Renders the mistakes in a link, with a field for correcting it.
   * @param {string[]} errors
   */
  renderErrors(errors) {
    const load = onSend((form) => this.mode?.load(String(new FormData(form).get("plan"))));

    return html`<form class="error">
      <p role="alert">
        This link has a mistake: ${errors[0]}. The plan below is a best guess, which you can edit.
      </p>
      <input name="plan" aria-label="Plan" spellcheck="false" autocapitalize="off" .value=${this.mode?.source}
        @keydown=${stopKeyPropagation}>
      <button @click=${load}>Apply</button>
    </form>`;
  }

  /** @param {Answer} answer */
  renderRegionPicker(answer) {
    const used = answer.places.map(({ key }) => key);
    const add = (/** @type {Event} */ event) => {
      const key = readSelection(event);
      this.edit((latest) => withServers(latest, key, 1));
      /** @type {HTMLSelectElement} */ (event.target).value = "";
    };

    /**
     * @param {string} key
     * @param {string} label
     */
    const option = (key, label) =>
      html`<option value=${key} ?disabled=${used.includes(key)}>${label}</option>`;
    const group = (/** @type {Choices[1][number]} */ [key, name, regions]) => html`<optgroup label=${name}>
      ${option(key, name)}${regions.map(([region, city]) => option(region, `${region} (${city})`))}
    </optgroup>`;

    return html`<select class="more" aria-label="Add a region" @change=${add}>
      <option value="">Add a region</option>
      ${option(customRegion(used), "Custom region")}
      ${this.mode?.choices[1].map(group)}
    </select>`;
  }

  /** @param {Answer} answer */
  renderRows({ rows, heads }) {
    if (!rows.some(({ median }) => median)) return html`<div class="rows"></div>`;
    const longest = Math.max(...rows.map(({ bar: [, p95] }) => p95), 1);
    return html`<fieldset class="rows">
      <legend class="sr">${heads}</legend>
      <p class="heads dim" aria-hidden="true"><span>${heads}</span><span>median failover</span></p>
      ${rows.map((row) => renderRow(row, longest, () => this.set(row.setting)))}
    </fieldset>`;
  }

  /** @param {Answer} answer */
  renderNotes(answer) {
    const { detail, hint, pause, note, places, rows, validation } = answer;
    const setStall = (/** @type {Event} */ event) => this.set(`pause=${readSelection(event)}`);
    const stalls = STALLS.includes(pause) ? STALLS : [pause, ...STALLS];

    return html`<div class="notes">
      ${detail || hint ? html`<p>${detail} ${hint}</p>` : nothing}
      <p class="dim">The simulation covers network latency and leader stalls of
        <select aria-label="Longest leader stall" @change=${setStall}
          title="For example, a slow disk, garbage collection or a VM migration">
          ${stalls.map((stall) => html`<option value=${stall} .selected=${stall === pause}>${stall}</option>`)}
        </select>, but not load, full disks or slow clients. ${validation.text} ${note}</p>
      <details>
        <summary>All numbers and sources</summary>
        ${rows.length > 0 && places.length > 1 ? renderWrites(answer) : nothing}
        ${rows.length > 0 ? renderTrials(answer) : nothing}
        ${renderSources(answer)}
      </details>
    </div>`;
  }
}

/**
 * Renders one value of the setting, with bars for its median and p95 failover time.
 * @param {Row} row
 * @param {number} longest the time that fills the whole width, in microseconds
 * @param {() => void} choose
 */
function renderRow({ label, median, slow, bar, note, isBad, isChosen, isRecommended }, longest, choose) {
  const [medianWidth, p95Width] = bar.map((micros) => (100 * micros) / longest);
  // There's no room for a label after a long bar, and the notes give the figure anyway.
  const showsP95 = isChosen && slow !== median && p95Width < 70;

  const state = `${isBad ? "bad" : ""} ${isChosen ? "chosen" : ""} ${isRecommended ? "recommended" : ""}`;
  return html`<label class="row ${state}">
    <input class="sr" type="radio" name="value" .checked=${isChosen} @change=${choose}>
    <span class="label">${label}</span>
    <b>${median}</b>
    <span class="bar" aria-hidden="true">
      <i .style=${`width:${p95Width}%`}></i><i .style=${`width:${medianWidth}%`}></i>
      ${showsP95 ? html`<em .style=${`left:${p95Width}%`}>p95: ${slow}</em>` : nothing}
    </span>
    <span class="note">${note}</span>
  </label>`;
}

/**
 * Renders the write latency from each region, for each region that the leader could be in.
 * @param {Answer} answer
 */
function renderWrites({ places }) {
  const rows = places.map(
    (leader, index) => html`
      <tr>
        <th>Leader in ${leader.name}</th>
        ${places.map(({ writes }) => html`<td>${writes[index]}</td>`)}
      </tr>`,
  );

  return html`<table>
    <caption>Write latency</caption>
    <tr><th></th>${places.map(({ name }) => html`<th>from ${name}</th>`)}</tr>
    ${rows}
  </table>`;
}

/** @param {Answer} answer */
function renderTrials({ heads, rows }) {
  /** @param {Row} row */
  const row = ({ label, median, slow, trials: [crashes, stalls, deposed] }) => html`
    <tr>
      <th>${label}</th>
      <td>${median}</td>
      <td>${slow}</td>
      <td>${crashes}</td>
      <td>${deposed} of ${stalls}</td>
    </tr>`;

  return html`<table>
    <caption>Trials</caption>
    <tr><th>${heads}</th><th>median</th><th>p95</th><th>crashes</th><th>deposed by a stall</th></tr>
    ${rows.map(row)}
  </table>`;
}

/** @param {Answer} answer */
function renderSources({ sources, links }) {
  const items = sources.map(
    ({ fact, address, version }) =>
      html`<li>${fact}: <a href=${address}>${new URL(address).host}</a> (${version})</li>`,
  );
  const builtIn = html`<li>Built-in round trips:
    <a href=${LATENCY_SOURCE}>medians between Azure regions</a> (July 2026)</li>`;
  const usesBuiltIn = links.some(({ roundTrip, isOwn }) => roundTrip && !isOwn);
  return html`<ul>${items}${usesBuiltIn ? builtIn : nothing}</ul>`;
}

define("playground-plan", PlanView);
