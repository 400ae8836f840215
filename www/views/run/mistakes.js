// Tells an author about their mistakes. A warning goes to the console, and is only shown on the author's own computer,
// because readers can't fix it and the run may look right anyway. An error is shown to everybody.

import { withNames } from "../../ui/names.js";
import { idle, noteActivity, track } from "../../ui/pending.js";

/** @import { Remark } from "../../engine/types" */
/** @import { OpenRun } from "../player/open-run.js" */
/** @typedef {{ errors: string[], warnings: string[] }} Mistakes */

const LOOPBACK_HOST = /^(([\w-]+\.)*localhost|127(\.\d+){3}|\[::1\])$/;
const LOCAL_NOTE = "Warnings are only shown on localhost.";
/** The number of animation frames that it takes to draw a run's first picture. */
const FIRST_PICTURE_FRAMES = 3;

/** Reports the mistakes in one opened scenario, and in the markup around it. */
export class MistakeReporter {
  /** @type {Mistakes} */
  #inMarkup = { errors: [], warnings: [] };
  /** @type {Mistakes} */
  #inScenario = { errors: [], warnings: [] };
  /** @type {Set<string>} */
  #logged = new Set();
  #notice = "";

  /** @param {import("./run-element.js").RunElement} element */
  constructor(element) {
    this.element = element;
  }

  /** @param {Mistakes} mistakes replace those that were last reported in the markup */
  reportMarkup(mistakes) {
    this.#inMarkup = mistakes;
    this.#report();
  }

  /**
   * Reports the lines of a newly opened scenario that fail. They are played in a separate run, so nothing that a
   * reader does in the meantime counts.
   * @param {OpenRun} run
   */
  async checkScenario(run) {
    const { source } = run;
    const text = "text" in source ? source.text : run.text;
    await afterFirstPicture();
    if (run.signal.aborted || run.isWhatIf || source.program) return;

    const checking = this.element.connection.request((host) => host.call(0, [["failedLines", [text]]]));
    // If the engine dies, the run reports that itself.
    const [remarks = []] = /** @type {Remark[][]} */ (await track(checking).catch(() => []));
    if (run.signal.aborted) return;

    const lines = text.split(/\r\n?|\n/);
    const describe = (/** @type {Remark} */ { line, text: message }) => {
      const written = lines[line - 1].trim();
      const mistake = `\`${written}\`: ${withNames(message, run.info).replace(/[^.?]$/, "$&.")}`;
      // A link's text is printed afresh, so its line numbers differ.
      return "text" in source ? `Line ${source.lineNumbers?.[line - 1] ?? line}, ${mistake}` : mistake;
    };

    // Links and files have been stored with such errors, and nobody may be able to correct them any more.
    const isError = (/** @type {Remark} */ { kind }) => kind === "error" && source.written !== undefined;
    this.#inScenario = {
      errors: remarks.filter(isError).map(describe),
      warnings: remarks.filter((remark) => !isError(remark)).map(describe),
    };
    this.#report();
  }

  #report() {
    const { element } = this;
    const errors = [...this.#inMarkup.errors, ...this.#inScenario.errors];
    const warnings = [...this.#inMarkup.warnings, ...this.#inScenario.warnings];
    for (const message of [...errors, ...warnings]) {
      if (!this.#logged.has(message)) console.warn(`Consensus Playground: ${message}`);
      this.#logged.add(message);
    }

    const showsWarnings = warnings.length > 0 && LOOPBACK_HOST.test(location.hostname);
    const notice = (showsWarnings ? [...errors, ...warnings, LOCAL_NOTE] : errors).join("\n");
    const isFree = !element.notice || element.notice === this.#notice;
    if (isFree && notice !== this.#notice) element.notify(notice);
    this.#notice = notice;
  }
}

/** Waits until the engine and the main thread have done what the first picture needs. */
async function afterFirstPicture() {
  for (let frame = 0; frame < FIRST_PICTURE_FRAMES; frame += 1) {
    noteActivity();
    await idle();
    await new Promise(requestAnimationFrame);
  }
}
