// Opens the page's screens. It starts the navigations, and puts their runs on screen when the router says so.

import { isBuiltIn } from "../../content/scenarios.js";
import { track } from "../../ui/pending.js";
import { toFirstStep } from "../../views/player/controls.js";
import { canRestore } from "../../views/player/saved-run.js";
import { Address } from "./address.js";
import { loadDiagram } from "./diagram-choice.js";
import { describeScreen, restoreScreen } from "./memory.js";
import { openFrontPage, openLink } from "./open-link.js";
import { findPoster, replacePoster } from "./poster.js";
import { Router } from "./router.js";
import { isFirstStory, isStory } from "./run-kind.js";

/** @import { Cursor } from "../../views/player/cursor.js" */
/** @import { OpenRun } from "../../views/player/open-run.js" */
/** @import { Mode } from "../modes/types" */
/** @import { App } from "./app.js" */
/** @import { Arrival, Entry } from "./router.js" */

/** How long a run may take to open before the page explains how to cancel it, in milliseconds. */
const SLOW_OPEN_MS = 3_000;
const SLOW_OPEN = "This run is taking a while to open. Choose another run to cancel it.";

export class PageOpener {
  /** @param {App} app */
  constructor(app) {
    this.app = app;
    this.connection = app.connection;
    this.player = app.player;
    this.fail = app.fail.bind(app);

    this.address = new Address(
      () => describeScreen(app),
      () => this.openAddress(),
      () => app.page.sandbox.unsharedOptions,
    );
    /** @type {Router} */
    this.router = new Router(this);
    /** The router's signal at the last click. */
    this.clickedDuring = this.router.signal;
  }

  /** Opens the run or route in the URL, or the first scenario if there is none. */
  async begin() {
    const { app } = this;
    const poster = findPoster();
    if (!poster) app.activity.listen();
    this.connection.connect();
    await this.openAddress();

    if (!poster) return;
    await app.reportErrors(track(replacePoster(poster, app)));
    if (!app.activity.acted) app.activity.listen();
  }

  /** Opens whatever the URL names. */
  async openAddress() {
    const { page } = this.app;
    const { fragment, route } = this.address;
    if (route) this.enter(route, "current");
    else this.navigate((to) => (fragment ? openLink(page, fragment, to) : openFrontPage(to)), "current");

    page.modes.followAddress();
    await this.router.idle;
  }

  /**
   * Starts a navigation, and shows that the page is working on it.
   * @type {Router["navigate"]}
   */
  async navigate(work, entry) {
    const { app, router, player } = this;
    app.notify("");
    const navigation = router.navigate(work, entry);
    const { signal } = router;
    const waiting = setTimeout(
      () => !signal.aborted && player.frame && app.notify(SLOW_OPEN, true),
      SLOW_OPEN_MS,
    );

    await app.reportErrors(router.whileHere(track(navigation)));
    clearTimeout(waiting);
    if (signal.aborted) return false;

    if (app.notice === SLOW_OPEN) app.notify("");
    // The front page fills an empty screen, below the message that says what went wrong.
    if (!player.frame && !app.replacingMode) await router.navigate(openFrontPage, "none");
    app.busy = false;
    return navigation;
  }

  /** Returns to the user's run, as they left it. */
  async returnToRun() {
    const { app, router } = this;
    const isBack = await this.navigate((to) => router.returnTo && to.restore(router.returnTo));
    if (isBack) app.updateComplete.then(() => app.bar?.focusButton());
    return isBack;
  }

  /**
   * Opens a route, such as free play or the quiz.
   * @param {string} route the route's name (see routes.js)
   * @param {Entry} [entry]
   */
  enter(route, entry) {
    return this.navigate(
      async (to) => (await track(import("./routes.js"))).openRoute(this.app.page, route, to),
      entry,
    );
  }

  /**
   * Ignores the second half of a double click that navigates, which might land on the next screen.
   * @param {MouseEvent} event
   */
  onClick = (event) => {
    const hasNavigated = this.clickedDuring.aborted;
    this.clickedDuring = this.router.signal;
    if (event.detail < 2 || !hasNavigated) return;

    event.preventDefault();
    event.stopPropagation();
  };

  /**
   * Downloads the modes and views for a run that is still off screen, so that `showRun` never waits for the network.
   * @param {OpenRun} run
   * @param {Entry} entry
   * @returns {Promise<Mode[]>} the modes that the run was made for
   */
  async loadScreenFor(run, entry) {
    const { page, diagram } = this.app;
    if (!run.info) return [];

    const [modes] = await Promise.all([
      page.modes.loadFor(run),
      page.sandbox.loadFor(run, entry),
      page.lessonPicture.loadFor(run),
      diagram.isChosen && !isFirstStory(run) && loadDiagram(),
    ]);
    return modes;
  }

  /**
   * Puts a run on screen for the router.
   * @param {OpenRun} run
   * @param {Arrival & { modes: Mode[], entry: Entry }} arrival
   */
  async showRun(run, { enter, plays = false, modes, entry }) {
    const { app } = this;
    const { lesson, lessonPicture, sandbox, firstScreen, scenarioText } = app.page;
    firstScreen.stop();
    scenarioText.dropped = null;
    lessonPicture.clear();
    app.page.modes.leave();

    const saved = run.memory.run;
    const isRestored = saved !== undefined && canRestore(run, saved);
    /** @param {Cursor} cursor */
    const prepare = async (cursor) => {
      await sandbox.onRunOpened(cursor);
      await lessonPicture.onRunOpened(cursor);
      if (isRestored) await restoreScreen(app, cursor, saved);
      sandbox.recall();
      if (isRestored) return;

      const isFrontPage = lesson.isFirst && !run.source.step;
      await (isFrontPage ? firstScreen.begin(cursor, app.activity.acted) : this.startStory(cursor, plays));
      await lesson.toFirstStep(cursor);
    };

    const prepared = app.beginRun(run, prepare);
    app.story.endsFree = lesson.isFirst;
    sandbox.enter(entry);
    for (const mode of modes) mode.receive?.();
    enter?.();
    await prepared;

    const isAuthors = isStory(run) && !run.source.lesson && !lesson.isFirst;
    if (isAuthors && !isRestored) app.mistakes.checkScenario(run);

    const differs = run.frame && !run.isFixed && !isRestored && (await run.do("differs"));
    if (differs) app.notify(differs, true);
  }

  /**
   * Seeks to the start of the story and begins playback before the user can do anything else.
   * @param {Cursor} cursor
   * @param {boolean} plays
   */
  async startStory(cursor, plays) {
    const { app, player } = this;
    const { comparison, story, openAt } = cursor.info;
    // Without a story, a comparison's headline describes its main difference, or else the runs as a whole.
    if (comparison && story.length === 0 && !openAt) {
      await cursor.seekTime(comparison.difference?.at ?? comparison.until);
      return;
    }

    // The author of a custom run wants to see all of it, so only built-in runs skip ahead.
    if (!plays || isBuiltIn(cursor.info.title)) await toFirstStep(cursor, plays && !app.page.lesson.key);

    if ((!plays && !this.startsEmpty) || cursor.frame.pause || player.isFixed) return;
    if (app.screen.name === "sandbox") app.page.sandbox.autoplay();
    else player.play();
  }

  /** True at the start of a run with no story, where there's nothing to see until time passes. */
  get startsEmpty() {
    const { info, frame } = this.player;
    return !info?.openAt && this.app.story.steps.length === 0 && (frame?.position ?? 0) <= 1;
  }
}
