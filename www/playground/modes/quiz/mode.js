// The “Spot the rule” quiz. One rule is switched off, and the user works out which from what happens. The run is
// that rule's recorded story, without its words.

import { FIRST } from "../../../content/protocols.js";
import { recordedStory } from "../../../content/rule-stories.js";
import { foundRules } from "../../../content/saved-game.js";
import { html, nothing } from "../../../ui/element.js";
import { testControls } from "../../../ui/test-controls.js";
import { plainText } from "../../../views/player/commands.js";
import { ALONE } from "../../../views/player/story/content.js";
import { freshCluster } from "../../sandbox/fresh-cluster.js";
import { hideAnswer } from "../../search/hide-answer.js";
import { shuffled } from "../../search/shuffle.js";

/** @import { Frame, Harm, RuleView, SheetView } from "../../../engine/types" */
/** @import { Navigation } from "../../app/router.js" */
/** @import { Page } from "../types" */
/** @import { Offer } from "../../../views/player/story/offer.js" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */

/**
 * The quiz's state. `picked` is the user's answer, and `impact` is the failure caused by the missing rule.
 * @typedef {{ isAnswered: boolean, rules: RuleView[], off: RuleView, picked: string, impact?: Harm }} QuizView
 */

/** @typedef {Pick<QuizView, "rules" | "off"> & { protocol: string }} QuizQuestion */

const ANOTHER = { kind: "start", words: "Try another" };
/** How many rules the user chooses from. */
const CHOICES = 4;
/** A time after the end of every recorded story, in microseconds. */
const AFTER_ANY_STORY = 3_600_000_000;

/**
 * Returns a story's run without anything that would reveal its rule. It waits where the story failed.
 * @param {string} text
 * @returns {import("../../../engine/remote-run.js").Source}
 */
export function disguised(text) {
  return { text, edits: ["withoutStory", { title: "Spot the rule" }, { add: ["stop"] }] };
}

/**
 * Returns the safety rules of the basic algorithm. The others belong to extensions that the user may never have met.
 * @param {RuleView[]} rules
 * @param {SheetView} sheet
 */
export function quizRules(rules, { columns }) {
  const basic = columns.flat().flatMap(({ lines }) => lines.map(({ rule }) => rule));
  return rules.filter(({ key, kind }) => kind === "safety" && basic.includes(key));
}

export class RuleQuiz {
  /** @type {QuizView | null} */
  view = null;
  /**
   * The rules that have already been used.
   * @type {Set<string>}
   */
  asked = new Set();
  /** The position of the violation. */
  end = Number.POSITIVE_INFINITY;
  handlers = {
    start: () => this.page.modes.open("quiz"),
    watch: () => this.watch(),
    tell: () => this.pick(""),
    answer: (/** @type {number} */ n) => this.pick(this.view?.rules[n].key ?? ""),
  };

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  get isOpen() {
    return this.view !== null;
  }

  get memory() {
    return { picked: this.view?.isAnswered ? this.view.picked : null };
  }

  /**
   * Asks a new question, or returns to the one in this history entry. The failure is worked out in advance, because the
   * user may answer before seeing it.
   * @param {Navigation} to
   * @param {string} [protocol]
   */
  async enter(to, protocol = this.page.run.info?.protocol.key ?? FIRST) {
    const { question = await this.chooseQuestion(to, protocol), picked = null } = to.memory;
    const run = await to.load(disguised(recordedStory(question.protocol, question.off.key)));
    const [, end] = await run.all([["run", [AFTER_ANY_STORY]], ["frame"], ["seek", [0]]]);
    const { position, harm } = /** @type {Frame} */ (end);
    run.hideAnswer = hideAnswer;
    await run.load();

    const view = { ...question, isAnswered: false, picked: "", impact: harm ?? undefined };
    await to.show(run, { memory: { question }, enter: () => Object.assign(this, { view, end: position }) });
    if (picked !== null) await this.pick(picked);

    const isPlaying = to.memory.run ? to.memory.run.state === "started" : picked === null;
    if (isPlaying) this.page.player.playTo((frame) => frame.position >= position);
  }

  /**
   * Chooses a random safety rule from the sheet's open boxes.
   * @param {Navigation} to
   * @param {string} protocol
   */
  async chooseQuestion(to, protocol) {
    const cluster = await to.load(freshCluster(protocol));
    const rules = quizRules(await cluster.do("rules"), await cluster.do("sheet"));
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

    return { protocol, rules: choices, off };
  }

  /** @param {string} key the rule that the user picked, or an empty string to reveal the answer */
  async pick(key) {
    if (!this.view || this.view.isAnswered) return;
    this.view = { ...this.view, isAnswered: true, picked: key };
    this.page.redraw();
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
    if (!this.view || this.view.isAnswered) return null;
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
  barContent(run) {
    const { view } = this;
    if (!view) return run;
    const { isAnswered, rules } = view;
    const here = { ...ALONE, heading: "Spot the rule" };

    if (isAnswered) return { ...here, ...answerOf(view) };
    return {
      ...here,
      text: plainText(run.headline) || run.text,
      headline: "One rule is off in this run. Which one?",
      answers: rules.map(({ words }) => ({ text: words })),
      offer: run.offer,
      links: [{ kind: "tell", words: "Show the answer" }],
    };
  }

  /** Reveals everything that was hidden. */
  async showAll() {
    const { page } = this;
    page.run.hideAnswer = null;
    await page.player.move((cursor) => cursor.go());
    page.sandbox.data.refreshSoon(); // the tabs can show everything now
    page.drawSoon();
  }

  /** Opens the rule's story, with its captions. */
  watch() {
    return this.page.modes.open("rules", { rule: this.view?.off.key, from: "quiz" });
  }

  leave() {
    this.view = null;
  }
}

/**
 * Returns the content that reveals the missing rule and the failure it causes.
 * @param {QuizView} view
 * @returns {Partial<Content>}
 */
function answerOf({ rules, off, picked, impact }) {
  const isRight = picked === off.key;
  const other = isRight ? undefined : rules.find(({ key }) => key === picked);

  const detail = `Without it: ${off.whenOff}`;
  const cause = impact ? `${impact.how} That breaks ${impact.promise}.` : "";
  const choice = other ? `You chose: ${other.words} That rule is on.` : "";
  return {
    heading: `${isRight ? "✓ Correct. " : other ? "Not that one. " : ""}This rule is off:`,
    headline: off.words,
    detail,
    more: html`
      ${impact ? html`<p><span class="red">${impact.harm}</span> ${impact.clients}</p>` : nothing}
      ${[cause, choice].map((text) => (text ? html`<p>${text}</p>` : nothing))}`,
    spoken: [detail, impact?.harm ?? "", impact?.clients ?? "", cause, choice],
    offer: { ...ANOTHER, lit: true },
    links: [{ kind: "watch", words: "Watch it break" }],
  };
}

/** Returns the current time in microseconds. The user can't control it, so it works as a random seed. */
function timeSeed() {
  return Math.floor((performance.timeOrigin + performance.now()) * 1_000);
}
