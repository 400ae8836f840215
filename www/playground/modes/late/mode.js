// The “When was it too late?” mode. For a run that has violated an invariant, it draws a curve under the
// timeline that shows how many of the possible futures from each point end in the same failure. It then goes
// to the moment at which it became too late, and the headline says what happened there. The mode stays on
// across runs until the user closes it, and is recorded in the URL so that a shared link shows the curve too.

import "../../../views/timeline/futures-curve.js";
import { html } from "../../../ui/element.js";
import { RunFutures } from "../../search/futures.js";

/** @import { Frame, FuturesView } from "../../../engine/types" */
/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { Page } from "../types" */

/** The query parameter that turns this mode on. */
const OPTION = "late";

export class TooLate {
  stays = true;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.isOpen = false;
    /** @type {RunFutures | null} */
    this.futures = null;
    /** @type {FuturesView | null} */
    this.curve = null;
    /**
     * Identifies the run that the futures belong to, by its title, its changed rules and the position of its
     * first violation. The position is infinite if the playhead hasn't reached a violation yet.
     */
    this.run = { title: "", rules: "", broken: 0 };
    /** The position at which the user asked. The playhead only moves to the answer if it's still there. */
    this.askedAt = -1;
    /** True if the mode was opened by a link, which may point to a moment before the violation. */
    this.isFromLink = false;
  }

  open() {
    const { player, address } = this.page;
    this.isOpen = true;
    this.isFromLink = address.has(OPTION);
    this.askedAt = this.isFromLink ? -1 : (player.frame?.position ?? -1);
    address.setOption(OPTION, true);
    if (player.frame) this.onFrame(player.frame);
  }

  /**
   * Starts simulating once a failed run is paused, and discards the result when the run changes.
   * @param {Frame} frame
   */
  onFrame(frame) {
    const { player } = this.page;
    const { title = "", comparison } = player.info ?? {};
    if (comparison) return;

    const rules = [...frame.off, ...frame.extra].map(({ key }) => key).join();
    const broken = Math.min(...frame.checks.broken.map(({ position }) => position));
    if (this.run.broken === Number.POSITIVE_INFINITY) this.run.broken = broken;
    const isSame = frame.harm ? broken === this.run.broken : frame.position < this.run.broken;
    if (title !== this.run.title || rules !== this.run.rules || !isSame) this.clear();

    if (this.futures || !(frame.harm || this.isFromLink) || player.isPlaying) return;
    this.isFromLink = false;
    this.run = { title, rules, broken };
    // Without a violation so far, there may not be one at all, and then there is nothing to draw.
    if (frame.harm) this.page.reportErrors(this.play(frame));
    else this.play(frame).catch(() => this.clear());
  }

  /** @param {Frame} frame */
  async play(frame) {
    const { page } = this;
    const futures = new RunFutures((view) => this.show(view));
    this.futures = futures;
    page.redraw();
    // Once the script has finished, count the violation that it ends with.
    const end = frame.scriptDone ? frame.position : undefined;
    await futures.play(await page.engine.do("text"), end);
  }

  /**
   * Shows the curve so far, and goes to the answer as soon as it's known.
   * @param {FuturesView} view
   */
  show(view) {
    const { page } = this;
    this.curve = view;
    page.redraw();
    if (!view.turn) return;

    const [index] = view.turn;
    if (this.askedAt === page.player.frame?.position) this.goTo(view.moments[index].position);
    this.askedAt = -1;
  }

  /** @param {number} position */
  goTo(position) {
    return this.page.reportErrors(this.page.player.seek(["seek", [position]]));
  }

  /**
   * Gives the answer as the headline while the playhead is at the dot.
   * @param {Content} content
   * @returns {Content}
   */
  words(content) {
    const { frame, info, isPlaying } = this.page.player;
    const { curve } = this;
    if (!curve?.turn || isPlaying || info?.comparison) return content;

    const [index, what] = curve.turn;
    const { position, of, text } = curve.moments[index];
    if (position !== frame?.position) return content;

    const reason =
      curve.fault === null ? "" : "This is the last step at which the rule could have saved the run.";
    const detail = [reason, of > 0 && !curve.isFlat ? text : ""].filter(Boolean).join(" ");
    return { ...content, tone: "", text: "", headline: `It was too late here: ${what}`, detail, about: "" };
  }

  clear() {
    if (!this.futures) return;
    this.futures.close();
    this.futures = null;
    this.curve = null;
    this.page.redraw();
  }

  leave() {
    this.clear();
    this.isOpen = false;
    this.page.address.setOption(OPTION, false);
    this.page.redraw();
  }

  dismiss() {
    this.leave();
  }

  /** @param {number} position */
  async compare(position) {
    const pair = (await this.futures?.pair(position)) ?? [];
    if (pair.length) await this.page.modes.open("comparison", pair);
    else this.page.notify("Every possible future of this run ends the same way.", true);
  }

  /** @returns {import("../types").Wants} */
  get wants() {
    const { futures, curve, page } = this;
    // While two futures are compared, the curve is kept for the return to its run.
    if (!futures || page.player.info?.comparison) return {};
    return {
      screen: "commentary",
      belowBar: () => this.renderCurve(),
      futures: curve?.isDone ? curve : null,
    };
  }

  renderCurve() {
    const { player, root, reportErrors } = this.page;
    const axisOf = () => root.querySelector("playground-overview")?.axis;
    return html`<playground-futures .view=${this.curve} .player=${player} .axisOf=${axisOf}
      @pick=${(/** @type {CustomEvent<number>} */ { detail }) => this.goTo(detail)}
      @compare=${(/** @type {CustomEvent<number>} */ { detail }) => reportErrors(this.compare(detail))}
      @close=${() => this.leave()}></playground-futures>`;
  }
}
