// The “Spot the rule” quiz. One rule is switched off, and the user works out which from what happens. The run
// is the shortest counterexample that a fresh search finds, so it's different every time.

import { html, nothing } from "../../../ui/element.js";
import { errorMessage } from "../../../ui/failure.js";
import { testControls } from "../../../ui/test-controls.js";
import { plainText } from "../../../views/player/commands.js";
import { ALONE } from "../../../views/player/story/content.js";
import { foundRules } from "../../games/saved-game.js";
import { disguised, hideAnswer } from "../../search/hide-answer.js";
import { ParallelSearch } from "../../search/parallel-search.js";
import { shuffled } from "../../search/shuffle.js";
import { turningPoints } from "../../search/turning-points.js";
import { VisitingMode } from "../visiting-mode.js";

/** @import { Engine } from "../../../engine/engine.js" */
/** @import { FoundView, RuleView } from "../../../engine/types" */
/** @import { Call } from "../../../engine/worker-host.js" */
/** @import { Impact } from "../../../views/player/violation.js" */
/** @import { Offer } from "../../../views/player/story/offer.js" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { Progress } from "../../search/parallel-search.js" */

/**
 * The quiz's state. `picked` is the user's answer, and `impact` is the failure caused by the missing rule.
 * @typedef {{
 *   phase: "searching" | "asked" | "answered" | "watched" | "failed",
 *   rules: RuleView[],
 *   off: RuleView,
 *   picked: string,
 *   impact: Impact | null,
 *   found: FoundView | null,
 *   error: string,
 * }} QuizView
 */

const ANOTHER = { kind: "start", words: "Try another" };
const LEAVE = { kind: "cancel", words: "Leave the quiz" };
/** How many rules the user chooses from. */
const CHOICES = 4;
/**
 * How many runs the search may try, which takes a few seconds. Some rules only matter in rare runs, so the
 * quiz then picks another rule. A time limit would make the choice depend on the machine.
 */
const MAX_RUNS = 10_000;

export class RuleQuiz extends VisitingMode {
  /** @type {QuizView | null} */
  view = null;
  /** @type {ParallelSearch | null} */
  search = null;
  /**
   * The rules that have already been used.
   * @type {Set<string>}
   */
  asked = new Set();
  /** The position of the violation that the search found. */
  end = Number.POSITIVE_INFINITY;
  acts = {
    start: () => this.open(),
    watch: () => this.watch(),
    tell: () => this.pick(""),
    cancel: () => this.dismiss(),
    answer: (/** @type {number} */ n) => this.pick(this.view?.rules[n].key ?? ""),
  };

  get isOpen() {
    return this.view !== null;
  }

  /** Switches off a random rule and searches for a run in which it matters. */
  async open() {
    const { page } = this;
    this.close();
    this.end = Number.POSITIVE_INFINITY;

    const protocol = page.player.info?.protocol.key ?? "";
    const rules = (await page.engine.do("rules")).filter(({ kind }) => kind === "safety");
    const fresh = rules.filter(({ key }) => !this.asked.has(key));
    if (fresh.length === 0) this.asked.clear();

    const seed = testControls?.seed ?? timeSeed();
    const found = foundRules();
    // Prefer rules that the user found in a game.
    const known = fresh.filter(({ key }) => found.includes(key));
    const [off] = shuffled([known, fresh, rules].find(({ length }) => length > 0) ?? [], seed);
    this.asked.add(off.key);

    const others = shuffled(
      rules.filter(({ key }) => key !== off.key),
      seed + 1,
    ).slice(0, CHOICES - 1);
    const choices = shuffled([off, ...others], seed + 2);

    page.sandbox.close();
    this.view = { phase: "searching", rules: choices, off, picked: "", impact: null, found: null, error: "" };
    const task = { protocol, without: [off.key], runs: MAX_RUNS };
    this.search = new ParallelSearch(task, [seed % 2 ** 31], (progress) =>
      page.reportErrors(this.update(progress)),
    );
    page.redraw();
  }

  /** @param {Partial<QuizView>} changes */
  show(changes) {
    if (this.view) this.view = { ...this.view, ...changes };
    this.page.redraw();
  }

  /** @param {Progress} progress */
  async update({ stand, finder, error }) {
    const found = finder?.found ?? null;
    if (found) await this.ask(found);
    else if (stand === "failed") this.show({ phase: "failed", error });
    else if (stand === "nothing") await this.open();
  }

  /**
   * Opens the run and hides everything that would give the rule away. It also works out the failure in
   * advance, because the user may answer before seeing it.
   * @param {FoundView} found
   */
  async ask(found) {
    const { page, view } = this;
    await page.run.remember(); // links are unavailable once the answer is hidden
    page.engine.hideAnswer = hideAnswer;
    if (!(await this.visit({ text: disguised(found.text) }))) return this.close();
    await page.player.first(); // playback has already started, so rewind

    const { source } = page.engine;
    const isShown = () => page.engine.source === source;
    const { broken, impact } = await turningPoints(unfiltered(page.engine), [], found.promise, isShown);
    if (isShown()) await page.player.first();
    if (!isShown() || this.view?.off !== view?.off) return; // the user has left in the meantime

    this.end = broken ?? this.end;
    this.play();
    this.show({ phase: "asked", found, impact });
  }

