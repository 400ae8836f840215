// The “What breaks?” mode. It searches for a run that violates an invariant when some rules are switched off,
// summarises the run in three pictures, and challenges the user to find one too.
//
// The search uses a separate engine with all protocols, because it would add a fifth to each engine's size
// and few users need it. Two workers search from different seeds; if workers aren't allowed, the page
// searches in short slices. The result is an ordinary scenario. “Break it yourself” is a scenario with a
// `goal` whose `rival` is the run that the search found, so one link holds both.
//
// If a violation is only visible inside the servers (`crates/core/check` ranks the invariants), the search
// continues until a client notices. Liveness rules aren't searched; the liveness meter shows their effect.

import "../../../views/stage/pictures.js";
import { html } from "../../../ui/element.js";
import { track } from "../../../ui/pending.js";
import { findBeats } from "../../search/beats.js";
import { RunFutures } from "../../search/futures.js";
import { ParallelSearch } from "../../search/parallel-search.js";
import { challenge, violationOf } from "../../search/turning-points.js";
import { VisitingMode } from "../visiting-mode.js";
import { foundWords, ownWords, searchWords, sizeOf } from "./words.js";

/** @import { FoundView, Frame, RuleView } from "../../../engine/types" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { Beats } from "../../search/beats.js" */
/** @import { Progress } from "../../search/parallel-search.js" */

