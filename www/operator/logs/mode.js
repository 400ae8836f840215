// The mode that diagnoses a real cluster. Its logs are shown as a read-only run, with the diagnosis or the
// current event next to the picture, and the log lines that support it underneath.

import "./lines.js";
import { html } from "../../ui/element.js";
import { hasMouse } from "../../ui/media-queries.js";
import { chooseFiles, dropStyles, renderDrop } from "../drop-zone.js";
import { answer, event, question } from "./bar-content.js";
import { readSample } from "./sample.js";

/** @import { Explanation, Frame, Moment, ObservedView } from "../../engine/types" */
/** @import { Navigation } from "../../playground/app/router.js" */
/** @import { Page } from "../../playground/modes/types" */
/** @import { Call } from "../../engine/worker-host.js" */

/** How many events are listed on each side of the cursor. */
const AROUND = 300;

/** Placeholder servers, shown until there are logs. */
const WAITING = html`<span class="waiting" aria-hidden="true"><i>n1</i><i>n2</i><i>n3</i></span>`;

export class LogsMode {
  title = "A recorded cluster";
  styles = dropStyles;

  /** True while the page is asking for logs. */
  isAsking = false;
  /**
   * The diagnosis.
   * @type {ObservedView | null}
   */
  observed = null;
  /** The position at which the answer is shown. */
  decided = 0;
  /**
   * The events around the cursor.
   * @type {Moment[]}
   */
  moments = [];
  /** The log line at the cursor. */
  line = "";
  /** True while the details are shown. */
  showsAll = false;
  handlers = {
    choose: () => chooseFiles((files) => this.page.modes.open("logs", files), true),
    example: () => this.page.navigate((to) => this.showExample(to)),
    watch: () => this.toNextEvent(),
    verdict: () => this.showAnswer(),
    lines: () => {
      this.showsAll = !this.showsAll;
      this.page.redraw();
    },
    others: () => this.page.modes.open("logs"),
    back: () => this.page.player.move((cursor) => cursor.previous()),
    ask: ({ target = "" }) =>
      this.page.run.setPointOfView(/^n\d+$/.test(target) && target !== this.page.run.seenAs ? target : ""),
  };

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  get isOpen() {
    return this.isAsking || this.observed !== null;
  }

  /** A user's files aren't kept, so only the example can be shown again. */
  get memory() {
    return {
      position: this.page.player.frame?.position,
      showsAll: this.showsAll,
      seenAs: this.page.run.seenAs,
    };
  }

  get replacesRun() {
    return this.isAsking;
  }

  /**
   * @param {Navigation} to
   * @param {File[]} [files] omitted if the user has yet to choose
   */
  async enter(to, files = []) {
    if (files.length) return this.read(to, files);
    if (to.memory.isExample) return this.showExample(to);

    const { returnTo } = this.page.router;
    await to.show(null, { returnTo, enter: () => Object.assign(this, { isAsking: true }) });
  }

  /** @param {Navigation} to */
  async showExample(to) {
    to.memory.isExample = true;
    await this.read(to, await readSample());
  }

  /**
   * Analyses log files and shows the answer.
   * @param {Navigation} to
   * @param {File[]} files
   */
  async read(to, files) {
    const run = await to.load({ files });
    /** @type {ObservedView} */
    const observed = JSON.parse(await run.do("toText"));
    const decided = observed.broken[0]?.position ?? observed.decided;
    const [, last] = await run.all([["seek", [observed.lines]], ["frame"]]);
    const { position = decided, showsAll = false, seenAs = "" } = to.memory;
    run.seenAs = seenAs;
    await run.request(["seek", [position]]);
    run.showRecording(this, { time: /** @type {Frame} */ (last).at, steps: observed.lines }, observed.labels);

    const returnTo = this.page.modes.usersRun;
    await to.show(run, { returnTo, enter: () => Object.assign(this, { observed, decided, showsAll }) });
    await run.refresh();
  }

  /** True while the cursor is away from the answer. */
  get hasMoved() {
    return this.page.player.frame?.position !== this.decided;
  }

  showAnswer() {
    return this.page.player.seek(this.decided);
  }

  /** Moves to the next event in the timeline. */
  async toNextEvent() {
    const { player } = this.page;
    const { steps = [], leaders = [], proof = [], lines = 1 } = this.observed ?? {};
    // Start with the leader that was lost. Earlier leaders are only listed in the details.
    const lost = leaders.findLast(({ position }) => position < (proof[0]?.position ?? 0));
    const at = this.hasMoved ? (player.frame?.position ?? 0) : (lost?.position ?? 1) - 1;
    await player.seek(steps.find(({ position }) => position > at)?.position ?? lines);
  }

  /**
   * Returns the engine calls that fetch the events around the cursor, and the line at it.
   * @returns {Call[]}
   */
  calls() {
    const { position = 1 } = this.page.player.frame ?? {};
    const middle = Math.round(position / AROUND) * AROUND; // so the list doesn't change on every step
    return [
      ["moments", [Math.max(0, middle - AROUND), middle + AROUND]],
      ["explain", [position]],
    ];
  }

  /**
   * @param {Call[]} _calls
   * @param {unknown[]} answers
   */
  take(_calls, [moments, explanation]) {
    this.moments = /** @type {Moment[]} */ (moments);
    this.line = /** @type {Explanation} */ (explanation).line;
  }

  /**
   * Returns the time on a server's own line. The timeline's axis only orders the lines, so it can't give that.
   * @param {number} lane
   * @param {number} at the line's place on the axis
   */
  timeInLane = (lane, at) => this.observed?.lanes[lane]?.[at] ?? "";

  barContent() {
    const { content, page } = this;
    const back = page.router.returnTo ? [{ kind: "return", words: "Back to your run" }] : [];
    return { ...content, links: [...content.links, ...back] };
  }

  get content() {
    const { observed, page } = this;
    const { frame } = page.player;
    if (!observed) return question();
    if (!this.hasMoved || !frame) return answer(observed);

    const { told, position } = frame;
    // A timeline event needn't change any server, so the frame's caption may belong to an earlier line.
    const step = told?.position === position ? null : observed.steps.find((it) => it.position === position);
    const when = step?.when ?? observed.times[told?.position ?? position] ?? "";
    return event(step ?? told, when, position >= observed.lines);
  }

  /** @returns {import("../../playground/modes/types").Wants} */
  get wants() {
    const belowButton = () => this.renderDetails();
    return this.isAsking
      ? { screen: "page", picture: () => this.renderDrop(), belowButton }
      : { belowButton, lacksMessages: !this.observed?.arrows };
  }

  renderDrop() {
    const read = () => {
      const text = this.page.root.querySelector("textarea")?.value ?? "";
      if (text.trim()) this.page.modes.open("logs", [new File([text], "pasted lines")]);
    };

    return renderDrop(
      html`${WAITING}${hasMouse() ? "Drop them here" : ""}`,
      html`<textarea aria-label="Log lines" placeholder="… or paste some lines" spellcheck="false"></textarea>
        <button @click=${read}>Analyse these lines</button>`,
    );
  }

  renderDetails() {
    const { player, screen } = this.page;
    const renderKey = `${player.revision} ${this.showsAll} ${this.isAsking} ${screen().hasDiagram}`;
    return html`<playground-observed slot="under" .mode=${this} .renderKey=${renderKey}></playground-observed>`;
  }

  leave() {
    Object.assign(this, { observed: null, isAsking: false, showsAll: false, moments: [], line: "" });
  }
}
