// The Network tab: a matrix of one-way links, preset topologies, and latency and loss settings.

import { html, nothing } from "lit/html.js";
import { presets, toggleLinkCalls, toggleLinksCalls } from "../../engine/network-actions.js";
import { linkForm } from "./link-form.js";

/** @import { Frame } from "../../engine/types" */
/** @import { PanelView, Sender } from "./panel.js" */

/**
 * @param {PanelView} view
 * @param {Sender} send
 */
export function networkTab(view, send) {
  const { frame } = view;
  const label = frame.groups.length > 0 ? "Heal the partition" : "Restore all links";
  const heal = html`<button @click=${send("do", ["heal", []])}>${label}</button>`;

  return html`
    <h2>Who can reach whom</h2>
    <p class="hint">
      Rows send and columns receive. Click a cell to cut or restore that direction, or click a name to change
      its whole row or column.
    </p>
    ${matrixTemplate(frame, send)}
    <div class="presets" role="group" aria-label="Network topologies">
      ${presets(frame).map(({ name, calls }) => html`<button @click=${send("do", calls)}>${name}</button>`)}
      ${frame.cuts.length ? heal : nothing}
    </div>
    <h2>Latency and loss</h2>
    ${linkForm(view, send)}`;
}

/**
 * @param {Frame} frame
 * @param {Sender} send
 */
function matrixTemplate(frame, send) {
  const servers = frame.nodes.map(({ name }) => name);
  const clients = frame.clients.map(({ name }) => name);
  const names = [...servers, ...clients];
  const cut = new Set(frame.cuts.map(({ from, to }) => `${from} ${to}`));

  /**
   * @param {string} a
   * @param {string} b
   */
  const isLink = (a, b) => a !== b && (servers.includes(a) || servers.includes(b));

  /**
   * @param {string} name
   * @param {boolean} sends
   */
  const head = (name, sends) => {
    const others = names.filter((other) => isLink(name, other));
    const links = others.map((other) => (sends ? [name, other] : [other, name]));
    const isAllCut = links.every((link) => cut.has(link.join(" ")));
    const label = `${isAllCut ? "Restore" : "Cut"} everything ${name} ${sends ? "sends" : "receives"}`;
    return html`
      <button tabindex="-1" aria-label=${label} title=${label} @click=${send("do", toggleLinksCalls(frame, links))}>
        ${name}
      </button>`;
  };

  /**
   * @param {string} a
   * @param {string} b
   */
  const cell = (a, b) => {
    if (!isLink(a, b)) return html`<td></td>`;
    const isCut = cut.has(`${a} ${b}`);
    const isFirst = a === names[0] && b === names[1];
    return html`
      <td>
        <button class=${isCut ? "cut" : ""} tabindex=${isFirst ? 0 : -1} aria-pressed=${isCut}
          aria-label="${a} to ${b} cut" title="${a} to ${b}"
          @click=${send("do", toggleLinkCalls(frame, a, b))}>${isCut ? "✕" : "→"}</button>
      </td>`;
  };

  const rows = names.map(
    (a) => html`<tr><th scope="row">${head(a, true)}</th>${names.map((b) => cell(a, b))}</tr>`,
  );
  return html`
    <div class="wide">
      <table class="matrix" aria-label="Who can reach whom" @keydown=${onKey}>
        <thead>
          <tr>
            <th scope="col"><span class="sr">from, to</span></th>
            ${names.map((name) => html`<th scope="col">${head(name, false)}</th>`)}
          </tr>
        </thead>
        <tbody>${rows}</tbody>
      </table>
    </div>`;
}

/**
 * Moves the focus with the arrow keys, skipping empty cells.
 * @param {KeyboardEvent} event
 */
function onKey(event) {
  const directions = { ArrowRight: [1, 0], ArrowLeft: [-1, 0], ArrowDown: [0, 1], ArrowUp: [0, -1] };
  const [dx, dy] = directions[/** @type {keyof typeof directions} */ (event.key)] ?? [0, 0];
  const table = /** @type {HTMLTableElement} */ (event.currentTarget);
  const from = /** @type {HTMLElement} */ (event.target).closest("td, th");
  if ((!dx && !dy) || !(from instanceof HTMLTableCellElement)) return;

  event.preventDefault();
  event.stopPropagation();

  const row = /** @type {HTMLTableRowElement} */ (from.parentElement).rowIndex;
  for (let n = 1; n < table.rows.length; n++) {
    const button = table.rows[row + dy * n]?.cells[from.cellIndex + dx * n]?.querySelector("button");
    if (button) return button.focus();
  }
}
