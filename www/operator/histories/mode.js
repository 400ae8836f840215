// The mode that checks a real store's client history for linearizability. It steps through an order that
// explains every result, or shows the result that no order can explain.

import "./picture.js";
import { Service } from "../../engine/service.js";
import { Remote } from "../../engine/worker/remote.js";
import { html } from "../../ui/element.js";
import { track } from "../../ui/pending.js";
import { ALONE } from "../../views/player/story/content.js";
import { countSteps, describeStep } from "../../views/timeline/history-drawing.js";
import { startHistoryWorker } from "../../workers.js";
import { chooseFiles, dropStyles, renderDrop } from "../drop-zone.js";
import example from "./a-stale-read.jsonl?raw";

/** @import { HistoryPicture, HistoryView } from "../../engine/types" */
/** @import { Content } from "../../views/player/story/story-bar.js" */
/** @import { Page } from "../../playground/modes/types" */
/** @import { HistorySession } from "./session.js" */

/**
 * The headline and explanation for each verdict.
 * @type {Record<string, [string, string]>}
 */
const VERDICTS = {
  linearizable: ["Linearizable.", "A single order of the operations explains every result."],
  "not linearizable": ["Not linearizable.", ""],
  unknown: ["Inconclusive.", "The search for an order gave up."],
};
const BACK = { kind: "return", words: "Back to your run" };

/**
 * Returns the headline, the sentence that justifies it, and what else the user should know.
 * @param {Pick<HistoryView, "verdict" | "odd">} history
 * @param {string | null} why the contradiction on the selected key
 * @returns {[string, string, string]}
 */
function describeVerdict({ verdict, odd }, why) {
  const [headline, explanation] = VERDICTS[verdict];
  const doubt = odd ? `${odd.replace(/^l/, "L")}.` : "";
  if (doubt && verdict === "unknown") return [headline, doubt, ""];

  return [headline, why ? `${why.replace(/^p(?=rocess \d)/, "P")}.` : explanation, doubt];
}

/** Runs the checker on the main thread, for pages that can't start a worker. */
const checkOnMainThread = async () => (await track(import("./session.js"))).openSession();

const EXAMPLE = new File([example], "an example");

