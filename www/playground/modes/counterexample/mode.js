// Searches for a run that violates an invariant when some rules are off. Two workers search from different seeds; if
// workers aren't allowed, the page searches in short slices. The result is drafted as a story, and opens on the Rules page.

import { Engine } from "../../../engine/engine.js";
import { startHost } from "../../../engine/worker-host.js";
import { ParallelSearch } from "../../search/parallel-search.js";
import { brokenRuleStory } from "../../share/story/broken-rule.js";
import { searchContent } from "./bar-content.js";

/** @import { RuleView } from "../../../engine/types" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { Progress } from "../../search/parallel-search.js" */
/** @import { Page, Wants } from "../types" */

/** The number of parallel searches, and the number of runs that each one tries. */
const SEARCHES = 2;
const RUNS = 10_000;

export class Counterexample {
  memory = {};
  isDismissible = true;
  /** @type {Wants} */
  wants = { screen: "commentary" };
  /** @type {RuleView[]} the rules that are switched off */
  rules = [];
  /** @type {ParallelSearch | null} */
  search = null;
  /** @type {Progress | null} */
  progress = null;
  /** The scenario whose settings the search uses, or undefined if it chooses its own. */
  settings = /** @type {string | undefined} */ (undefined);
  /** The next seed to search from. */
  seed = 1;
  cancel = () => this.leave();
  handlers = { cancel: this.cancel, more: () => this.searchAgain() };

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  get isOpen() {
    return this.search !== null;
  }

  /** @param {{ keys: string[], isAnother?: boolean, hasOwnSettings?: boolean }} request */
  async open({ keys, isAnother = false, hasOwnSettings = false }) {
    const { run, router, modes, sandbox } = this.page;
    const [rules, text] = await router.whileHere(Promise.all([run.do("rules"), run.do("toText")]));
    this.rules = rules.filter(({ key }) => keys.includes(key));
    // A search can only find a violation of safety.
    if (!this.rules.some(({ kind }) => kind === "safety"))
      return modes.open("rules", { rule: keys[0], from: "run" });

    // Asking for another run continues with new seeds, or it would find the same one.
    if (!isAnother) this.seed = 1;
    this.settings = hasOwnSettings ? text : undefined;
    // The search ends in a navigation, which mustn't overtake one that the user starts later.
    router.signal.addEventListener("abort", this.cancel);
    sandbox.close();
    this.searchAgain();
  }

  /** Searches from new seeds. */
  searchAgain() {
    const { page } = this;
    const seeds = Array.from({ length: SEARCHES }, (_, n) => this.seed + n);
    this.seed += SEARCHES;
    const protocol = page.player.info?.protocol.key ?? "";
    const without = this.rules.map(({ key }) => key);

    this.leave();
    this.search = new ParallelSearch(
      { protocol, text: this.settings, without, runs: RUNS },
      seeds,
      (progress) => page.reportErrors(this.update(progress)),
    );
    this.progress = this.search.progress();
  }

  /** @param {Progress} progress */
  async update(progress) {
    const { search, page } = this;
    this.progress = progress;
    page.redraw();
    if (!progress.finder?.found) return;

    const engine = new Engine(startHost);
    const text = await brokenRuleStory(engine, progress.finder.found.text).finally(() => engine.close());
    if (search !== this.search) return; // it was cancelled

    // The search stays on screen until its story replaces it.
    page.router.signal.removeEventListener("abort", this.cancel);
    const rulesPage = page.modes.loaded.get("rules");
    if (rulesPage?.isOpen) await rulesPage.handlers?.story(text);
    else await page.modes.open("rules", { text, from: "run" });
  }

  /** @param {Content} content */
  barContent(content) {
    return { ...content, ...searchContent(this) };
  }

  leave() {
    this.search?.close();
    this.search = null;
    this.page.redraw();
  }
}
