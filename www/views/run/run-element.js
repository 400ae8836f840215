// The base class of the elements that show a run: the playground page, the embeddable figure and the cluster in
// Write your own. It plays the run, draws it on the stage and handles the events of the views, so a subclass only
// opens runs and lays the views out.

import { keyed } from "lit/directives/keyed.js";
import { isBeforeFailure } from "../player/story/struck.js";
import "../player/loading-line.js";
import { Connection } from "../../engine/connection.js";
import { EngineDied, Superseded } from "../../engine/errors.js";
import { BaseElement, css, html, nothing } from "../../ui/element.js";
import { errorMessage } from "../../ui/failure.js";
import { showFieldError } from "../../ui/field-error.js";
import { prefersReducedMotion } from "../../ui/media-queries.js";
import { withNames } from "../../ui/names.js";
import { idle, noteActivity, settled, track } from "../../ui/pending.js";
import { testControls } from "../../ui/test-controls.js";
import { Player } from "../player/player.js";
import { Presenter } from "../player/presenter.js";
import { finishRepeats } from "../player/repeats.js";
import { Story } from "../player/story/story.js";
import { MAX_FRAME_MS } from "../player/time/playback.js";
import { MistakeReporter } from "./mistakes.js";

/** @import { Call, Host } from "../../engine/worker-host.js" */
/** @import { Cursor } from "../player/cursor.js" */
/** @import { StoryBar } from "../player/story/story-bar.js" */
/** @import { Frame, Info } from "../../engine/types" */
/** @import { ActionMenus, Item, MenuRequest } from "./action-menus.js" */
/** @import { Stage, StageView } from "../stage/stage.js" */

/**
 * The part of the sandbox that the element uses.
 * @typedef {object} Sandbox
 * @property {(cursor: Cursor, calls: Call[]) => Promise<void>} perform
 * @property {(target: string) => import("./action-menus.js").OwnItem[]} itemsFor
 * @property {{ marked: (frame: Frame) => Frame }} stepper
 */

/** @typedef {{ label: string, press: () => unknown }} NoticeOffer a button that also closes its notice */

/** Styles for the loading message and for notices. */
export const noticeStyles = css`
  .wait {
    position: absolute;
    inset: 0;
    display: grid;
    place-items: center;
    color: var(--dim);
    pointer-events: none;
    animation: late 0.5s step-end;
  }
  @keyframes late {
    from {
      opacity: 0;
    }
  }
  .notice {
    display: flex;
    gap: 12px;
    align-items: start;
    margin: 0 34px 8px 8px;
    background: var(--raised);
    border: 1px solid var(--red);
    border-radius: 12px;
    padding: 8px 8px 8px 20px;
  }
  .notice.quiet {
    border-color: var(--line);
  }
  .notice p {
    flex: 1;
    margin: 3px 0;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    max-height: 180px;
    overflow: auto;
  }
  .notice code {
    display: inline-block;
    padding: 0 0.25em;
    border-radius: 4px;
    background: var(--press);
    font-size: var(--s1);
  }
  .notice a {
    color: inherit;
  }
  .notice .offer {
    min-height: 24px;
    font-weight: 600;
  }
  .notice > button {
    border: 0;
    background: none;
    min-height: 30px;
    width: 30px;
    padding: 0;
  }
`;

