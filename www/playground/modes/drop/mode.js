// The “Which rule would you drop?” mode. Each of its six cards switches off one of Raft's rules and plays a
// run that loses x=1 in a different way.

import "../../../views/stage/pictures.js";
import { noteCard, RULE_CARDS, seenCards } from "../../../content/main-path.js";
import { Engine } from "../../../engine/engine.js";
import { startHost } from "../../../engine/worker-host.js";
import { html } from "../../../ui/element.js";
import { Losses } from "../../../views/player/losses.js";
import { ALONE } from "../../../views/player/story/content.js";
import { markOf } from "../../../views/player/time/story-pace.js";
import { copyChallenge } from "../run/copy-links.js";
import { VisitingMode } from "../visiting-mode.js";

/** @import { Frame } from "../../../engine/types" */
/** @import { Player } from "../../../views/player/player.js" */
/** @import { Picture } from "../../../views/stage/pictures.js" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */

/** @type {Record<string, string>} */
const RUNS = import.meta.glob("./*.scenario", { query: "?raw", import: "default", eager: true });

/**
 * Each card's details, by scenario name: the script line at which its thumbnail is taken, what goes wrong,
 * and the rule that prevents it.
 * @type {Record<string, { line: number, summary: string, rule: string }>}
 */
const DETAILS = {
  "elect-anyone": {
    line: 9,
    summary: "n3 becomes leader without ever seeing x=1.",
    rule: "Never vote for a server whose log is behind your own.",
  },
  "vote-twice": {
    line: 10,
    summary: "There are two leaders, and one has never seen x=1.",
    rule: "Vote at most once per term.",
  },
  "count-before-it-arrives": {
    line: 4,
    summary: "Both copies are lost, but the client is told “saved”.",
    rule: "Count a copy only once the follower has confirmed it.",
  },
  "write-it-down-later": {
    line: 10,
    summary: "The power fails while x=1 is only in memory.",
    rule: "Save an entry to disk before saying that you have it.",
  },
  "obey-an-old-leader": {
    line: 10,
    summary: "A stale message arrives and overwrites x=1.",
    rule: "Refuse messages from the leader of an earlier term.",
  },
  "believe-a-late-message": {
    line: 10,
    summary: "The message says “no data yet”, so n2 deletes x=1.",
    rule: "Delete an entry only if it conflicts with one from the leader.",
  },
};
const CARDS = RULE_CARDS.map((name) => ({ name, ...DETAILS[name] }));
export const TEXTS = RULE_CARDS.map((name) => RUNS[`./${name}.scenario`]);
export const TITLES = TEXTS.map((text) => /^title "(.*)"$/m.exec(text)?.[1] ?? "");

const BUILD = { kind: "build", words: "Build Raft" };
/** The playback time from a run's first caption to the data loss, in milliseconds. */
const WITHIN_MS = 8_500;

export class DropMode extends VisitingMode {
  isOpen = false;
  /** True while one card's run is shown instead of the grid of cards. */
  plays = false;
  /**
   * The cards' thumbnails.
   * @type {Picture["shows"][]}
   */
  shown = [];
  /**
   * The frame in which each run loses x=1.
   * @type {Frame[]}
   */
  ends = [];
  played = Promise.resolve();
  acts = {
    card: () => this.play(this.next),
    cards: () => this.page.modes.open("drop"),
    rules: () => this.allRules(),
    challenge: () => this.challenge(),
    build: () => this.build(),
  };

  /**
   * The index of the card whose run is on the stage, or −1. It's derived from the run itself, so one card's
   * text never appears next to another card's run.
   */
  get card() {
    return this.plays ? TITLES.indexOf(this.page.player.info?.title ?? "") : -1;
  }

  /** The index of the next unseen card, or −1 if there is none. */
  get next() {
    const seen = seenCards();
    return RULE_CARDS.findIndex((name) => !seen.includes(name));
  }

  /** Shows the cards. */
  async open() {
    this.isOpen = true;
    this.plays = false;
    const { sandbox, lesson, redraw } = this.page;
    if (lesson.isFirst) noteCard(RULE_CARDS[0]);
    sandbox.close();
    redraw();

    if (!this.shown.length) this.played = this.playAll();
    await this.played;
  }

