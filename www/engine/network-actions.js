// Translates the user's network actions (cuts, partitions, preset topologies and link settings) into engine
// calls.

import { leadersOf } from "./leaders.js";

/** @import { Frame, LinkSettings } from "./types" */
/** @import { Call } from "./worker-host.js" */

/** @typedef {{ name: string, calls: Call[] }} Preset */

/**
 * Cuts or restores one direction of a link, leaving the other direction unchanged.
 * @param {Frame} frame
 * @param {string} from
 * @param {string} to
 * @returns {Call[]}
 */
export function toggleLinkCalls({ cuts }, from, to) {
  /**
   * @param {string} a
   * @param {string} b
   */
  const isCut = (a, b) => cuts.some((cut) => cut.from === a && cut.to === b);
  if (!isCut(from, to)) return [["cut", [from, to, false]]];

  const back = /** @satisfies {Call[]} */ (isCut(to, from) ? [["cut", [to, from, false]]] : []);
  return [["restoreLink", [from, to]], ...back];
}

/**
 * Cuts all the given one-way links, or restores them if they are all cut already.
 * @param {Frame} frame
 * @param {string[][]} links
 * @returns {Call[]}
 */
export function toggleLinksCalls(frame, links) {
  /** @param {string[]} link */
  const isCut = ([from, to]) => frame.cuts.some((cut) => cut.from === from && cut.to === to);

  const open = links.filter((link) => !isCut(link));
  return (open.length ? open : links).flatMap(([from, to]) => toggleLinkCalls(frame, from, to));
}

/**
 * Returns some instructive network topologies.
 * @param {Frame} frame
 * @returns {Preset[]}
 */
export function presets({ nodes, cuts }) {
  const names = nodes.map(({ name }) => name);
  if (names.length < 2) return [];

  const leader = leadersOf({ nodes })[0]?.name;
  const half = Math.floor(names.length / 2);
  const first = leader ?? names[0];
  const list = [
    { name: "Halves", calls: partitionInto([names.slice(0, half), names.slice(half)]) },
    { name: `Isolate ${first}`, calls: partitionInto([[first]]) },
  ];

  if (names.length > 2) {
    const middle = names[half];
    const without = names.filter((name) => name !== middle);
    const left = without.slice(0, half);
    const right = without.slice(half);
    const across = left.flatMap((a) => right.map((b) => [a, b]));
    list.push({ name: `Bridge over ${middle}`, calls: cutAll(across) });
    list.push({
      name: "Chain",
      calls: cutAll(pairs(names).filter(([a, b]) => names.indexOf(b) - names.indexOf(a) > 1)),
    });
    list.push({
      name: `Star around ${first}`,
      calls: cutAll(pairs(names).filter((pair) => !pair.includes(first))),
    });
  }

  if (leader) {
    const incomingCuts = names
      .filter((name) => name !== leader)
      .map((name) => /** @satisfies {Call} */ (["cut", [name, leader, false]]));
    list.push({ name: `Half-deaf ${leader}`, calls: [...restoreAll(), ...incomingCuts] });
  }

  return list;

  /**
   * @param {string[][]} groups
   * @returns {Call[]}
   */
  function partitionInto(groups) {
    return [["partition", [groups]]];
  }

  /**
   * @param {string[][]} links
   * @returns {Call[]}
   */
  function cutAll(links) {
    return [...restoreAll(), ...links.map(([a, b]) => /** @satisfies {Call} */ (["cut", [a, b, true]]))];
  }

  /**
   * Returns the call that restores every link between servers. If nothing is cut, there's no call, because the
   * feed would report a heal.
   * @returns {Call[]}
   */
  function restoreAll() {
    return cuts.length > 0 ? partitionInto([names]) : [];
  }
}

/** @param {string[]} names */
function pairs(names) {
  return names.flatMap((a, n) => names.slice(n + 1).map((b) => [a, b]));
}

/**
 * Returns the scenario line that configures links.
 * @param {string} ends `all`, or `n1<->n2`
 * @param {LinkSettings} link
 */
export const networkLine = (ends, link) => `network ${ends} ${linkSettingsText(link)}`;

/** @param {LinkSettings} link */
export function linkSettingsText({ least, most, jitter, loss, duplicate, reorder }) {
  const percent = (/** @type {number} */ millionths) => `${millionths / 10_000}%`;
  const delays = `latency ${least}us..${most}us jitter ${jitter}us`;
  const faults = `loss ${percent(loss)} duplicate ${percent(duplicate)} reorder ${percent(reorder)}`;
  return `${delays} ${faults}`;
}

/**
 * Returns the calls for a line drawn across the stage. If the servers on its two sides can no longer reach
 * each other at all, this is a partition; otherwise the links are cut individually.
 * @param {Pick<Frame, "nodes" | "cuts">} frame
 * @param {[string, string][]} links the links that the line crosses
 * @returns {Call[]}
 */
export function cutCalls({ nodes, cuts }, links) {
  const closed = new Set([...links.map(([a, b]) => `${a}-${b}`), ...links.map(([a, b]) => `${b}-${a}`)]);
  for (const { from, to } of cuts) closed.add(`${from}-${to}`);
  const groups = components(
    nodes.map(({ name }) => name),
    (a, b) => !closed.has(`${a}-${b}`) || !closed.has(`${b}-${a}`),
  );

  const cutsWithinGroup = links.some(([a, b]) =>
    groups.some((group) => group.includes(a) && group.includes(b)),
  );
  if (groups.length > 1 && !cutsWithinGroup) return [["partition", [groups]]];
  return links.map(([a, b]) => ["cut", [a, b, true]]);
}

/**
 * Returns the connected components of a graph.
 * @param {string[]} names
 * @param {(a: string, b: string) => boolean} joined
 */
function components(names, joined) {
  const unvisited = new Set(names);
  /** @type {string[][]} */
  const groups = [];

  for (const first of names) {
    if (!unvisited.delete(first)) continue;
    const group = [first];
    for (const name of group)
      for (const other of [...unvisited])
        if (joined(name, other) && unvisited.delete(other)) group.push(other);
    groups.push(group.sort());
  }
  return groups;
}