/** Matches the code in an engine's message, which is written between backticks. */
const CODE = /`([^`\n]+)`/;

/**
 * @param {string} message
 * @param {Info | null} info names the servers outside the code
 */
function withCode(message, info) {
  return message
    .split(CODE)
    .map((piece, n) => (n % 2 ? html`<code>${piece}</code>` : withNames(piece, info)));
}

export class RunElement extends BaseElement {
  /** @type {import("lit").PropertyDeclarations} */
  static properties = {
    renderKey: { attribute: false },
    notice: { attribute: false },
  };

  connection = new Connection((alone) => this.startHost(alone));
  player = new Player(() => this.onChange());
  story = new Story();
  presenter = new Presenter(this.player, this.story, (task) => this.reportErrors(task));
  mistakes = new MistakeReporter(this);
  isFrameRequested = false;
  /** The screen time at which the last animation frame was drawn, in milliseconds. */
  drawnAt = 0;
  /** True while drawing is suspended because a run is still opening. */
  isPreparingRun = false;
  /** True if the notice is information, not an error. */
  quiet = false;
  /** @type {NoticeOffer | undefined} */
  noticeOffer;
  /**
   * The notice's ARIA role, which is fixed when it appears so that it isn't announced at some later time.
   * @type {"alert" | "status" | "note"}
   */
  noticeRole = "alert";
  /** Gives each notice an element of its own, so that screen readers announce a repeated one again. */
  noticeCount = 0;
  /** True if the element contained the focus before the last update. */
  hadFocus = false;
  /** @type {ActionMenus | null} */
  menus = null;
  /**
   * The “Why?” box, created on first use.
   * @type {import("./why-box.js").WhyBox | null}
   */
  why = null;

  constructor() {
    super();
    /** Changes whenever the views need to render again. Lit can't notice that itself, as the player changes in place. */
    this.renderKey = 0;
    /** @type {string | import("lit").TemplateResult} */
    this.notice = "";
    /** @type {Sandbox | null} */
    this.sandbox = null;
    this.listenToViews();
  }

  /** Handles the events that bubble up from the stage, the logs and the timeline. */
  listenToViews() {
    const { player } = this;
    /** @type {Record<string, (detail: any) => unknown>} */
    const handlers = {
      ask: (request) => this.during(this.onTargetClick(request)),
      why: (about) => this.askWhy(about),
      press: () => player.hold("press"),
      lift: () => player.release("press"),
      action: (line) => this.act(["act", [line]]),
      "cut-links": (links) => this.cut(links),
      seek: (position) => this.reportErrors(player.seek(position)),
      scrub: (to) => this.reportErrors(player.scrub(to)),
    };

    for (const [type, handle] of Object.entries(handlers))
      this.renderRoot.addEventListener(type, (event) => handle(/** @type {CustomEvent} */ (event).detail));
  }

  /**
   * Starts the host that runs the engine.
   * @param {boolean} _alone
   * @returns {Host}
   */
  startHost(_alone) {
    throw new Error("Subclasses must implement startHost().");
  }

  get run() {
    return this.player.run;
  }

  /** @returns {StoryBar | null} */
  get bar() {
    return this.renderRoot.querySelector("playground-story");
  }

  /** True if nothing should be announced to screen readers. */
  get isMuted() {
    return false;
  }

  /** False while the sandbox shows its own headline instead of the story bar. */
  get hasStoryBar() {
    return true;
  }

  /** @returns {Stage | null} */
  get stage() {
    return this.renderRoot.querySelector("playground-stage");
  }

  willUpdate() {
    this.hadFocus = this.renderRoot.activeElement !== null;
  }

  /** The sandbox and the stories each have their own stage, and a new one is empty until it is drawn. */
  updated() {
    if (this.stage && !this.stage.view && this.player.frame && this.showsStage) this.requestFrame();
  }

  /** False while something else is shown in place of the stage. */
  get showsStage() {
    return !this.player.frame?.sides;
  }

  /** True if the last update removed the focused element. */
  get hasLostFocus() {
    return this.hadFocus && this.renderRoot.activeElement === null;
  }

  /** Called when the run has changed or time has passed. */
  onChange() {
    this.requestFrame();
  }

  /** Draws once per animation frame while there is something new, and advances the player's clock. */
  requestFrame() {
    if (this.isFrameRequested) return;

    this.isFrameRequested = true;
    noteActivity();
    requestAnimationFrame((frameTime) => {
      this.isFrameRequested = false;
      if (this.isPreparingRun) return;

      const now = testControls?.screenTime ?? frameTime;
      this.advance(now);
      this.draw();
      this.onScreenChange(this.player.takeChange());
      if (this.player.frame?.isRepeating) this.reportErrors(finishRepeats(this.player));

      // A test advances the clock itself, through `playFor`.
      if (this.player.isTicking && !testControls) {
        this.tick(now - this.drawnAt);
        this.requestFrame();
      }

      this.drawnAt = now;
    });
  }

  /**
   * Advances the player's clock.
   * @param {number} ms screen time
   */
  tick(ms) {
    return this.player.tick(ms).catch((error) => this.fail("The run stopped", error));
  }

  /**
   * Lets some screen time pass, for a test that has taken over the clock. Each tick waits for the engine, so the
   * outcome doesn't depend on the machine's speed.
   * @param {number} ms
   */
  async playFor(ms) {
    if (!testControls) throw new Error("Animation frames are driving the clock.");

    for (let remainingMs = ms; remainingMs > 0; remainingMs -= MAX_FRAME_MS) {
      const frameMs = Math.min(remainingMs, MAX_FRAME_MS);
      await idle();
      testControls.screenTime += frameMs;
      await this.tick(frameMs);
      this.advance(testControls.screenTime);
    }

    this.requestFrame();
  }

  /** Resolves once the page's imports and requests have finished, and the screen and the address show the result. */
  settled() {
    return settled();
  }

  /**
   * Called before each draw, so that subclasses can inspect the moment and decide whether playback continues.
   * @param {number} _now
   */
  advance(_now) {}

  /**
   * Called after every move and every redraw, so that subclasses can keep a link to the screen (see `Saver`).
   * @param {{ isContinuous: boolean }} _change
   */
  onScreenChange(_change) {}

  /** Draws the current moment. */
  draw() {
    const { frame, info, at, scale } = this.player;
    const view = frame && info && this.drawAroundStage(frame);
    if (!view) return;

    const { solvingServer: won } = this.presenter;
    const still = prefersReducedMotion() || scale === "steps" || this.player.isAtStoryStep;
    this.stage?.show({
      frame: this.pictureOf(frame),
      info,
      at,
      still,
      won,
      isMoving: this.player.isTicking,
      ...view,
    });
  }

  /** True while a violation is on screen, which turns the background red. */
  get showsFailure() {
    const { info, frame } = this.player;
    return this.presenter.impact !== null && !(info && frame && isBeforeFailure(info, frame));
  }

  /**
   * Returns a frame with its violation and the subject of a step marked, and with the cause that is selected in
   * “Why?” highlighted.
   * @param {Frame} frame
   */
  pictureOf(frame) {
    const whole = this.why?.highlighted(frame) ?? this.presenter.impact?.picture ?? frame;
    const picture = whole.isHarmed && !this.showsFailure ? { ...whole, isHarmed: false } : whole;
    return this.sandbox?.stepper.marked(picture) ?? picture;
  }

  /**
   * Draws the parts around the stage.
   * @param {Frame} _frame
   * @returns {Partial<StageView> | null} overrides for the stage's view, or null to skip drawing the stage
   */
  drawAroundStage(_frame) {
    return {};
  }

  /**
   * Updates the story and the user's state for a new frame. This may stop playback, but only a press or a call starts it.
   * @param {Frame} frame
   * @param {number} now
   */
  followRun(frame, now) {
    const { presenter, story, player } = this;
    presenter.followStory(frame);

    // Without a story bar there is nothing to read, so playback doesn't wait for the user.
    if (!this.hasStoryBar) return presenter.followImpact(frame);

    // After a free ending, the cluster keeps running under the user's control.
    const isAtEnd = story.hasJustEnded && !story.endsFree;
    if (isAtEnd && player.isTicking && !player.hasTarget) player.stopUntilAction();
    presenter.follow(frame, now);
  }

  /**
   * Replaces the run on screen at once. Nothing is drawn, and no other move is made, until it has been prepared.
   * @param {import("../player/open-run.js").OpenRun} run a run that has been loaded
   * @param {(cursor: Cursor) => Promise<unknown>} prepare moves to the first moment to show
   */
  async beginRun(run, prepare) {
    this.isPreparingRun = true;
    this.player.show(run);
    this.presenter.reset();
    this.mistakes = new MistakeReporter(this);
    this.story.begin(run.info ?? { story: [], synthetic: "" });
    this.why?.close();
    this.menus?.close();

    try {
      await this.player.move(prepare);
    } finally {
      this.isPreparingRun = false;
      this.redraw();
    }
  }

  /**
   * Reports a failure, unless it only says that the user has moved on.
   * @param {string} what
   * @param {unknown} error
   */
  fail(what, error) {
    if (!(error instanceof Superseded)) this.showError(what, error);
  }

  /** @type {(what: string, error: unknown) => void} */
  showError(what, error) {
    this.notify(errorMessage(error, what));
  }

  renderNotice() {
    const { notice, quiet, noticeOffer: offer } = this;
    if (!notice) return nothing;

    // A quiet notice may hold a link, which has to stay as it is.
    const message = typeof notice === "string" ? withCode(notice, quiet ? null : this.player.info) : notice;
    const takeOffer = () => {
      this.notify("");
      offer?.press();
    };
    const button = offer
      ? html` <button class="plain offer" @click=${takeOffer}>${offer.label}</button>`
      : nothing;
    const box = html`
      <div class="notice ${quiet ? "quiet" : ""}" role=${this.noticeRole}>
        <p>${message}${button}</p>
        <button aria-label="Close this message" @click=${() => this.notify("")}>✕</button>
      </div>`;
    return keyed(this.noticeCount, box);
  }

  /**
   * Shows a notice above the stage.
   * @param {string | import("lit").TemplateResult} message
   * @param {boolean} [quiet] true for information, false for an error
   * @param {NoticeOffer} [offer]
   */
  notify(message, quiet = false, offer = undefined) {
    this.notice = message;
    this.noticeOffer = offer;
    this.quiet = quiet;
    if (this.isMuted) this.noticeRole = "note";
    else this.noticeRole = quiet ? "status" : "alert";
    this.noticeCount += 1;
    if (message) this.requestUpdate();
  }

  /**
   * Awaits a promise, and shows the error if it rejects.
   * @param {Promise<unknown>} task
   */
  async reportErrors(task) {
    try {
      await task;
    } catch (error) {
      this.fail("", error);
    }
  }

  /**
   * Shows a busy indicator until a promise settles. The base class doesn't have one.
   * @param {Promise<void>} task
   */
  during(task) {
    return task;
  }

  /**
   * Performs actions that the user has chosen from what is on screen.
   * @param {Call[]} calls
   */
  act(...calls) {
    return this.actOn(() => calls, this.player.isBusy);
  }

  /**
   * Decides on the user's actions in turn, and performs them. If they succeed, any earlier error notice is cleared.
   * @param {(frame: Frame, cursor: Cursor) => Call[] | Promise<Call[]>} decide
   * @param {boolean} [isStale] true if an earlier press may make them impossible, which isn't the user's mistake
   * @param {HTMLInputElement | null} [field] where the user typed them, which is where a refusal is shown
   * @returns {Promise<boolean>} whether they succeeded
   */
  async actOn(decide, isStale = false, field = null) {
    const acting = this.player.press(async (cursor) => {
      const calls = await decide(cursor.frame, cursor);
      if (calls.length === 0) return false;

      await this.perform(cursor, calls);
      if (!this.quiet) this.notify("");
      return true;
    });

    const isDone = acting.catch(() => false);
    await this.reportErrors(
      acting.catch((error) => {
        if (error.cause instanceof EngineDied || error instanceof Superseded) throw error;
        if (field?.offsetParent)
          showFieldError(field, withNames(String(errorMessage(error)), this.player.info));
        else if (!isStale) throw error;
      }),
    );
    return isDone;
  }

  /**
   * Performs the user's actions in their turn.
   * @param {Cursor} cursor
   * @param {Call[]} calls
   */
  async perform(cursor, calls) {
    await (this.sandbox?.perform(cursor, calls) ?? this.presenter.actAndPlay(cursor, ...calls));
  }

  /**
   * Pauses playback and shows the chain of causes behind a value or an event.
   * @param {string} about
   */
  async askWhy(about) {
    this.player.stopUntilAction();
    await this.reportErrors(
      track(import("./why-box.js")).then(({ WhyBox }) => {
        this.why ??= new WhyBox(this);
        return this.why.ask(about);
      }),
    );
  }

  /** Renders the “Why?” box if it is open. */
  renderWhy() {
    return this.why?.why ? this.why : nothing;
  }

  /** Redraws the element even though the run hasn't changed. */
  redraw() {
    this.renderKey += 1;
    this.onChange();
  }

  /**
   * Opens the menu for a server, client, message or link, unless the click answers the story's question.
   * @param {MenuRequest} request
   */
  async onTargetClick(request) {
    if (this.player.isFixed) return this.onReadOnlyClick(request);

    const answer = request.menu ? -1 : this.story.answerAt(request.target);
    if (answer >= 0) return this.reportErrors(this.presenter.answer(answer));

    await this.withMenus((menus) => menus.openFor(request));
  }

  /**
   * Opens a menu next to the button that was pressed.
   * @param {string} title
   * @param {Item[] | Promise<Item[]>} items
   * @param {{ currentTarget: EventTarget | null }} press
   */
  openMenu(title, items, press) {
    const element = /** @type {HTMLElement} */ (press.currentTarget);
    return this.during(this.withMenus((menus) => menus.show(title, items, { element })));
  }

  /**
   * Loads the menus, and reports any failure to open one.
   * @param {(menus: ActionMenus) => unknown} open
   */
  async withMenus(open) {
    // The target must stay as it is while the code and the items load. A message has no actions once it has arrived.
    this.player.hold("menu");
    try {
      const [{ ActionMenus }, ownItems] = await Promise.all([
        track(import("./action-menus.js")),
        this.loadOwnItems(),
        this.player.caughtUp(),
      ]);

      this.menus ??= new ActionMenus(this, ownItems);
      await open(this.menus);
    } catch (error) {
      this.fail("Couldn't open the menu", error);
    } finally {
      this.player.release("menu");
    }
  }

  /**
   * Handles a click in a read-only run.
   * @param {MenuRequest} _request
   */
  onReadOnlyClick(_request) {}

  /**
   * Loads the menu items that the element adds to the engine's.
   * @returns {Promise<import("./action-menus.js").OwnItems>}
   */
  async loadOwnItems() {
    return (target) => this.sandbox?.itemsFor(target) ?? [];
  }

  /** @param {[string, string][]} links the links that the user's stroke crossed */
  async cut(links) {
    const { cutCalls } = await track(import("../../engine/network-actions.js"));
    await this.actOn((frame) => cutCalls(frame, links));
  }
}
