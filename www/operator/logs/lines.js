// The element under the answer. It shows the evidence, or the log line at the cursor, and the details on
// request.

import { BaseElement, css, define, html, nothing } from "../../ui/element.js";
import { bringIntoView } from "../../ui/lists.js";
import { base, controls } from "../../ui/styles.js";
import { LEADERS, renderDetails, renderDiagnosis, renderLegend, renderViolation } from "./verdict.js";

/** @import { LogsMode } from "./mode.js" */

const DIAGRAM_LIMIT = "The diagram only draws messages that both ends logged.";
const SUPPORTED =
  "Tested with etcd, Consul, Nomad, Vault, ZooKeeper, MongoDB and NATS. " +
  "Support for Kafka, TiKV, CockroachDB, RabbitMQ and several others is experimental.";

class LogDetails extends BaseElement {
  static properties = {
    mode: { attribute: false },
    renderKey: { attribute: false },
    leaders: { attribute: false },
  };

  static styles = [
    base,
    controls,
    css`
      :host {
        display: grid;
        gap: 16px;
        padding: 12px 8px 16px 0;
        font-size: var(--s1);
        line-height: 1.45;
      }
      a {
        color: inherit;
        text-decoration-line: underline;
        text-decoration-thickness: 1px;
        text-decoration-color: var(--edge);
        text-underline-offset: 0.25em;
      }
      code {
        font:
          var(--s1) / 1.45 ui-monospace,
          monospace;
        overflow-wrap: anywhere;
      }
      h3 {
        margin-bottom: 4px;
        font-size: inherit;
        font-weight: 400;
        color: var(--dim);
      }
      .first h3,
      .later .what {
        color: var(--red);
      }
      .what {
        font-size: var(--s2);
        font-weight: 650;
        line-height: 1.35;
      }
      .rule {
        margin-top: 4px;
      }
      .lines {
        display: grid;
        gap: 12px;
        margin-top: 8px;
      }
      .lines button {
        display: grid;
        gap: 2px;
        width: 100%;
        min-height: 0;
        padding: 0 0 0 12px;
        border: 0;
        border-left: 3px solid var(--line);
        border-radius: 0;
        background: none;
        text-align: left;
      }
      .lines button:hover {
        border-color: var(--ink);
      }
      .error {
        display: grid;
        gap: 2px;
        padding-left: 12px;
        border-left: 3px solid var(--line);
      }
      h4 {
        margin-top: 12px;
        font-size: inherit;
        font-weight: 650;
      }
      .findings {
        display: grid;
        gap: 4px;
      }
      .findings,
      .legend {
        overflow-wrap: anywhere;
      }
      summary {
        padding: 4px 0;
        cursor: pointer;
      }
      .place {
        color: var(--dim);
      }
      .place span {
        margin-left: 0.5em;
        font-variant-numeric: tabular-nums;
      }
      .verdict {
        display: grid;
        gap: 16px;
      }
      /* Times differ in length, so the rows share their columns. */
      :is(.steps, .leaders, .events) {
        display: grid;
        grid-template-columns: max-content 1fr;
        column-gap: 12px;
      }
      :is(.steps, .leaders, .events) :is(li, button) {
        display: grid;
        grid-column: 1 / -1;
        grid-template-columns: subgrid;
      }
      :is(.steps, .leaders, .events) button {
        width: 100%;
        min-height: 28px;
        padding: 4px 0;
        border: 0;
        border-radius: 8px;
        background: none;
        text-align: left;
        overflow-wrap: anywhere;
      }
      .when {
        color: var(--dim);
        font-variant-numeric: tabular-nums;
        white-space: nowrap;
      }
      .untested dt {
        margin-top: 8px;
        font-weight: 650;
      }
      dd {
        overflow-wrap: anywhere;
      }
      .events {
        position: relative;
        max-height: 60dvh;
        overflow-y: auto;
      }
      .events button {
        color: var(--dim);
      }
      .events .turning {
        color: var(--ink);
        font-weight: 650;
      }
      .events [aria-current] {
        background: var(--press);
        color: var(--ink);
      }
    `,
  ];

  constructor() {
    super();
    /** @type {LogsMode | null} */
    this.mode = null;
    this.renderKey = "";
    /** How many leaders are listed. */
    this.leaders = LEADERS;
  }

  updated() {
    const now = this.renderRoot.querySelector(".events [aria-current]");
    if (now) bringIntoView(now, /** @type {Element} */ (now.closest(".events")));
  }

  render() {
    const { mode } = this;
    const { observed = null, hasMoved = false } = mode ?? {};
    if (!mode || !observed || mode.isAsking) return html`<p class="dim">${SUPPORTED}</p>`;

    const { page, line, showsAll } = mode;
    const seek = (/** @type {number} */ position) => page.reportErrors(page.player.seek(position));
    const showMoreLeaders = () => {
      this.leaders += LEADERS;
    };
    const details = () => html`
      <div class="verdict">${renderDetails(observed, seek, this.leaders, showMoreLeaders)}</div>
      ${this.renderEvents(mode, seek)}`;

    return html`
      ${page.screen().hasDiagram ? html`<p>${DIAGRAM_LIMIT}</p>` : nothing}
      ${renderLegend(observed)}
      ${hasMoved ? html`<section class="log-line"><h3>Log line</h3><code>${line}</code></section>` : nothing}
      ${observed.broken.length ? renderViolation(observed.broken[0], seek, "first") : nothing}
      ${hasMoved ? nothing : renderDiagnosis(observed, seek)}
      ${showsAll ? details() : nothing}`;
  }

  /**
   * @param {LogsMode} mode
   * @param {(position: number) => void} seek
   */
  renderEvents({ page, moments, observed }, seek) {
    const { position = 0 } = page.player.frame ?? {};
    const now = moments.findLast((moment) => moment.position <= position);
    const items = moments.map(
      (moment) => html`
        <li>
          <button class=${moment.grade} aria-current=${moment === now ? "step" : nothing}
            @click=${() => seek(moment.position)}>
            <span class="when">${observed?.times[moment.position]}</span><span>${moment.text}</span>
          </button>
        </li>`,
    );

    return html`
      <h3>All events</h3>
      <ol class="events" aria-label="Events">${items}</ol>`;
  }
}

define("playground-observed", LogDetails);
