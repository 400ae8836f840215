// Follows a run for the sheet: fetches the rules, and decides which lines are lit.

import { delay, track } from "../../../ui/pending.js";

/** @import { AppliedRule, Frame, Info, RuleView, SheetView } from "../../../engine/types" */
/** @import { Call } from "../../../engine/worker-host.js" */
/** @import { Player } from "../../player/player.js" */

/** How long a key event's lines stay lit during playback, in milliseconds. */
const HOLD_MS = 600;

export class Lighting {
  /** @type {SheetView | null} */
  sheet = null;
  /** @type {Map<string, RuleView>} */
  rules = new Map();
  /**
   * The lines that are lit.
   * @type {AppliedRule[]}
   */
  lit = [];
  /** The run and the event that the latest request was about. */
  asked = { info: /** @type {Info | null} */ (null), switched: "", about: "", position: 0 };
  /** @type {import("../../../ui/pending.js").Delay | null} */
  hold = null;

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.onChange = onChange;
  }

  /**
   * A paused run lights the lines of its current event. Playback only lights key events, so that heartbeats don't
   * make the sheet flicker.
   * @param {Player} player
   */
  follow(player) {
    const { frame, info, isPlaying } = player;
    if (!frame || !info) return;

    const switched = [...frame.off, ...frame.extra].map(({ key }) => key).join();
    const isSameRun = info === this.asked.info && switched === this.asked.switched;
    const keyEvent = frame.told?.position ?? 0;
    if (isPlaying && isSameRun && this.hold) return;
    if (isPlaying && isSameRun && keyEvent <= this.asked.position) return this.darken(frame, info);

    const position = isPlaying ? keyEvent : frame.position;
    const about = `${position} ${frame.line}`;
    if (isSameRun && about === this.asked.about) return;

    this.asked = { info, switched, about, position };
    if (isPlaying) this.holdUntilLater(player);
    // The player uses the same engine and reports its failures.
    track(this.fetch(player, frame, info).catch(() => {}));
  }

  /** @param {Player} player */
  holdUntilLater(player) {
    this.hold?.cancel();
    this.hold = delay(() => {
      this.hold = null;
      this.follow(player);
    }, HOLD_MS);
  }

  /**
   * Puts out the lines of an event that playback has left behind. A story's own line stays lit.
   * @param {Frame} frame
   * @param {Info} info
   */
  darken(frame, info) {
    this.asked.about = "";
    if (this.lit.length === 0 || (info.struck && frame.onStory)) return;
    this.lit = [];
    this.onChange();
  }

  /**
   * @param {Player} player
   * @param {Frame} frame
   * @param {Info} info
   */
  async fetch({ run }, frame, info) {
    const { asked } = this;
    const calls = /** @satisfies {Call[]} */ ([["sheet"], ["rules"], ["appliedRules", [asked.position]]]);
    const [sheet, rules, applied] = /** @type {[SheetView, RuleView[], AppliedRule[]]} */ (
      await run.all(calls)
    );
    if (asked !== this.asked) return;

    this.sheet = sheet;
    this.rules = new Map(rules.map((rule) => [rule.key, rule]));
    this.lit = info.struck && frame.onStory ? litInStory(info, frame, rules, applied) : applied;
    this.onChange();
  }
}

/**
 * A rule's story only lights its own line: once it would have acted, and throughout the restored ending.
 * @param {Info} info
 * @param {Frame} frame
 * @param {RuleView[]} rules
 * @param {AppliedRule[]} applied
 * @returns {AppliedRule[]}
 */
function litInStory(info, frame, rules, applied) {
  const own = rules.filter(({ key }) => info.struck?.lines.some(({ rule }) => rule === key));
  return own.flatMap(({ key, on, held, refused, overridden }) => {
    const now = applied.find((rule) => rule.key === key);
    if (now) return [now];

    if (!on) return overridden > 0 && !frame.inEnding ? [{ key, server: "", verdict: "overridden" }] : [];
    return held + refused > 0 ? [{ key, server: "", verdict: refused > 0 ? "refused" : "held" }] : [];
  });
}
