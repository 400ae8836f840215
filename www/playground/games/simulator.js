// Plays a game's runs on an engine of its own, one at a time, and caches the written ones.

import { Engine } from "../../engine/engine.js";
import { startHost } from "../../engine/worker-host.js";
import { attackOf } from "./story.js";
import { play } from "./trial.js";

/** @import { Card, Subject } from "./rounds.js" */
/** @import { Attack } from "./story.js" */
/** @import { Outcome, Trial } from "./trial.js" */

/**
 * Returns the cached result for a key. `ask` is called only once, or again if it failed.
 * @template K, T
 * @param {Map<K, Promise<T>>} known
 * @param {K} key
 * @param {() => Promise<T>} ask
 * @returns {Promise<T>}
 */
function once(known, key, ask) {
  const before = known.get(key);
  if (before) return before;
  const answer = ask();
  known.set(key, answer);
  answer.catch(() => known.delete(key));
  return answer;
}

export class Simulator {
  engine = new Engine(startHost);
  /**
   * The written attacks, by round.
   * @type {Map<number, Promise<Attack>>}
   */
  attacks = new Map();
  /**
   * The trials of the written attacks, by card.
   * @type {Map<Card, Promise<Trial>>}
   */
  trials = new Map();
  /**
   * The outcomes of the finished trials.
   * @type {Map<Card, Outcome>}
   */
  outcomes = new Map();
  /**
   * The end of the engine's task queue. The engine can only hold one run at a time.
   * @type {Promise<unknown>}
   */
  busy = Promise.resolve();
  isClosed = false;

  /** @param {Subject} subject */
  constructor(subject) {
    this.subject = subject;
  }

  /** @type {import("./trial.js").Ask} */
  ask = (source, calls) =>
    this.enqueue(async () => {
      await this.engine.open(source);
      return this.engine.all(calls);
    });

  /**
   * Returns a round's written attack.
   * @param {number} round counting from 0
   */
  attack(round) {
    return once(this.attacks, round, async () => {
      const { attack } = await play(this.ask, this.subject.rounds[round]);
      return attackOf(attack, this.subject, round);
    });
  }

  /**
   * Returns a card's trial against the written attack.
   * @param {number} round counting from 0
   * @param {Card} card
   */
  trial(round, card) {
    return once(this.trials, card, async () => {
      const trial = await play(this.ask, this.subject.rounds[round], card);
      this.outcomes.set(card, trial.outcome);
      return trial;
    });
  }

  /** Returns the protocol's rules as the first round has them, so the rules to be found are off. */
  async rules() {
    const [rules] = await this.ask({ text: this.subject.rounds[0].text, edits: [] }, [["rules"]]);
    return /** @type {import("../../engine/types").RuleView[]} */ (rules);
  }

  /**
   * Queues a task for the engine.
   * @template T
   * @param {() => Promise<T>} ask
   * @returns {Promise<T>}
   */
  enqueue(ask) {
    const asked = this.busy.then(() => {
      if (this.isClosed) throw new Error("The game is closed.");
      return ask();
    });
    this.busy = asked.catch(() => {});
    return asked;
  }

  /** Closes the engine after its pending calls, because an interrupted call would start a new engine. */
  close() {
    this.isClosed = true;
    this.busy.then(() => this.engine.close());
  }
}
