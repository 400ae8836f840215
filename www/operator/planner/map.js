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
 * The centre of each region, indexed by the number of regions. A plan with more is shown as a list.
 * @type {Point[][]}
 */
// biome-ignore format: one layout per line
const LAYOUTS = [
  [],
  [[50, 30]],
  [[24, 30], [76, 30]],
  [[50, 13], [18, 64], [82, 64]],
];

const MAX_SERVERS = 9;
/** The longest region name that fits on a narrow map, in characters. */
const MAX_NAME_IF_NARROW = 9;

/**
 * Returns the style for a position. It's set as a property because the Content Security Policy forbids style
 * attributes.
 * @param {number[]} [point] a list needs none
 */
const positioned = (point) => (point ? `left:${point[0]}%;top:${point[1]}%` : "");

/** @param {Region[]} regions */
const countServers = (regions) => regions.reduce((sum, { servers }) => sum + servers, 0);

/**
 * @param {Answer} answer
 * @param {Edits} edits
 */
export function renderMap({ places, links }, edits) {
  const layout = layoutOf(places);
  const points = layout === "listed" ? null : LAYOUTS[places.length];

  const strokes = links.map(({ ends }) => {
    if (!points) return nothing;
    const [[x1, y1], [x2, y2]] = ends.map((end) => points[end]);
    return svg`<line x1=${x1} y1=${y1} x2=${x2} y2=${y2} />`;
  });
  const roundTrips = links.map(({ ends: [one, other], roundTrip }, index) => {
    const names = `${places[one].name} and ${places[other].name}`;
    const point = points ? labelPoint(points[one], points[other]) : undefined;
    return renderRoundTrip(names, roundTrip, point, (input) => edits.setRoundTrip(index, input));
  });

  return html`<div class="map ${layout}">
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">${strokes}</svg>
    ${places.map((_, index) => renderRegion(places, index, points?.[index], edits))}
    ${roundTrips}
  </div>`;
}

/**
 * Returns `listed` if the regions would cover the round trips on any screen, and `crowded` if they would on a narrow one.
 * @param {Region[]} regions
 */
function layoutOf(regions) {
  const largest = Math.max(...regions.map(({ servers }) => servers));
  if (regions.length === 1) return largest > 5 ? "crowded" : "";
  if (regions.length >= LAYOUTS.length || largest > 3) return "listed";
  return largest > 2 || regions.some(({ name }) => name.length > MAX_NAME_IF_NARROW) ? "crowded" : "";
}

/**
 * Returns the position of a line's label. It's off centre on sloping lines, to keep clear of the upper region's text.
 * @param {Point} from
 * @param {Point} to
 */
function labelPoint(from, to) {
  const fraction = from[1] === to[1] ? 0.5 : 0.64;
  return from.map((start, axis) => start + (to[axis] - start) * fraction);
}

/**
 * @param {string} names of the two regions
 * @param {string} roundTrip in milliseconds, or empty if the user has to supply it
 * @param {number[] | undefined} point
 * @param {(input: string) => void} set
 */
function renderRoundTrip(names, roundTrip, point, set) {
  const change = (/** @type {{ target: HTMLInputElement }} */ { target }) => {
    set(target.value);
    // The field always shows the value in use. If the engine accepts the new one, the next render shows it.
    target.value = roundTrip;
  };

  return html`
    <label class="trip ${roundTrip ? "" : "missing"}" .style=${positioned(point)} data-ends=${names}
      title="Round trip between ${names}. You can paste a ping summary.">
      <span class="sr">Round trip between ${names}, in ms</span>
      <input inputmode="decimal" .value=${roundTrip} size=${Math.max(2, roundTrip.length)}
        placeholder="?" ?required=${!roundTrip} @change=${change}>
      ms
    </label>`;
}

/**
 * @param {Region[]} regions
 * @param {number} index of the one to render
 * @param {Point | undefined} point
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
  // The buttons are beside the name, which stays where it is when a server is added.
  return html`<section class="place" .style=${positioned(point)} aria-label=${description}>
    <div class="patch">${Array.from({ length: servers }, (_, offset) => renderServer(first + offset))}</div>
    <div class="count">
      <button aria-label="Remove a server from ${name}" ?disabled=${total === 1}
        @click=${() => edits.changeServers(key, -1)}>−</button>
      <h3>${name}</h3>
      <button aria-label="Add a server to ${name}" ?disabled=${total >= MAX_SERVERS}
        @click=${() => edits.changeServers(key, 1)}>+</button>
    </div>
    ${write ? html`<p class="write"><span>write latency</span> <b>${write}</b></p>` : nothing}
    ${total > 1 ? html`<p class="fate ${isVital ? "red" : "dim"}" title=${fate}>${loss}</p>` : nothing}
  </section>`;
}