/**
 * @typedef {object} View
 * @property {RuleView[]} rules the rules that are switched off
 * @property {Progress | null} progress the search's progress
 * @property {FoundView | null} found
 * @property {Beats | null} beats the counterexample's key moments
 * @property {string} [rarity] how often random runs end in the same failure
 * @property {"search" | "watch" | "ruled" | "own" | "mine"} shows what's on screen: the search result, the
 *   counterexample, the same run with the rule on, the challenge, or a replay of the user's solution
 * @property {{ moves: number, impact: string } | null} mine the user's solution
 * @property {boolean} handed true if both runs came from a link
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
  /**
   * Simulates the counterexample's possible futures to estimate how rare it is.
   * @type {RunFutures | null}
   */
  futures = null;
  /** The next seed to search from. */
  seed = 1;
  /** The user's solution as scenario text, and the position at which it violated an invariant. */
  mine = { text: "", end: 0 };
  /** The challenge, as scenario text. */
  task = "";
  acts = {
    cancel: () => this.dismiss(),
    more: () => this.more(),
    watch: () => this.watch(),
    pictures: () => this.show({ shows: "search" }),
    rule: () => this.withRules(),
    own: () => this.tryOwn(),
    both: () => this.both(),
    mine: () => this.toMine(),
  };

  get isOpen() {
    return this.view !== null;
  }

  /**
   * True once playback has stopped at or after the violation we searched for. Other invariants may be
   * violated on the way, and they would each get a headline too briefly to be read.
   */
  get showsViolation() {
    const { shows, beats } = this.view ?? {};
    const { frame, isPlaying } = this.page.player;
    return shows === "watch" && !isPlaying && (frame?.position ?? 0) >= (beats?.broken ?? 0);
  }

  /**
   * Searches for a counterexample with the given rules off, or starts the challenge if `own` is set.
   * @param {{ keys: string[], own?: boolean }} request
   */
  async open({ keys, own = false }) {
    const { page } = this;
    this.leave();
    const rules = (await page.engine.do("rules")).filter(({ key }) => keys.includes(key));
    if (!own && !rules.some(({ kind }) => kind === "safety")) return this.explainSafeRules(rules);

    this.seed = 1;
    this.view = {
      rules,
      progress: null,
      found: null,
      beats: null,
      shows: "search",
      mine: null,
      handed: false,
    };

    page.sandbox.close();
    if (own) await this.tryOwn();
    else this.more();
  }

  /**
   * Explains that these rules don't affect safety, and opens the Rules tab, which shows whether the cluster
   * makes progress.
   * @param {RuleView[]} rules
   */
  async explainSafeRules(rules) {
    const { page } = this;
    await page.sandbox.reveal("rules");
    const why = (/** @type {RuleView} */ { kind, whenOff }) =>
      `${kind === "option" ? "it's optional" : "it's there to help the cluster make progress"}. ${whenOff}`;
    page.notify(`No safety guarantee depends on this rule: ${rules.map(why).join(" ")}`, true);
  }

  /** Searches from new seeds. */
  more() {
    const { view, page } = this;
    if (!view) return;

    const seeds = Array.from({ length: SEARCHES }, (_, n) => this.seed + n);
    this.seed += SEARCHES;
    const protocol = page.player.info?.protocol.key ?? "";
    const without = view.rules.map(({ key }) => key);
    const text = view.shows === "own" ? this.task : undefined;

    this.search?.close();
    this.search = new ParallelSearch({ protocol, text, without, runs: RUNS }, seeds, (progress) =>
      page.reportErrors(this.update(progress)),
    );
    this.show({ progress: this.search.progress() });
  }

  /** @param {Progress} progress */
  async update(progress) {
    const found = progress.finder?.found ?? null;
    this.show({ progress, found });
    if (!found || !this.view || this.view.beats) return;

    const beats = await findBeats(
      found,
      this.view.rules.map(({ key }) => key),
    );
    if (this.view?.found !== found) return;
    this.show({ beats });

    const futures = new RunFutures(({ rarity }) => {
      if (!rarity) return;
      this.show({ rarity });
      futures.close();
    });
    this.futures = futures;
    futures.play(found.text).catch(() => {}); // the rarity is optional, so ignore errors
  }

  /** @returns {import("../types").Wants} */
  get wants() {
    const { beats, shows, found = null, progress = null } = this.view ?? {};
    if (!beats || shows !== "search") return { screen: "commentary", showsViolation: this.showsViolation };

    const belowButton = () => html`<p slot="under" class="footnote">${sizeOf(found, progress)}</p>`;
    return { screen: "page", picture: () => this.renderSummary(beats), belowButton };
  }

  /** @param {Beats} beats */
  renderSummary(beats) {
    const all = beats.all.map(({ frame, text, impact }, n) => ({
      title: `${n + 1}. ${impact?.harm ?? text}`,
      text: impact && text !== impact.harm ? text : "",
      look: impact ? /** @type {const} */ ("failure") : /** @type {const} */ (""),
      shows: { frame, info: beats.info },
    }));

    /** @param {CustomEvent<number>} event */
    const pick = ({ detail }) => this.page.reportErrors(this.watch(beats.all[detail].frame.position));
    return html`<playground-pictures .view=${{ lay: "steps", all }} @pick=${pick}></playground-pictures>`;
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
    return { ...content, ...foundWords(view, content, this.page.player) };
  }

  /**
   * Plays the counterexample until a client gets a wrong answer.
   * @param {number} [from] the position to start from
   */
  async watch(from) {
    const { player } = this.page;
    const { beats, found } = this.view ?? {};
    if (!found) return;

    this.show({ shows: "watch" });
    await this.visit({ text: beats?.run ?? found.text });
    await player.seek(["seek", [from ?? beats?.first ?? 0]]);
    const end = beats?.all.at(-1)?.frame.position ?? Number.POSITIVE_INFINITY;
    player.playTo((frame) => frame.position >= end || frame.harm?.reachesClient === true);
  }

  /** Replays the same schedule with the rules switched back on. */
  async withRules() {
    const { player } = this.page;
    const { beats, rules } = /** @type {View} */ (this.view);
    if (!beats) return;

    this.show({ shows: "ruled" });
    await this.visit({ text: beats.run });
    for (const { key } of rules) await player.resetTo(["switchRule", [key, true]]);
    await player.seek(["seek", [beats.first]]);
    const end = beats.all.at(-1)?.frame.at ?? 0;
    player.playTo(({ at }) => at >= end);
  }

  /** Starts the challenge: the user tries to violate an invariant in manual mode. */
  async tryOwn() {
    const { page, view } = this;
    if (!view) return;

    const name = page.player.info?.protocol.name ?? "";
    this.task = challenge(await page.engine.do("text"), view.rules, name);
    this.show({ shows: "own", mine: null });
    await this.visit({ text: this.task });
    await page.player.seek(["run", [0]]);
    if (!view.found) this.more();
  }

  /** Replays the user's solution. */
  async toMine() {
    const { player } = this.page;
    this.show({ shows: "mine" });
    await this.visit({ text: this.pair() });
    // The run pauses at the `goal` line, so skip past it: the user has already reached the goal.
    await player.seek(["run", [0]], ["proceed"]);
    player.playTo((frame) => violationOf(frame) !== null);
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
    await page.player.seek(["seek", [this.mine.end]]);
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
    this.view = { rules: off, progress: null, found, beats: null, shows: "own", mine, handed: true };
    page.redraw();
  }

  /**
   * Saves the user's run as soon as it violates an invariant.
   * @param {Frame} frame
   */
  onFrame(frame) {
    const { view } = this;
    if (view?.shows !== "own" || view.mine || !frame.attempt || !violationOf(frame)) return;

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
    this.futures?.close();
    this.search = null;
    this.view = null;
  }
}
