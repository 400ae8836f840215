// The Inspect tab, which shows the state of one server or client.

import { html } from "lit/html.js";
import { clientState } from "./client-state.js";
import { serverState } from "./server-state.js";

/**
 * @param {import("./panel.js").PanelView} view
 * @param {import("./panel.js").Sender} send
 */
export function inspectTab(view, send) {
  const { frame, server } = view;
  const names = [...frame.nodes, ...frame.clients].map(({ name }) => name);
  const selected = names.includes(server) ? server : names[0];
  const isClient = frame.clients.some(({ name }) => name === selected);
  const buttons = names.map(
    (name) => html`<button aria-pressed=${name === selected} @click=${send("server", name)}>${name}</button>`,
  );

  return html`
    <div class="servers" role="group" aria-label="Select a server or client">
      ${buttons}
    </div>
    ${isClient ? clientState(view, send) : serverState(view, send)}`;
}
