// The form for sending a command from a client.

import { BaseElement, css, define, html, onSend } from "../../ui/element.js";
import { withNames } from "../../ui/names.js";
import { base, controls } from "../../ui/styles.js";

export class CommandBox extends BaseElement {
  static properties = {
    client: { attribute: false },
    servers: { attribute: false },
    naming: { attribute: false },
    finds: { attribute: false },
    focusRequest: { attribute: false },
  };

  static styles = [
    base,
    controls,
    css`
      form {
        display: flex;
        flex-wrap: wrap;
        gap: 6px;
        align-items: center;
      }
      input {
        flex: 1 1 100%;
        min-width: 0;
        font-family: ui-monospace, "SF Mono", Menlo, Consolas, monospace;
      }
      select {
        flex: 1;
        padding: 4px 6px;
      }
    `,
  ];

  constructor() {
    super();
    this.client = "";
    /** @type {string[]} */
    this.servers = [];
    /** @type {import("../../ui/names.js").Naming} */
    this.naming = null;
    /** True if clients find the leader themselves; otherwise they ask any server. */
    this.finds = true;
    /**
     * Setting this to a new object selects the field.
     * @type {object | null}
     */
    this.focusRequest = null;
  }

  render() {
    return html`
      <form aria-label="Send a command from ${this.client}">
        <input id="command" type="text" aria-label="Command" value="set x=1"
          spellcheck="false" autocomplete="off">
        <select id="target" aria-label="Target server">
          <option value="">${this.finds ? "to the leader" : "to any server"}</option>
          ${this.servers.map((name) => html`<option value=${name}>to ${withNames(name, this.naming)}</option>`)}
        </select>
        <button @click=${onSend(() => this.send())}>Send</button>
      </form>`;
  }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    if (!this.focusRequest || !changed.has("focusRequest")) return;

    const field = this.renderRoot.querySelector("input");
    field?.focus(); // selecting the text doesn't scroll the field into view
    field?.select();
  }

  send() {
    const field = this.renderRoot.querySelector("input");
    const target = this.renderRoot.querySelector("select")?.value || null;
    this.bubble("command", { field, client: this.client, target });
  }
}

define("playground-command", CommandBox);
