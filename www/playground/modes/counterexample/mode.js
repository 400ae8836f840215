// Searches for a run that violates an invariant when some rules are off, and challenges the user to find one too.
// One rule with the usual settings needs no search, because its story is recorded.
//
// Two workers search from different seeds; if workers aren't allowed, the page searches in short slices. The result
// is drafted as a story, and opens on the Rules page. “Break it yourself” is a scenario with a `goal` whose `rival`
// is the run that the search found, so one link holds both.

import { Engine } from "../../../engine/engine.js";
import { startHost } from "../../../engine/worker-host.js";
import { track } from "../../../ui/pending.js";
import { challenge } from "../../search/challenge.js";
import { ParallelSearch } from "../../search/parallel-search.js";
import { brokenRuleStory } from "../../share/story/broken-rule.js";
import { VisitingMode } from "../visiting-mode.js";
import { foundWords, ownWords, searchWords } from "./words.js";

/** @import { FoundView, Frame, RuleView } from "../../../engine/types" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { Progress } from "../../search/parallel-search.js" */

/**
 * @typedef {object} View
 * @property {RuleView[]} rules the rules that are switched off
 * @property {Progress | null} progress the search's progress
 * @property {FoundView | null} found
 * @property {"search" | "own" | "watch" | "mine"} shows what's on screen: the search, the challenge, or a replay of
 *   the search's solution or the user's
 * @property {{ moves: number, impact: string } | null} mine the user's solution
 * @property {boolean} isFromLink true if both runs came from a link
 */

/** The number of parallel searches, and the number of runs that each one tries. */
const SEARCHES = 2;
const RUNS = 10_000;
/** The scenario line that separates a run from its rival. */
const RIVAL = "\nrival\n";

export class Counterexample extends VisitingMode {
  /** @type {View | null} */
  view = null;
  /** @type {ParallelSearch | null} */
  search = null;
  /** The scenario whose settings the search uses, or undefined if it chooses its own. */
  settings = /** @type {string | undefined} */ (undefined);
  /** The next seed to search from. */
  seed = 1;
  /** The user's solution as scenario text, and the position at which it violated an invariant. */
  mine = { text: "", end: 0 };
  acts = {
    cancel: () => this.dismiss(),
    more: () => this.more(),
    watch: () => this.watch(),
    both: () => this.both(),
    mine: () => this.toMine(),
  };

  get isOpen() {
    return this.view !== null;
  }

  /**
   * Shows what breaks without some rules, or starts the challenge if `own` is set.
   * @param {{ keys: string[], own?: boolean, searches?: boolean, hasOwnSettings?: boolean }} request `searches` asks
   *   for a search although a story is recorded
   */
  async open({ keys, own = false, searches = false, hasOwnSettings = false }) {
    const { page } = this;
    this.leave();
    const rules = (await page.engine.do("rules")).filter(({ key }) => keys.includes(key));

    // A search can only find a violation of safety.
    const needsSearch = own || searches || hasOwnSettings || rules.length > 1;
    if (!needsSearch || !rules.some(({ kind }) => kind === "safety"))
      return page.modes.open("rules", { rule: keys[0], from: "run" });

    // Asking for another run continues with new seeds, or it would find the same one.
    if (!searches) this.seed = 1;
    this.settings = hasOwnSettings ? await page.engine.do("text") : undefined;
    this.view = { rules, progress: null, found: null, shows: "search", mine: null, isFromLink: false };

    page.sandbox.close();
    if (own) await this.tryOwn();
    else this.more();
  }

  /** Searches from new seeds. */
  more() {
    const { view, page } = this;
    if (!view) return;

    const seeds = Array.from({ length: SEARCHES }, (_, n) => this.seed + n);
    this.seed += SEARCHES;
    const protocol = page.player.info?.protocol.key ?? "";
    const without = view.rules.map(({ key }) => key);

    this.search?.close();
    this.search = new ParallelSearch(
      { protocol, text: this.settings, without, runs: RUNS },
      seeds,
      (progress) => page.reportErrors(this.update(progress)),
    );
    this.show({ progress: this.search.progress() });
  }