export class HistoryMode {
  replacesRun = true;
  title = "A client history";
  styles = dropStyles;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    /**
     * The connection to the checker, while this mode is open.
     * @type {Service<HistorySession> | null}
     */
    this.session = null;
    /**
     * The result of checking the file, once it's ready.
     * @type {HistoryView | null}
     */
    this.history = null;
    /** The number of the selected key. `shown` holds its operations. */
    this.key = 0;
    /** @type {HistoryPicture | null} */
    this.shown = null;
    /**
     * How many operations of the order are shown, or null for all.
     * @type {number | null}
     */
    this.step = null;
    /** @type {File | null} */
    this.file = null;
    /** @type {["read" | "judge", any][]} the checks of that file so far, which a new worker has to repeat */
    this.checks = [];
    this.handlers = {
      choose: () => chooseFiles((files) => page.reportErrors(this.read(files[0]))),
      example: () => this.read(EXAMPLE),
      others: () => this.set({ history: null }),
      first: () => this.check("judge", /** @type {string} */ (this.history?.first)),
      step: () => this.stepBy(1),
      back: () => this.stepBy(-1),
    };
  }

  get isOpen() {
    return this.session !== null;
  }

  /** A user's file isn't kept, so only the example can be shown again. */
  get memory() {
    return { isExample: this.file === EXAMPLE && this.history !== null, step: this.step };
  }

  /**
   * @param {import("../../playground/app/router.js").Navigation} to
   * @param {File[]} [files] omitted if the user still has to choose a file
   */
  async enter(to, [file] = []) {
    const { modes, reportErrors, router } = this.page;
    const session = new Service(
      () => new Remote(startHistoryWorker, checkOnMainThread),
      (remote) => Promise.all(this.checks.map(([method, input]) => remote.call(method, input))),
    );
    const enter = () => this.set({ session });
    if (!file || !this.isOpen)
      await to.show(null, { enter, returnTo: file ? modes.usersRun : router.returnTo });
    if (file) reportErrors(this.read(file));
    else if (to.memory.isExample) await this.read(EXAMPLE).then(() => this.set({ step: to.memory.step }));
  }

  /** @type {Remote<HistorySession>["call"]} */
  call(method, ...args) {
    return this.page.router.whileHere(Promise.resolve(this.session?.call(method, ...args)));
  }

  /** @param {Partial<HistoryMode>} changes */
  set(changes) {
    Object.assign(this, changes);
    this.page.redraw();
  }

  /** @param {File} file */
  async read(file) {
    this.set({ file, history: null, checks: [] });
    await this.check("read", file);
  }

  /**
   * Checks a file, or rechecks the current one with a different initial value.
   * @template {"read" | "judge"} Method
   * @param {Method} method
   * @param {Parameters<HistorySession[Method]>[0]} input the file, or the initial value
   */
  async check(method, input) {
    this.page.notify("");
    /** @type {HistoryView} */
    const history = await this.call(/** @type {"read" | "judge"} */ (method), /** @type {any} */ (input));
    this.checks.push([method, input]);
    await this.showKey(history.keys[0].number);
    this.set({ history });
  }

  /**
   * Shows a key's most relevant operations, or its operations starting at `from`.
   * @param {number} key
   * @param {number} [from]
   */
  async showKey(key, from) {
    this.set({ key, shown: await this.call("picture", key, from), step: null });
  }

  /**
   * Steps forward or back through the order.
   * @param {number} by
   */
  stepBy(by) {
    if (!this.history || !this.shown) return;
    const count = countSteps(this.shown);
    const step = this.step === null && by > 0 ? 1 : (this.step ?? count) + by;
    this.set({ step: step < 1 || step > count ? null : step });
  }

  /**
   * @param {Content} _run
   * @returns {Content}
   */
  barContent(_run) {
    const { history, shown, step } = this;
    const name = this.file?.name;
    const back = this.page.router.returnTo ? [BACK] : [];
    if (!history)
      return {
        ...ALONE,
        headline: "Did your database keep its word?",
        detail:
          "Drop a history here: a record of clients' requests to a key-value store and the responses they got, " +
          "like the ones Jepsen writes. Nothing leaves your browser.",
        offer: { kind: "choose", words: "Choose a file", lit: true },
        links: [{ kind: "example", words: "Show an example" }, ...back],
      };

    const links = [{ kind: "others", words: "Check another history" }, ...back];
    const offer = { kind: "step", words: step === null ? "Show the order" : "Next", lit: true };
    if (shown && step !== null)
      return {
        ...ALONE,
        heading: `${step} of ${countSteps(shown)}`,
        text: describeStep(shown, step),
        offer,
        links: [{ kind: "back", words: "Back" }, ...links],
      };

    const { first } = history;
    const initialValueLinks = first === null ? [] : [{ kind: "first", words: `Yes, start with ${first}` }];
    const question = first === null ? "" : `Was ${first} the initial value?`;
    const [headline, text, caveat] = describeVerdict(history, shown?.why ?? null);
    const hasOrder = shown && countSteps(shown) > 0;

    return {
      ...ALONE,
      heading: `${name}: ${history.size}`,
      headline,
      text,
      // shows the verdict above its explanation
      tone: history.verdict === "not linearizable" ? "failure" : "standalone",
      detail: [caveat, question].filter(Boolean).join(" "),
      offer: hasOrder ? offer : { ...links[0], lit: true },
      links: [...initialValueLinks, ...links.slice(hasOrder ? 0 : 1)],
    };
  }

  /** @returns {import("../../playground/modes/types").Wants} */
  get wants() {
    return { screen: "page", picture: () => this.renderPicture() };
  }

  renderPicture() {
    if (!this.history || !this.shown) return renderDrop("Drop a file here");
    return html`<playground-history .mode=${this} .history=${this.history} .shown=${this.shown}
      .step=${this.step}></playground-history>`;
  }

  leave() {
    this.session?.close();
    this.set({ session: null, history: null });
  }
}
