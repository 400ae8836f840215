// The map of a plan: each region with its servers, and the editable round trips between regions.

import { html, nothing, svg } from "../../ui/element.js";

/** @import { PlanAnswer as Answer, PlannedPlace as Region } from "../../engine/types" */

/** @typedef {[number, number]} Point x and y, in percent of the map */

/**
 * @typedef {object} Edits
 * @property {(key: string, change: number) => void} changeServers
 * @property {(key: string) => void} moveLeader
 * @property {(index: number, input: string) => void} setRoundTrip
 */

/**
 * The centre of each region, indexed by the number of regions.
 * @type {Point[][]}
 */
// biome-ignore format: one layout per line
const LAYOUTS = [
  [],
  [[50, 30]],
  [[24, 30], [76, 30]],
  [[50, 13], [18, 64], [82, 64]],
  [[30, 13], [70, 13], [14, 62], [86, 62]],
  [[50, 10], [15, 24], [85, 24], [28, 66], [72, 66]],
];

const MAX_SERVERS = 9;
/** The longest region name that fits on the map on a phone, in characters. */
const MAX_NAME_ON_PHONE = 16;

/**
 * Returns the style for a position. It's set as a property because the Content Security Policy forbids style
 * attributes.
 * @param {number[]} point
 */
const positioned = ([x, y]) => `left:${x}%;top:${y}%`;

/** @param {Region[]} regions */
const countServers = (regions) => regions.reduce((sum, { servers }) => sum + servers, 0);

/**
 * @param {Answer} answer
 * @param {Edits} edits
 */
export function renderMap({ places, links }, edits) {
  const points = LAYOUTS[places.length] ?? [];
  const leader = places.findIndex(({ leads }) => leads);
  const isMany = places.length > 3;

  // On a phone, a crowded map becomes a list.
  const isWide = (/** @type {Region} */ { servers, name }) =>
    places.length > 1 ? servers > 2 || name.length > MAX_NAME_ON_PHONE : servers > 5;
  const isCrowded = isMany || places.some(isWide);

  // With many regions, only the leader's links are drawn. The others matter less and would hide the names.
  const lines = links
    .map(({ ends, roundTrip }, index) => {
      const [one, other] = ends;
      const [from, to] = (other === leader ? [other, one] : ends).map((end) => points[end]);
      return { ends, roundTrip, index, from, to };
    })
    .filter(({ ends }) => !isMany || ends.includes(leader));

  const strokes = lines.map(
    ({ from: [x1, y1], to: [x2, y2] }) => svg`<line x1=${x1} y1=${y1} x2=${x2} y2=${y2} />`,
  );
  const roundTrips = lines.map(({ ends, roundTrip, index, from, to }) => {
    const names = ends.map((end) => places[end].name).join(" and ");
    const point = labelPoint(from, to, isMany);
    return renderRoundTrip(names, roundTrip, point, (input) => edits.setRoundTrip(index, input));
  });

  const layout = `${isMany ? "many" : ""} ${places.length === 2 ? "two" : ""} ${isCrowded ? "crowded" : ""}`;
  return html`<div class="map ${layout}">
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">${strokes}</svg>
    ${roundTrips}
    ${points.map((point, index) => renderRegion(places, index, point, edits))}
  </div>`;
}

/**
 * Returns the position of a line's label. It's off centre on sloping lines, to keep clear of the regions'
 * text.
 * @param {Point} from
 * @param {Point} to
 * @param {boolean} isMany
 */
function labelPoint(from, to, isMany) {
  const [, fromY] = from;
  const [, toY] = to;
  const offCentre = fromY > toY ? 0.38 : 0.64;
  const fraction = !isMany && fromY === toY ? 0.5 : offCentre;
  return from.map((start, axis) => start + (to[axis] - start) * fraction);
}

/**
 * @param {string} names of the two regions
 * @param {string} roundTrip in milliseconds
 * @param {number[]} point
 * @param {(input: string) => void} set
 */
function renderRoundTrip(names, roundTrip, point, set) {
  const change = (/** @type {{ target: HTMLInputElement }} */ { target }) => {
    set(target.value);
    // The field always shows the value in use. If the engine accepts the new one, the next render shows it.
    target.value = roundTrip;
  };

  return html`
    <label class="trip" .style=${positioned(point)} data-ends=${names}
      title="Round trip between ${names}. You can paste a ping summary.">
      <span class="sr">Round trip between ${names}, in ms</span>
      <input inputmode="decimal" .value=${roundTrip} size=${Math.max(2, roundTrip.length)} @change=${change}>
      ms
    </label>`;
}

/**
 * @param {Region[]} regions
 * @param {number} index of the one to render
 * @param {Point} point
 * @param {Edits} edits
 */
function renderRegion(regions, index, point, edits) {
  const { key, name, servers, leads, write, fate, isVital } = regions[index];
  const total = countServers(regions);
  const first = countServers(regions.slice(0, index)) + 1;

  /** @param {number} number */
  const renderServer = (number) => {
    const isLeader = leads && number === first;
    const title = isLeader ? `n${number} is the leader` : `Move the leader to ${name}`;
    const label = html`n${number}${isLeader ? html`<small>leader</small>` : nothing}`;
    return html`<button class="server ${isLeader ? "leads" : ""}" aria-pressed=${isLeader} title=${title}
      @click=${() => edits.moveLeader(key)}>${label}</button>`;
  };

  const loss = isVital ? "Losing it stops the cluster" : "Losing it leaves a quorum";
  const description = `${name}, ${servers === 1 ? "1 server" : `${servers} servers`}. ${fate}`;
  return html`<section class="place" .style=${positioned(point)} aria-label=${description}>
    <div class="patch">
      ${Array.from({ length: servers }, (_, offset) => renderServer(first + offset))}
      <p class="count">
        <button aria-label="Remove a server from ${name}" ?disabled=${total === 1}
          @click=${() => edits.changeServers(key, -1)}>−</button>
        <button aria-label="Add a server to ${name}" ?disabled=${total >= MAX_SERVERS}
          @click=${() => edits.changeServers(key, 1)}>+</button>
      </p>
    </div>
    <h3>${name}</h3>
    ${write ? html`<p class="write"><span>write latency</span> <b>${write}</b></p>` : nothing}
    ${total > 1 ? html`<p class="fate ${isVital ? "red" : "dim"}" title=${fate}>${loss}</p>` : nothing}
  </section>`;
}
