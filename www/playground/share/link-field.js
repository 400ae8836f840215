// A read-only field that holds a link, with a button that copies it.

import { html } from "../../ui/element.js";
import { isLocal, siteAddress } from "./site-address.js";

const NORMAL_NOTE = "Anyone with this link sees the same run, event by event.";
const LOCAL_NOTE =
  "Links to this copy only work on this computer. " +
  "To share one, put the player on your own site: see the embed code.";
const FILE_NOTE =
  "This page was opened from a file, so its links only work on this computer. " +
  "To open the run elsewhere, add the part starting with # to the file's address there.";

/** Matches the links of runs that are too large for a short link and are stored as text instead. */
const LONG_LINK = /#text\d*=/;
const LONG_LINK_NOTE =
  "Email and chat apps may truncate a link this long. " +
  "Send the scenario text under More instead. It can be pasted into the Scenario tab.";

/**
 * Says who can open a link.
 * @param {string} address
 */
export function linkNote(address) {
  if (LONG_LINK.test(address)) return LONG_LINK_NOTE;
  if (!siteAddress()) return FILE_NOTE;
  return isLocal() ? LOCAL_NOTE : NORMAL_NOTE;
}

/**
 * @param {string} id
 * @param {string} label such as “Opens at this moment”
 * @param {string} address
 * @param {(id: string) => unknown} copy
 */
export function renderLinkField(id, label, address, copy) {
  /** @param {FocusEvent} event */
  const selectAll = ({ target }) => /** @type {HTMLInputElement} */ (target).select();

  return html`
    <label class="name" for=${id}>${label}</label>
    <div class="field">
      <input id=${id} type="text" readonly .value=${address} @focus=${selectAll}>
      <button aria-label="Copy the link that ${label.toLowerCase()}" @click=${() => copy(id)}>Copy</button>
    </div>`;
}
