// A client's part of the Inspect tab: its requests and their outcomes, with a field for sending more.

import "./command-box.js";
import { html, nothing } from "lit/html.js";
import { counted, formatTime } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";
import { opText } from "../stage/client-text.js";

/** @import { ClientFrame, Info, OpView } from "../../engine/types" */
/** @import { PanelView, Sender } from "./panel.js" */

/**
 * @param {PanelView} view
 * @param {Sender} send
 */
export function clientState({ frame, info, clients, server, focusRequest }, send) {
  const servers = frame.nodes.map(({ name }) => name);
  // The frame only holds the last few operations, so show those until the full list has loaded.
  const client = (clients.length ? clients : frame.clients).find(({ name }) => name === server);
  if (!client) return nothing;

  const { retriesManually = false } = client;
  const onTimeout = retriesManually
    ? "reports that the outcome is unknown"
    : `retries with another server up to ${counted(info.clientRetries, "time")}`;
  const toggleRetry = send("do", ["act", [`switch auto-retry ${retriesManually ? "on" : "off"}`]]);

  return html`
    ${clientTemplate(client, servers, info, focusRequest, send)}
    <div class="switch-row">
      <label>
        Retry automatically
        <input type="checkbox" role="switch" .checked=${!retriesManually} @change=${toggleRetry}>
      </label>
    </div>
    <p class="hint">
      A client waits ${formatTime(info.clientTimeout)} for an answer, then ${onTimeout}.
      Commands: ${info.protocol.operations}.
    </p>`;
}

/**
 * @param {ClientFrame} client
 * @param {string[]} servers
 * @param {Info} info
 * @param {PanelView["focusRequest"]} focusRequest
 * @param {Sender} send
 */
function clientTemplate({ name, leader, session, ops }, servers, info, focusRequest, send) {
  const { protocol } = info;
  const earlier = (ops[0]?.seq ?? 1) - 1;
  const target = `Left to itself, it asks ${leader ? `${leader} first` : "any server"}.`;
  const rows = ops
    .toReversed()
    .map((op) => opTemplate(op, info, send("why", `${name}.op[${op.seq}].outcome`)));

  return html`
    <section aria-label="Client ${name}">
      <p class="hint">${target}${session ? ` Its session started at entry ${session}.` : ""}</p>
      <playground-command .client=${name} .servers=${servers} .finds=${protocol.findsLeader}
        .naming=${info} .focusRequest=${focusRequest?.client === name ? focusRequest : null}></playground-command>
      <ol class="ops" reversed>${rows}</ol>
      ${ops.length ? nothing : html`<p class="hint">No requests yet.</p>`}
      ${earlier > 0 ? html`<p class="hint">Plus ${counted(earlier, "earlier command")}.</p>` : nothing}
    </section>`;
}

/**
 * @param {OpView} op
 * @param {Info} info
 * @param {() => void} why
 */
function opTemplate(op, info, why) {
  const took = op.endedAt === null ? "" : `, took ${formatTime(op.endedAt - op.invokedAt)}`;
  const when = info.byHand ? "" : `at ${formatTime(op.invokedAt)}${took}, `; // time doesn't pass in manual mode
  const tries = op.tries ? `sent ${counted(op.tries, "time")}` : "queued";

  return html`
    <li class="op ${op.outcome}">
      <button class="value what" title="Explain this outcome" @click=${why}>${opText(op)}</button>
      <span class="hint">${when}${tries}</span>
      ${op.account ? html`<p class="hint">${withNames(op.account.text, info)}</p>` : nothing}
    </li>`;
}
