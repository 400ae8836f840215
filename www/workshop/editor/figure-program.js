// A user's program in a figure. A program from a link is untrusted, so the figure shows its source as text
// and executes none of it until the user presses Run. This module is only loaded by figures with a program
// link.

import { Superseded } from "../../engine/errors.js";
import { css, html, nothing } from "../../ui/element.js";
import { counted } from "../../ui/format.js";
import { onSite } from "../../ui/site-root.js";
import { writePageUrl } from "../../ui/urls.js";
import { startProgramHost } from "../program/host.js";
import { decodeProgramLink, encodeProgramLink } from "../program/link.js";
import { ProgramError } from "../program/mistake.js";
import { freshProgramCluster } from "../program/stages.js";

/** @import { Source } from "../../engine/remote-run.js" */
/** @import { Program, ProgramLink } from "../program/types" */
/** @import { Figure } from "../../playground/embed/figure.js" */

const ISOLATION =
  "This code comes from a link. It runs on simulated servers, and can't reach this page, your files or the network.";

const styles = css`
  .figure.consent {
    display: grid;
    grid-template: minmax(0, 1fr) / min(41%, 420px) minmax(0, 1fr);
  }
  .consent .invitation {
    display: grid;
    gap: 12px;
    justify-items: start;
    align-self: center;
    max-height: 100%;
    padding: 20px 24px;
    overflow: auto;
    overflow-wrap: anywhere;
  }
  .consent h2 {
    font-size: var(--s3);
    line-height: 1.25;
    letter-spacing: -0.01em;
  }
  .consent .choices {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 18px;
    align-items: center;
    margin-top: 4px;
  }
  .consent .first {
    min-height: 44px;
    padding: 4px 26px;
    border-radius: 12px;
  }
  .consent .first[aria-disabled="true"] {
    opacity: 0.6;
    cursor: progress;
  }
  .consent .invitation p {
    font-size: var(--s1);
  }
  .consent pre {
    margin: 0;
    padding: 16px 20px;
    overflow: auto;
    border-left: 1px solid var(--line);
    background: var(--raised);
    font:
      var(--s1) / 1.5 ui-monospace,
      "SF Mono",
      Menlo,
      Consolas,
      monospace;
    tab-size: 2;
    outline-offset: -3px;
    scrollbar-width: thin;
  }
  a.editor {
    padding: 8px 0;
    color: inherit;
    font-size: var(--s1);
    white-space: nowrap;
    text-decoration-thickness: 1px;
    text-decoration-color: var(--edge);
    text-underline-offset: 0.28em;
  }
  playground-story a.editor {
    font-size: inherit;
  }
  a.editor:hover {
    text-decoration-color: currentColor;
  }
  @container (width < 520px) or ((width < 900px) and (orientation: portrait)) {
    .figure.consent {
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    }
    .consent pre {
      border: 0;
      border-top: 1px solid var(--line);
    }
  }
`;

export class FigureProgram {
  styles = styles;
  startHost = startProgramHost;
  /**
   * `waiting` for the user, `starting` once they have pressed Run, and then `running` or `failed`.
   * @type {"waiting" | "starting" | "running" | "failed"}
   */
  state = "waiting";
  /**
   * Settles the promise that `permission` returned.
   * @type {{ resolve: (value: void) => void, reject: (error: Error) => void } | null}
   */
  pendingPermission = null;

  /**
   * Throws if the link is damaged.
   * @param {Figure} figure
   * @param {string} link
   */
  constructor(figure, link) {
    this.figure = figure;
    /** The program's link, with the most recently fetched run. */
    this.link = link;
    /** @type {ProgramLink} */
    this.contents = decodeProgramLink(link);
  }

  /** @returns {Program} */
  get program() {
    const { source, stage } = this.contents;
    return { source, stage };
  }

  /**
   * The run that the link opens.
   * @returns {Source}
   */
  get source() {
    const { program, contents } = this;
    return contents.run ? { program, link: contents.run } : { program, ...this.freshCluster() };
  }

  /**
   * Returns the source of a cluster in which nothing has happened yet.
   * @param {number} [servers]
   */
  freshCluster(servers) {
    return freshProgramCluster(this.contents.stage, servers);
  }

  /**
   * Returns a scenario as a run of this program, or null if it's for a built-in protocol.
   * @param {Source} source
   * @returns {Promise<Source | null>}
   */
  async adopt(source) {
    if (this.state !== "running" || !("text" in source)) return null;

    // The run on screen can't be asked, because its program may have hung.
    const { program, figure } = this;
    const asking = figure.connection.request((host) =>
      host.call(0, [["withProgram", [program, ["outline", [source.text]]]]]),
    );
    const [{ protocol }] = /** @type {import("../../engine/types").Outline[]} */ (await asking);
    return protocol?.[0] === "program" ? { ...source, program } : null;
  }

  /**
   * Resolves when the user presses Run.
   * @returns {Promise<void>}
   */
  permission() {
    return new Promise((resolve, reject) => {
      this.pendingPermission = { resolve, reject };
    });
  }

  /** Stops waiting for the user, because another run is being opened or the figure has been removed. */
  withdraw() {
    this.pendingPermission?.reject(
      new Superseded("The program was replaced or removed before the visitor ran it."),
    );
  }

  /** @param {FigureProgram["state"]} state */
  setState(state) {
    this.state = state;
    this.figure.requestUpdate();
  }

  onRun() {
    if (this.state !== "waiting") return;
    this.setState("starting");
    this.pendingPermission?.resolve();
  }

  /**
   * Reports that the program couldn't be started.
   * @param {unknown} error
   */
  fail(error) {
    const line = error instanceof ProgramError && error.line > 0 ? ` (line ${error.line})` : "";
    this.figure.fail(`This program can't be run${line}`, error);
    this.setState("failed");
  }

  /**
   * Adds the program to any links in the result of an engine method.
   * @param {string} method
   * @param {any} result
   */
  withProgram(method, result) {
    const wrap = (/** @type {string} */ run) => encodeProgramLink({ ...this.contents, run });
    if (method === "toLink") return wrap(result);
    return method === "shared" ? { ...result, here: wrap(result.here), whole: wrap(result.whole) } : result;
  }

  renderLink() {
    if (!this.figure.playgroundLink.isPossible) return;

    const href = onSite(writePageUrl(this.link));
    return html`<a class="editor" slot="tools" href=${href} target="_blank" rel="noopener"
      @click=${this.figure.playgroundLink.follow}>Open in the editor</a>`;
  }

  /** Renders what the figure shows until the program is running. */
  renderConsent() {
    const { source } = this.contents;
    const lines = counted(source.trimEnd().split("\n").length, "line");
    const isStarting = this.state === "starting";
    const hasFailed = this.state === "failed";

    const failure = html`<p class="red" role="alert">${this.figure.notice}</p>`;
    const reassurance = html`<p class="dim">${ISOLATION}</p>`;
    const run = html`
      <button class="first" aria-disabled=${isStarting}
        @click=${() => this.onRun()}>${isStarting ? "Starting…" : "Run"}</button>`;

    return html`
      <div class="figure consent" role="group" aria-label="A user-written protocol" tabindex="-1">
        <div class="invitation">
          <h2>A protocol in ${lines} of JavaScript</h2>
          ${hasFailed ? failure : reassurance}
          <div class="choices">${hasFailed ? nothing : run}${this.renderLink()}</div>
          ${isStarting ? html`<playground-loading role="status"><span></span></playground-loading>` : nothing}
        </div>
        <pre tabindex="0" role="region" aria-label="The program's source" translate="no">${source}</pre>
      </div>`;
  }
}
