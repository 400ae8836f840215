// A server's part of the Inspect tab: its durable state, what a crash would lose, its timers and its clock.

import { html, nothing } from "lit/html.js";
import { termsOf } from "../../engine/terms.js";
import { counted, formatTime } from "../../ui/format.js";

/** @import { FactInside, Inside, NodeFrame } from "../../engine/types" */
/** @import { PanelView, Sender } from "./panel.js" */

/** The rate of an accurate clock, in parts per million. */
const TRUE_RATE = 1_000_000;
/** The clock rates offered as buttons, in percent. */
const RATES = [50, 100, 200];

/**
 * @param {PanelView} view
 * @param {Sender} send
 */
export function serverState({ frame, info, server, inside }, send) {
  const node = frame.nodes.find(({ name }) => name === server) ?? frame.nodes[0];
  if (!node) return nothing;

  const { facts, peers, ahead } = inside?.name === node.name ? inside : { facts: [], peers: [], ahead: 0 };
  const hasChanges = facts.some(isNew) || peers.some(({ facts }) => facts.some(([, , was]) => was !== null));
  const durable = facts.filter((fact) => fact.durable);
  const volatile = facts.filter((fact) => !fact.durable);

  const status = [node.up ? node.role : "Down", `${info.protocol.term} ${node.term}`, node.note];
  const tone = termsOf(frame).current.has(node.term) ? "now" : "past";
  const memory = node.up
    ? factsTemplate(volatile, node.name, send)
    : html`<p class="hint">The server is down, so its memory is gone.</p>`;
  const changeHint = html`<p class="hint"><span class="new">Highlighted</span> values have just changed.</p>`;

  return html`
    <p><span class="swatch" .style=${`--hue: var(--${tone})`}></span>${status.filter(Boolean).join(", ")}</p>
    <section class="kept" aria-labelledby="kept">
      <h2 id="kept">On disk</h2>
      ${factsTemplate(durable, node.name, send)}
      ${unsyncedTemplate(node, send)}
    </section>
    <section class="lost" aria-labelledby="lost">
      <h2 id="lost">Lost in a crash</h2>
      ${memory}
    </section>
    ${hasChanges ? changeHint : nothing}
    ${timersTemplate(node, frame.at, send)}
    ${clockTemplate(node, ahead, send)}
    ${peersTemplate(peers)}`;
}

/** @param {FactInside} fact */
function isNew({ was, synced }) {
  return was !== null || synced;
}

/**
 * @param {FactInside[]} facts
 * @param {string} serverName
 * @param {Sender} send
 */
function factsTemplate(facts, serverName, send) {
  if (facts.length === 0) return html`<p class="hint">Nothing.</p>`;

  const rows = facts.map(
    (fact) => html`<dt>${fact.label}</dt><dd>${valueTemplate(fact, serverName, send)}</dd>`,
  );
  return html`<dl>${rows}</dl>`;
}

/**
 * Renders a value as a button that explains it. A value that has just changed is highlighted, with its old
 * value.
 * @param {FactInside} fact
 * @param {string} serverName
 * @param {Sender} send
 */
function valueTemplate(fact, serverName, send) {
  const title = `Explain ${serverName}'s ${fact.label}`;
  const explain = send("why", `${serverName}.${fact.key}`);
  const value = isNew(fact) ? html`<span class="new">${fact.value}</span>` : fact.value;
  const button = html`<button class="value" title=${title} @click=${explain}>${value}</button>`;
  if (!isNew(fact)) return button;

  const change = fact.was === null ? "written just now" : `was ${fact.was}`;
  return html`${button} <span class="was">${change}</span>`;
}

/**
 * Renders the pending disk writes, with buttons to sync them or repair the disk.
 * @param {NodeFrame} node
 * @param {Sender} send
 */
function unsyncedTemplate({ name, unsynced, up, disk }, send) {
  const fault = disk?.faulty
    ? html`
        <p class="unsynced">
          <b>The disk ${disk.state}.</b>
          <button @click=${send("do", ["act", [`disk ${name} sync`]])}>Repair the disk</button>
        </p>`
    : nothing;
  if (!up) return fault;
  if (unsynced === 0) return html`${fault}<p class="hint">No writes are pending.</p>`;

  const waiting = disk?.waiting.length
    ? html`<p class="hint">Waiting to be sent after the sync: ${disk.waiting.join("; ")}.</p>`
    : nothing;
  return html`
    ${fault}
    <p class="unsynced">
      <b>${counted(unsynced, "write")} not yet on disk</b>: a crash would lose them.
      <button @click=${send("do", ["sync", [name]])}>Sync now</button>
    </p>
    ${waiting}`;
}

/**
 * @param {NodeFrame} node
 * @param {number} at
 * @param {Sender} send
 */
function timersTemplate(node, at, send) {
  if (node.timers.length === 0) return nothing;

  /** @param {number} dueAt */
  const remaining = (dueAt) => formatTime(Math.max(0, Math.floor((dueAt - at) / 1000) * 1000));
  const timers = node.timers.map(({ key, name, dueAt, held }) => {
    const state = held ? "held" : `fires in ${remaining(dueAt)}`;
    const explain = send("why", `${node.name} ${key}`);
    return html`
      <dt>${name}</dt>
      <dd><button class="value" title="Explain this timer" @click=${explain}>${state}</button></dd>`;
  });

  return html`
    <h2>Timers</h2>
    <dl>${timers}</dl>`;
}

/**
 * Renders the server's clock rate and offset, with buttons to change them.
 * @param {NodeFrame} node
 * @param {number} ahead in microseconds
 * @param {Sender} send
 */
function clockTemplate({ name, rate }, ahead, send) {
  const act = (/** @type {string} */ change) => send("do", ["act", [`clock ${name} ${change}`]]);
  const speed = rate === TRUE_RATE ? "Runs at normal speed" : `Runs at ${rate / 10_000}% of normal speed`;
  const offset =
    Math.abs(ahead) < 1_000 ? "" : `, ${formatTime(Math.abs(ahead))} ${ahead < 0 ? "behind" : "ahead"}`;
  const rates = RATES.filter((percent) => percent * 10_000 !== rate);
  const jumps = ["ahead", "back"].map(
    (direction) => html`<button @click=${act(`${direction} 200ms`)}>200 ms ${direction}</button>`,
  );

  return html`
    <h2>Clock</h2>
    <p class="clock">
      <span>${speed}${offset}.</span>
      ${rates.map((percent) => html`<button @click=${act(`${percent}%`)}>${percent}%</button>`)}
      ${jumps}
    </p>`;
}

/**
 * Renders a table row with what the server knows about one peer. Changed values are highlighted.
 * @param {Inside["peers"][number]} peer
 */
function peerTemplate({ node, facts }) {
  const cells = facts.map(([, value, was]) =>
    was === null
      ? html`<td>${value}</td>`
      : html`<td><span class="new">${value}</span> <span class="was">was ${was}</span></td>`,
  );
  return html`<tr><th scope="row">${`n${node}`}</th>${cells}</tr>`;
}

/** @param {Inside["peers"]} peers */
function peersTemplate(peers) {
  if (peers.length === 0) return nothing;
  const names = peers[0].facts.map(([name]) => name);
  return html`
    <h2>Its view of the other servers</h2>
    <table>
      <thead>
        <tr><th scope="col">server</th>${names.map((name) => html`<th scope="col">${name}</th>`)}</tr>
      </thead>
      <tbody>${peers.map(peerTemplate)}</tbody>
    </table>`;
}
