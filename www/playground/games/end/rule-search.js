// “Can you do without one of your rules?” At the end of the game, the computer searches for an attack on the
// servers without that rule, and plays what it finds on the stage.

import { ParallelSearch } from "../../search/parallel-search.js";
import { headerOf } from "../rounds.js";
import { attackOf } from "../steps.js";
import { settled } from "../trial.js";

/** @import { FoundView } from "../../../engine/types" */
/** @import { Progress } from "../../search/parallel-search.js" */
/** @import { Card } from "../rounds.js" */
/** @import { GameSession } from "../session.js" */
/** @import { Action, Talk } from "../talk.js" */

/** The number of runs that each search tries. There is one search per seed. */
const RUNS = 3_000;
const SEEDS = [1, 2];

export class RuleSearch {
  /**
   * @param {GameSession} session
   * @param {Card} card the card whose rule is switched off
   * @param {() => void} onchange
   * @param {() => void} leave returns to the closing screen
   */
  constructor(session, card, onchange, leave) {
    this.leave = leave;
    this.session = session;
    this.card = card;
    /** @type {Progress | null} */
    this.progress = null;
    /** True once the attack has been played. */
    this.isWatched = false;

    const order = {
      protocol: "",
      text: `${headerOf(session.subject, [])}\n`,
      without: card.rules,
      runs: RUNS,
    };
    this.search = new ParallelSearch(order, SEEDS, (progress) => {
      this.progress = progress;
      onchange();
    });
  }

  /**
   * The attack that the search found, or null.
   * @returns {FoundView | null}
   */
  get found() {
    return this.progress?.finder?.found ?? null;
  }

  /** @returns {Talk} */
  get talk() {
    const { progress, found, session } = this;
    const detail = `Without “${this.card.words}”`;
    /** @type {Action} */
    const back = ["Back to your rules", this.leave];

    if (this.isWatched && session.isMoving) {
      const { text } = session.steps[session.at];
      return {
        detail,
        headline: text,
        button: ["Next", () => session.step()],
        isSteady: true,
        links: [session.pauseLink],
      };
    }
    if (found && this.isWatched)
      return { detail, headline: session.picture?.frame.harm?.harm ?? `${found.words}.`, button: back };
    if (found)
      return {
        detail,
        headline: `Broken in ${found.after} steps.`,
        button: ["Watch it", () => this.watch()],
      };

    const runs = progress?.runs.toLocaleString("en") ?? "0";
    if (progress?.stand === "failed") return { detail, headline: progress.error, button: back };
    if (progress?.stand === "nothing")
      return { detail, headline: `Nothing broke in ${runs} attacks.`, button: back };
    return {
      detail,
      headline: `The computer has tried ${runs} attacks so far.`,
      button: ["Stop", this.leave],
      isSteady: true,
    };
  }

  /** Plays the attack on the game's stage, continuing until every answer in flight has arrived. */
  async watch() {
    const { session, found } = this;
    if (!found) return;
    const { subject } = session;

    const [header, ...rest] = found.text
      .replace(/=([ab])\b/g, (_, value) => `=${value.toUpperCase()}`)
      .split("\n\n");
    const moves = rest
      .join("\n")
      .split("\n")
      .filter((line) => line && !/^(caption|expect) /.test(line));

    const played = await settled(session.ask, header, moves, ({ messages }) =>
      messages.find(({ reply, family }) => reply || family === "client"),
    );

    const last = subject.rounds.length - 1;
    this.isWatched = true;
    session.playThrough(attackOf(played, subject, last, undefined, 1).steps);
  }

  close() {
    this.search.close();
  }
}
