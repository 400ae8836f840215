// Builds the `Page` object, through which the page's components reach the app and the services they share.

import { Modes } from "../modes/modes.js";
import { RunMode } from "../modes/run/mode.js";
import { FirstScreen } from "./first-screen.js";
import { LessonPicture } from "./lesson-picture.js";
import { PageSandbox } from "./page-sandbox.js";
import { ScenarioText } from "./scenario-text.js";
import { ShownLesson } from "./shown-lesson.js";

/** @import { App } from "./app.js" */
/** @import { Page } from "../modes/types" */

/** The opener's methods that the page exposes. */
const OPENER_METHODS = /** @type {const} */ (["navigate", "returnToRun", "enter"]);
/** The app's methods that the page exposes. */
const APP_METHODS = /** @type {const} */ ([
  "openText",
  "act",
  "actOn",
  "askWhy",
  "show",
  "notify",
  "fail",
  "reportErrors",
  "redraw",
]);

/**
 * @param {App} app
 * @returns {Page}
 */
export function pageOf(app) {
  const { renderRoot: root, connection, opener, player, story, presenter, address } = app;
  const page = /** @type {Page} */ ({
    root,
    connection,
    router: opener.router,
    player,
    story,
    presenter,
    address,
    get run() {
      return player.run;
    },
  });

  for (const name of OPENER_METHODS) Object.assign(page, { [name]: opener[name].bind(opener) });
  for (const name of APP_METHODS) Object.assign(page, { [name]: app[name].bind(app) });
  page.drawSoon = () => app.onChange();
  page.screen = () => app.screen;
  page.stage = () => app.stage;

  page.modes = new Modes(page);
  page.lesson = new ShownLesson(page);
  page.lessonPicture = new LessonPicture(app);
  page.firstScreen = new FirstScreen(page);
  page.sandbox = new PageSandbox(app);
  page.scenarioText = new ScenarioText(page);
  page.runMode = new RunMode(page);
  return page;
}
