// Tells the user when their run has been branched, rewound or replaced, and offers the way back to where they were.

import { formatSeconds } from "../../ui/format.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Cursor } from "../../views/player/cursor.js" */
/** @import { Sandbox } from "./sandbox.js" */

/** @typedef {{ protocol: string, restore: () => unknown }} ReplacedRun `protocol` is empty for a program */

/** The calls that change the whole run, rather than act at the current moment. */
const REWRITES = ["switchBranch", "switchRule", "setOption"];

export class RunChanges {
  /**
   * The latest notice, and what it leads back to.
   * @type {{ text: string, rewoundFrom?: Frame, replaced?: ReplacedRun }}
   */
  #latest = { text: "" };

  /** @param {Sandbox} sandbox */
  constructor(sandbox) {
    this.sandbox = sandbox;
    this.owner = sandbox.owner;
  }

  /** That notice, unless it has been closed or replaced. */
  get shown() {
    return this.#latest.text && this.owner.notice === this.#latest.text ? this.#latest : null;
  }

  /**
   * Performs the user's calls, and says if they have done more than add an action.
   * @param {Cursor} cursor
   * @param {Call[]} calls
   */
  async perform(cursor, calls) {
    const { player, presenter, story } = this.owner;
    const before = { ...cursor.frame };
    const seenUntil = cursor.run.visited.time;
    const hasLaterActions = player.window?.actions.some(({ position }) => position > before.position);
    const wasInStory = story.onStory && story.steps.length > 0; // a story says itself that the user has left it
    const rewrite = calls.map(([method]) => method).find((method) => REWRITES.includes(method));
    const rewoundFrom = this.shown?.rewoundFrom;

    await presenter.actAndPlay(cursor, ...calls);
    this.clear();

    // A replay or another branch may begin before the user's later actions, which must stay in view.
    if (rewrite === "switchBranch") await this.#showBranch(cursor);
    else if (rewrite) {
      // The engine stays at the same event if it can, but forgets the time that has passed since.
      const { position, at } = cursor.frame;
      if (position === before.position && at < before.at) await cursor.run.request(["run", [before.at]]);

      await cursor.showFuture(seenUntil);
      if (rewoundFrom || position < before.position) this.#sayRewound(rewoundFrom ?? before);
    } else if (hasLaterActions && !wasInStory) this.#sayBranched();
  }

  /** @param {Cursor} cursor */
  async #showBranch(cursor) {
    const isInStory = cursor.frame.onStory && this.owner.story.steps.length > 0;
    const current = (await cursor.run.do("branches")).at(-1);
    if (current && !isInStory) await cursor.showFuture(current.until);
  }

  #sayBranched() {
    const where = this.sandbox.host.tools
      ? " The old one is in the menu after the tabs, under Tools, Branches."
      : "";
    this.#say({ text: `You acted in the past, so this is a new branch.${where}` });
  }

  /** @param {Frame} rewoundFrom */
  #sayRewound(rewoundFrom) {
    const { player } = this.owner;
    const isTimed = player.scale === "time";
    const text = "The run has gone back to before this change makes a difference.";
    const label = isTimed ? `Play on to ${formatSeconds(rewoundFrom.at)}` : "Play on";

    const playOn = async () => {
      const wasPaused = player.state === "paused";
      const playing = isTimed
        ? player.playToTime(rewoundFrom.at)
        : player.playTo(({ position, scriptDone }) => scriptDone || position >= rewoundFrom.position);
      if ((await playing) && wasPaused) player.pause();
    };
    this.#say({ text, rewoundFrom }, { label, press: playOn });
  }

  /**
   * @param {ReplacedRun | undefined} replaced undefined if the user had done nothing in the previous run
   * @param {string[]} [notes] further sentences about the new run
   */
  sayReplaced(replaced, notes = []) {
    const earlier = replaced?.protocol ? `${replaced.protocol} run` : "one";
    const sentence = replaced ? [`This run has replaced your earlier ${earlier}.`] : [];
    const text = [...sentence, ...notes].join(" ");
    if (text && text !== this.shown?.text)
      this.#say({ text, replaced }, replaced && { label: "Back to your run", press: replaced.restore });
  }

  /**
   * @param {{ text: string, rewoundFrom?: Frame, replaced?: ReplacedRun }} notice
   * @param {import("../../views/run/run-element.js").NoticeOffer} [offer]
   */
  #say(notice, offer) {
    this.#latest = notice;
    this.owner.notify(notice.text, true, offer);
  }

  /**
   * Closes the notice about a rewind once the user is back where they were.
   * @param {Frame} frame
   */
  follow({ at, position }) {
    const from = this.shown?.rewoundFrom;
    if (from && (at > from.at || (at === from.at && position >= from.position))) this.clear();
  }

  clear() {
    if (this.shown) this.owner.notify("");
  }
}
