// “Which rule would you switch off?”: six cards, each of which leads to the story of one of Raft's rules.

import "./cards.js";
import { FIRST } from "../../../content/protocols.js";
import { noteCard, RULE_CARDS, seenCards } from "../../../content/rule-cards.js";
import { recordedStory } from "../../../content/rule-stories.js";
import { Engine } from "../../../engine/engine.js";
import { startHost } from "../../../engine/worker-host.js";
import { html } from "../../../ui/element.js";
import { storyMoments } from "../../../views/pictures/story-moments.js";
import { ALONE } from "../../../views/player/story/content.js";
import { copyChallenge } from "../run/copy-links.js";

/** @import { PictureInput } from "../../../views/pictures/image.js" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { Page } from "../types" */

/**
 * Each card's words, by its name: what goes wrong, and the rule that prevents it. `step` is the step of its story
 * that the thumbnail shows.
 * @type {Record<string, { title: string, step: number, summary: string, takeaway: string }>}
 */
const DETAILS = {
  "elect-anyone": {
    title: "Elect anyone",
    step: 4,
    summary: "n3 becomes leader without ever seeing x=1.",
    takeaway: "Never vote for a server whose log is behind your own.",
  },
  "vote-twice": {
    title: "Vote twice",
    step: 4,
    summary: "There are two leaders, and one has never seen x=1.",
    takeaway: "Vote at most once per term.",
  },
  "count-before-it-arrives": {
    title: "Count before it arrives",
    step: 2,
    summary: "Both copies are lost, but the client is told “saved”.",
    takeaway: "Count a copy only once the follower has confirmed it.",
  },
  "write-it-down-later": {
    title: "Write it down later",
    step: 4,
    summary: "The power fails while x=1 is only in memory.",
    takeaway: "Save an entry to disk before saying that you have it.",
  },
  "obey-an-old-leader": {
    title: "Obey an old leader",
    step: 3,
    summary: "A stale message arrives and overwrites x=1.",
    takeaway: "Refuse messages from the leader of an earlier term.",
  },
  "believe-a-late-message": {
    title: "Believe a late message",
    step: 3,
    summary: "The message says “no data yet”, so n2 deletes x=1.",
    takeaway: "Delete an entry only if it conflicts with one from the leader.",
  },
};

/** The cards have an address of their own, so that the browser's Back button returns to them from a story. */
const LINK = "six-rules";

const CARDS = RULE_CARDS.map(({ name, rule }) => ({
  name,
  rule,
  text: recordedStory(FIRST, rule),
  ...DETAILS[name],
}));

export class RuleCardsMode {
  memory = {};
  isOpen = false;
  replacesRun = true;
  title = "Six rules";
  /**
   * The cards' thumbnails.
   * @type {PictureInput[]}
   */
  moments = [];
  handlers = {
    card: () => this.play(this.next),
    rules: () => this.page.modes.open("rules", { protocol: FIRST }),
    challenge: () => this.challenge(),
  };

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  /** The index of the next unseen card, or −1 if there is none. */
  get next() {
    const seen = seenCards();
    return CARDS.findIndex(({ name }) => !seen.includes(name));
  }

  /** @param {import("../../app/router.js").Navigation} to */
  async enter(to) {
    const { lesson, reportErrors } = this.page;
    if (lesson.isFirst && to.entry === "new") noteCard(CARDS[0].name);

    await to.show(null, { enter: () => Object.assign(this, { isOpen: true }) });
    if (this.moments.length < CARDS.length) reportErrors(this.drawThumbnails());
  }

  async drawThumbnails() {
    const engine = new Engine(startHost);
    try {
      for (const [n, { text, step }] of CARDS.entries()) {
        await engine.open({ text });
        this.moments[n] = (await storyMoments(engine))[step - 1].moment;
        this.page.redraw();
      }
    } finally {
      engine.close();
    }
  }

  /** @returns {import("../types").Wants} */
  get wants() {
    return { screen: "cards", link: { here: LINK, whole: LINK }, picture: () => this.renderCards() };
  }

  renderCards() {
    const seen = seenCards();
    const cards = CARDS.map(({ name, title, summary, takeaway }, n) => {
      const isSeen = seen.includes(name);
      const text = isSeen ? `The rule: ${takeaway}` : summary;
      return { title, text, isSeen, isNext: n === this.next, moment: this.moments[n] };
    });

    const pick = (/** @type {CustomEvent<number>} */ { detail }) => this.play(detail);
    return html`<playground-cards .cards=${cards} @pick=${pick}></playground-cards>`;
  }

  /** @param {number} card */
  play(card) {
    return this.page.modes.open("rules", { protocol: FIRST, rule: CARDS[card].rule, from: "drop" });
  }

  /** @returns {Content} */
  barContent() {
    const { next } = this;
    const all = { kind: "rules", words: "Show all rules" };
    if (next < 0)
      return {
        ...ALONE,
        headline: "Six rules, six ways to lose x=1.",
        detail: "Raft needs every one of them.",
        offer: { ...all, lit: true },
      };

    return {
      ...ALONE,
      heading: next > 0 ? "Without just one rule, x=1 was lost." : "",
      headline: "Which rule would you switch off?",
      detail: "Each one loses x=1 in a different way.",
      offer: { kind: "card", words: CARDS[next].title, lit: true },
      links: [{ kind: "challenge", words: "Challenge a friend" }, all],
    };
  }

  /** Copies a link to the next card's story. */
  challenge() {
    const { title, rule } = CARDS[this.next];
    const link = this.page.address.withLink(`rules/${FIRST}/${rule}`);
    return copyChallenge(
      this.page,
      `“${title}”: switch off one rule and Raft loses x=1. Can you see why? ${link}`,
    );
  }

  leave() {
    this.isOpen = false;
  }
}