  /** Plays every run in the background to capture its thumbnail and its final frame. */
  async playAll() {
    const engine = new Engine(startHost);
    try {
      for (const [n, { line }] of CARDS.entries()) {
        await engine.open({ text: TEXTS[n] });
        const info = await engine.do("info");

        const losses = new Losses(); // tracks lost entries, which are drawn struck through
        for (let done = 0; done <= line; done += 1) losses.follow(await frameAt(engine, done));

        this.shown[n] = { info, frame: /** @type {Frame} */ (losses.before) };
        this.ends[n] = await frameAt(engine, info.story.at(-1)?.line ?? 0);
        this.page.redraw();
      }
    } finally {
      engine.close();
    }
  }

  /** @returns {import("../types").Wants} */
  get wants() {
    return this.card >= 0 ? { screen: "commentary" } : { screen: "page", picture: () => this.renderCards() };
  }

  renderCards() {
    const { next, shown } = this;
    const seen = seenCards();
    const all = CARDS.map(({ name, summary, rule }, n) => {
      const look = /** @type {Picture["look"]} */ (n === next ? "next" : seen.includes(name) ? "seen" : "");
      const text = look === "seen" ? `The rule: ${rule}` : summary;
      return { title: TITLES[n], text, look, shows: shown[n] ?? null };
    });

    const pick = (/** @type {CustomEvent<number>} */ { detail }) => this.page.reportErrors(this.play(detail));
    return html`<playground-pictures .view=${{ lay: "choices", all }} @pick=${pick}></playground-pictures>`;
  }

  /**
   * Opens a card's run and plays it without pausing at captions.
   * @param {number} card
   */
  async play(card) {
    if (!(await this.visit({ text: TEXTS[card] }))) return this.leave();
    this.plays = true;
    noteCard(RULE_CARDS[card]);
    this.page.redraw();

    await this.played;
    if (this.card === card) await playToLoss(this.page.player, this.ends[card]);
  }

  /**
   * @param {Content} content
   * @returns {Content}
   */
  words(content) {
    const { next } = this;
    const challenge = { kind: "challenge", words: "Challenge a friend" };
    const onward = { lit: true, ...(next < 0 ? BUILD : { kind: "card", words: TITLES[next] }) };

    if (this.card >= 0) {
      const { frame, moving } = this.page.player;
      const titled = { ...content, heading: TITLES[this.card], note: "" };
      const all = { kind: "cards", words: "Show all six" };
      if (moving || !frame?.scriptDone) return { ...titled, offer: { ...all, lit: !moving }, links: [] };

      const offer = next < 0 ? onward : { ...onward, words: "Try the next one" };
      const { rule } = CARDS[this.card];
      const more = html`<p class="takeaway" role="status"><strong>The rule:</strong> ${rule}</p>`;
      return { ...titled, tone: "failure", more, offer, links: [challenge, all] };
    }

    return {
      ...ALONE,
      heading: next > 0 ? "Without just one rule, x=1 was lost." : "",
      offer: onward,
      headline: next < 0 ? "Six rules, six ways to lose x=1." : "Which rule would you drop?",
      detail:
        next < 0
          ? "Raft needs every one of them."
          : "Each one loses x=1 in a different way, in under ten seconds.",
      links: [...(next < 0 ? [] : [challenge]), { kind: "rules", words: "Show all rules" }],
    };
  }

  /** Moves on to Build Raft, the next stage of the main path. */
  build() {
    this.close();
    return this.page.modes.open("build", "Raft");
  }

  /** Copies a link to the current card's run, or to the page if the grid is shown. */
  async challenge() {
    const { engine, address } = this.page;
    const card = this.card < 0 ? this.next : this.card;
    const link = this.card < 0 ? "" : await engine.do("link", false);
    await copyChallenge(
      this.page,
      `“${TITLES[card]}”: drop one rule and Raft loses x=1. Can you see why? ${address.withLink(link)}`,
    );
  }

  /** Returns to the user's previous run and opens the Rules tab. */
  async allRules() {
    await this.dismiss();
    await this.page.sandbox.reveal("rules");
  }

  close() {
    this.isOpen = false;
  }
}

/**
 * Returns the frame at a script line.
 * @param {Engine} engine
 * @param {number} line
 */
async function frameAt(engine, line) {
  await engine.do("seekLine", line);
  return engine.do("frame");
}

/**
 * Plays a run from its first caption to the data loss without waiting for the user.
 * @param {Player} player
 * @param {Frame} end
 */
export async function playToLoss(player, end) {
  await player.seek(["seekLine", [player.info?.story[0].line]]);
  player.storyPace.headFor({ ...markOf(-1, end), within: WITHIN_MS });
  player.playTo(({ scriptDone }) => scriptDone);
}