  /** @param {string} key the rule that the user picked, or an empty string to reveal the answer */
  async pick(key) {
    if (this.view?.phase !== "asked") return;
    this.show({ phase: "answered", picked: key });
    await this.showAll();
  }

  /** @returns {import("../types").Wants} */
  get wants() {
    const showsViolation = (this.page.player.frame?.position ?? 0) >= this.end;
    return { screen: "commentary", offer: this.offer, showsViolation };
  }

  /**
   * The playback button. It's never highlighted, because the main action is to answer or to try another run.
   * @returns {Offer | null}
   */
  get offer() {
    const { frame, isPlaying } = this.page.player;
    if (this.view?.phase !== "asked" && this.view?.phase !== "watched") return null;
    if (isPlaying) return { kind: "halt", words: "Pause", lit: false };
    const isOver = frame?.scriptDone || (frame?.position ?? 0) >= this.end;
    return isOver
      ? { kind: "again", words: "Watch again", lit: false }
      : { kind: "moment", words: "Next", lit: false };
  }

  /**
   * @param {Content} run
   * @returns {Content}
   */
  words(run) {
    const { view } = this;
    if (!view) return run;
    const { phase, rules, error } = view;
    const here = { ...ALONE, heading: "Spot the rule", links: [LEAVE] };

    if (phase === "searching")
      return {
        ...here,
        headline: "A random rule is switched off.",
        detail: "Looking for a run where it matters…",
        offer: { ...LEAVE, lit: false },
        links: [],
      };

    if (phase === "failed")
      return {
        ...here,
        headline: "The search stopped.",
        offer: { ...ANOTHER, lit: true },
        more: html`<p role="alert">${errorMessage(error, "The search worker failed")}</p>`,
      };

    if (phase === "answered") return { ...here, ...answerOf(view) };
    if (phase === "watched") return { ...run, links: [ANOTHER, LEAVE] };
    return {
      ...here,
      text: plainText(run.headline) || run.text,
      headline: "One rule is off in this run. Which one?",
      answers: rules.map(({ words }) => ({ text: words })),
      offer: run.offer,
      links: [{ kind: "tell", words: "Show the answer" }, LEAVE],
    };
  }

  /** Reveals everything that was hidden. */
  async showAll() {
    const { page } = this;
    page.engine.hideAnswer = null;
    await page.player.seek();
    page.sandbox.data.refreshSoon(); // the tabs can show everything now
    page.drawSoon();
  }

  /** Replays the run from the start, with its captions. */
  async watch() {
    const { found } = this.view ?? {};
    if (!found) return;
    this.show({ phase: "watched" });
    if (await this.visit({ text: found.text })) this.play();
    else this.leave();
  }

  /** Plays up to the violation. */
  play() {
    this.page.player.playTo(({ position }) => position >= this.end);
  }

  close() {
    this.page.engine.hideAnswer = null;
    this.search?.close();
    this.search = null;
    this.view = null;
  }
}

/**
 * Returns the content that reveals the missing rule and the failure it causes.
 * @param {QuizView} view
 * @returns {Partial<Content>}
 */
function answerOf({ rules, off, picked, impact, found }) {
  const isRight = picked === off.key;
  const other = isRight ? undefined : rules.find(({ key }) => key === picked);
  return {
    heading: `${isRight ? "✓ Correct. " : other ? "Not that one. " : ""}This rule is off:`,
    headline: off.words,
    detail: `Without it: ${off.whenOff}`,
    more: html`
      <p>${impact ? html`<span class="red">${impact.harm}</span> ${impact.clients}` : `${found?.words}.`}</p>
      ${impact ? html`<p>${impact.how} That breaks ${impact.promise}.</p>` : nothing}
      ${other ? html`<p>You chose: ${other.words} That rule is on.</p>` : nothing}`,
    offer: { ...ANOTHER, lit: true },
    links: [{ kind: "watch", words: "Watch it break" }, LEAVE],
  };
}

/**
 * Wraps an engine so that its results bypass `hideAnswer`.
 * @param {Engine} engine
 */
function unfiltered(engine) {
  const all = (/** @type {Call[]} */ calls) => engine.send(calls);
  const one = async (/** @type {string} */ method, /** @type {unknown[]} */ ...args) =>
    (await all([/** @type {Call} */ ([method, args])]))[0];
  return /** @type {Engine} */ (/** @type {unknown} */ ({ all, do: one }));
}

/** Returns the current time in microseconds. The user can't control it, so it works as a random seed. */
function timeSeed() {
  return Math.floor((performance.timeOrigin + performance.now()) * 1_000);
}