  /** @param {Progress} progress */
  async update(progress) {
    const found = progress.finder?.found ?? null;
    this.show({ progress, found });
    if (!found || this.view?.shows !== "search") return;

    const engine = new Engine(startHost);
    const text = await brokenRuleStory(engine, found.text).finally(() => engine.close());
    if (this.view?.found !== found) return; // the user has moved on in the meantime

    const rulesPage = this.page.modes.loaded.get("rules");
    if (rulesPage?.isOpen) await rulesPage.acts?.story(text);
    else await this.page.modes.open("rules", { text, from: "run" });
  }

  /** @returns {import("../types").Wants} */
  get wants() {
    const showsViolation = this.view?.shows === "watch" && !this.page.player.isPlaying;
    return { screen: "commentary", showsViolation };
  }

  /**
   * @param {Content} content
   * @returns {Content}
   */
  words(content) {
    const { view } = this;
    if (!view) return content;
    if (view.shows === "search") return { ...content, ...searchWords(view) };
    if (view.shows === "own") return { ...content, ...ownWords(view, content) };
    return { ...content, ...foundWords(view, content) };
  }

  /** Plays the search's solution to the challenge. */
  async watch() {
    const { found } = this.view ?? {};
    if (!found) return;

    this.show({ shows: "watch" });
    await this.visit({ text: found.text });
    this.page.player.playTo(({ scriptDone, harm }) => scriptDone || harm?.reachesClient === true);
  }

  /** Starts the challenge: the user tries to violate an invariant in manual mode. */
  async tryOwn() {
    const { page, view } = this;
    if (!view) return;

    const name = page.player.info?.protocol.name ?? "";
    this.settings = challenge(await page.engine.do("text"), view.rules, name);
    this.show({ shows: "own", mine: null });
    await this.visit({ text: this.settings });
    await page.player.runTo(0);
    if (!view.found) this.more();
  }

  /** Replays the user's solution. */
  async toMine() {
    const { player } = this.page;
    this.show({ shows: "mine" });
    await this.visit({ text: this.pair() });
    // The run pauses at the `goal` line, so skip past it: the user has already reached the goal.
    await player.runTo(0);
    await player.proceed();
    player.playTo(({ checks }) => checks.broken.length > 0);
  }

  /** Returns one scenario that holds both the user's run and the search's. */
  pair() {
    const rival = this.view?.found?.text;
    return rival ? `${this.mine.text}${RIVAL}${rival}` : this.mine.text;
  }

  /** Opens the Share dialog with one link for both runs. */
  async both() {
    const { page } = this;
    await this.visit({ text: this.pair() });
    await page.player.seek(this.mine.end);
    const { share } = await track(import("../../app/share.js"));
    await share(page);
  }

  /** Called when a link holds two runs: one played manually and one found by the search. */
  async receive() {
    const { page } = this;
    const { rival } = page.player.info ?? {};
    if (this.isOpening || !rival) return;

    const [rules, text] = /** @type {[RuleView[], string]} */ (await page.engine.all([["rules"], ["text"]]));
    this.mine = { text: text.split(RIVAL, 1)[0], end: 0 };
    const found = /** @type {FoundView} */ ({ promise: "", after: rival.moves, text: rival.text });
    const mine = { moves: rival.own, impact: "" };
    const off = rules.filter(({ on }) => !on);
    this.view = { rules: off, progress: null, found, shows: "own", mine, isFromLink: true };
    page.redraw();
  }

  /**
   * Saves the user's run as soon as it violates an invariant.
   * @param {Frame} frame
   */
  onFrame(frame) {
    const { view } = this;
    if (view?.shows !== "own" || view.mine || !frame.attempt || frame.checks.broken.length === 0) return;

    const { moves } = frame.attempt;
    this.view = { ...view, mine: { moves, impact: frame.harm?.harm ?? "" } };
    this.page.reportErrors(
      this.page.engine.do("text").then((text) => {
        this.mine = { text, end: frame.checks.broken[0].position };
      }),
    );
  }

  /** @param {Partial<View>} changes */
  show(changes) {
    if (!this.view) return;
    this.view = { ...this.view, ...changes };
    this.page.redraw();
  }

  close() {
    this.search?.close();
    this.search = null;
    this.view = null;
  }
}
