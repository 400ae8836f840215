// The Messages tab, which lists the messages in flight. With manual delivery it also lists the timers and disk
// writes, because the user then chooses every event.

import { repeat } from "lit/directives/repeat.js";
import { html, nothing } from "lit/html.js";
import { isManual, manualModeCalls } from "../../engine/manual-mode.js";
import { formatTime } from "../../ui/format.js";
import { templateWithNames } from "../../ui/names.js";
import { fieldsTextOf, messageText } from "../stage/message-text.js";
import { messageRows } from "./message-rows.js";

/** @import { NodeFrame } from "../../engine/types" */
/** @import { PanelView, Sender } from "./panel.js" */

/**
 * @param {PanelView} view
 * @param {Sender} send
 */
export function messagesTab({ frame, info }, send) {
  const isTimed = !isManual(frame);
  const rows = messageRows(frame.messages, isTimed, info.protocol.term);
  const order = rows.length < 2 ? "" : isTimed ? ", in order of arrival" : ", oldest first";
  const toggle = send("manual", { calls: manualModeCalls(frame, isTimed), on: isTimed });

  return html`
    <div class="switch-row">
      <p class="hint">${rows.length} in flight${order}</p>
      <label>
        Deliver manually <input type="checkbox" role="switch" .checked=${!isTimed} @change=${toggle}>
      </label>
    </div>
    <ul class="held">
      ${repeat(
        rows,
        ({ message }) => message.id,
        (row) => templateWithNames(messageTemplate(row, isTimed, send), info),
      )}
      ${repeat(
        isTimed ? [] : frame.nodes,
        ({ name }) => name,
        (node) => templateWithNames(serverTemplate(node, send), info),
      )}
    </ul>`;
}

/**
 * @param {import("./message-rows.js").MessageRow} row
 * @param {boolean} isTimed false with manual delivery, where a message has no arrival time
 * @param {Sender} send
 */
function messageTemplate({ message, note }, isTimed, send) {
  const { id, from, to, kind, says, lost, stalled, sentAt, dueAt } = message;
  const text = messageText(message);
  const remark = [note, lost && "will be lost", stalled && "waiting at the cut"].filter(Boolean).join(", ");
  /** @param {Event} event */
  const openMenu = (event) => send("ask", { target: `m${id}`, element: event.currentTarget })();
  const end = stalled ? "" : `, ${lost ? "lost" : "arrives"} at ${formatTime(dueAt)}`;
  const times = `Sent at ${formatTime(sentAt)}${end}.`;

  return html`
    <li>
      <span class="route" translate="no">${from} → ${to}</span>
      <details>
        <summary><b>${kind}</b>${remark ? html` <span class="dim">${remark}</span>` : nothing}</summary>
        <p class="hint">${fieldsTextOf(message)}${says ? ". " : ""}${isTimed ? times : ""}</p>
      </details>
      <span class="moves">
        <button class="plain" aria-label="Deliver ${text}" ?disabled=${lost || stalled}
          @click=${send("step", ["deliver", [id]])}>Deliver</button>
        <button class="plain" aria-label="Drop ${text}" @click=${send("do", ["drop", [id]])}>Drop</button>
        <button class="plain" aria-haspopup="menu" aria-label="More actions for ${kind} to ${to}${note && `, ${note}`}"
          @click=${openMenu}>More</button>
      </span>
    </li>`;
}

/**
 * Renders a server's running timers and pending writes.
 * @param {NodeFrame} node
 * @param {Sender} send
 */
function serverTemplate({ name, timers, unsynced }, send) {
  /** @type {(text: string, button: unknown) => unknown} */
  const row = (text, button) =>
    html`<li><span class="route" translate="no">${name}</span><span>${text}</span>${button}</li>`;
  /** @param {NodeFrame["timers"][number]} timer */
  const fire = (timer) => html`
    <button class="plain" aria-label="Fire ${name}'s ${timer.name}"
      @click=${send("step", ["fire", [name, timer.key]])}>Fire</button>`;
  const sync = html`
    <button class="plain" aria-label="Sync ${name}'s disk"
      @click=${send("step", ["sync", [name]])}>Sync</button>`;

  return html`
    ${timers.map((timer) => row(timer.name, fire(timer)))}
    ${unsynced ? row(`${unsynced} not yet on disk`, sync) : nothing}`;
}
