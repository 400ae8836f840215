// The interface that every mode implements, and the interface that the page offers to its components.

import type { Frame, Info } from "../../engine/types";
import type { Player } from "../../views/player/player.js";
import type { Offer } from "../../views/player/story/offer.js";
import type { Content } from "../../views/player/story/story-bar.js";
import type { Screen, ScreenName } from "../app/screens.js";
import type { Presenter } from "../../views/player/presenter.js";
import type { Story } from "../../views/player/story/story.js";
import type { Address } from "../app/address.js";
import type { Memory } from "../app/types";
import type { PageOpener } from "../app/opener.js";
import type { App } from "../app/app.js";
import type { FirstScreen } from "../app/first-screen.js";
import type { ShownLesson } from "../app/shown-lesson.js";
import type { PageSandbox } from "../app/page-sandbox.js";
import type { ScenarioText } from "../app/scenario-text.js";
import type { Modes } from "./modes.js";
import type { RunMode } from "./run/mode.js";

/** A way to use the page, such as the quiz. Omit an optional member to keep the page's default behaviour. */
export interface Mode {
  /** True while the mode is open. */
  readonly isOpen: boolean;
  /**
   * Whatever the mode needs besides the link to show the same screen again. It is written to the history entry at every
   * redraw, and comes back as `to.memory` in `enter`, or else as the run's `memory`.
   */
  readonly memory: Memory;
  /** Carries out a navigation to the mode. It mustn't change the mode's state before the screen changes. */
  enter?(to: import("../app/router.js").Navigation, request?: any): unknown;
  /** Opens a tool on the current screen. */
  open?(request?: any): unknown;
  /** Opens the mode for an arriving run that was made for it (see `suits`). */
  receive?(): unknown;
  /** Ends the mode. Called at every change of screen, even if this mode asked for it. */
  leave(): void;

  /** True if Escape ends the mode. */
  isDismissible?: boolean;
  /** True if the mode has no run. `barContent` then receives empty content. */
  replacesRun?: boolean;
  /** The link to what such a mode shows. Null leaves the address as it is. */
  readonly fragment?: string | null;
  /** True if the mode stays open when another run opens. */
  stays?: boolean;
  /** The mode's name in the breadcrumb and the document title. */
  title?: string;
  /** Styles for the mode's own templates. */
  styles?: import("lit").CSSResult;
  /** Styles for what a mode without a run adds to the story bar. */
  barStyles?: import("lit").CSSResult;

  /** What the mode wants on screen now. */
  readonly wants?: Wants;
  /** Returns the story bar's content, replacing or extending the run's. */
  barContent?(run: Content): Content;
  /** Handlers by kind: for the mode's buttons, and for `back`, `answer` and `step`. The run handles the rest. */
  handlers?: Record<string, (detail?: any) => unknown>;
  /** Called with each frame before it's drawn. */
  onFrame?(frame: Frame): void;
  /** Handles a key press. Returns true if the page should ignore it. */
  onKey?(event: KeyboardEvent): boolean;
}

/** What a mode asks the page to show. The page reads it often, so its templates are functions. */
export interface Wants {
  /** A row of the table in app/screens.js. */
  screen?: ScreenName;
  /** The picture, for a screen that leaves it to the mode. */
  picture?: () => unknown;
  /** The sheet of rules, for a screen that has one. */
  sheet?: () => unknown;
  /** The text above the sandbox's cluster, in place of the live headline. */
  head?: () => unknown;
  /** Lays out a rule's story, given its text, its picture and its bar. */
  around?: (run: unknown) => unknown;
  /** The steps in the bar, in place of the usual ones. */
  steps?: () => unknown;
  /** The earlier step that shares the screen with the run, if any. */
  fork?: () => import("./rules/fork.js").Fork | null;
  /** Short links to this moment and to the start of the run on screen, if it has any. */
  link?: { here: string; whole: string };
  /** The short link to the story on screen, even after the user has left it. */
  storyLink?: string;
  /** True if a diagram of the run would have no arrows, so that none is offered. */
  lacksMessages?: boolean;
  belowButton?: () => unknown;
  /** Entries for the header's menu: buttons, or a group of controls that gives the menu its name. */
  menu?: ({ label: string; open(): unknown } | { label: string; render(): unknown })[];
  /** Scales the page for a lecture hall. While the mouse is `still`, the header is hidden. */
  projector?: "active" | "still";
  /** True if a mode that replaces the run is showing a failure. */
  isFailure?: boolean;
  /** The main button, while the user may only watch the run. */
  offer?: Offer | null;
  /** True once the run reaches the failure that was searched for, which then replaces the captions. */
  showsViolation?: boolean;
  /** A caption for this moment, which replaces the headline in the sandbox and in shared pictures and transcripts. */
  caption?: string;
}

/** An entry in the mode registry. */
export interface Entry {
  load(): Promise<new (page: Page) => Mode>;
  /** True if the mode works on whichever run is on screen, so that opening it isn't a navigation. */
  isTool?: boolean;
  /** The section of the site that lists the mode, if it's an activity of its own. */
  section?: import("../../ui/sections.js").SectionKey;
  /** Where the mode is offered: in the Share dialog or in the “Break it” menu. */
  offeredIn?: "menu" | "faults";
  name?: string;
  /** The label while the mode is open, if choosing the entry again ends it. */
  end?: string;
  /** Matches the key press that opens the mode. */
  key?(event: KeyboardEvent): boolean;
  /** Matches the links that open the mode. The whole link is passed as the request. */
  link?: RegExp;
  /** True if the mode's name opens it as a query parameter, as in `?present`. */
  option?: boolean;
  /** Returns true for runs that should open in this mode. */
  suits?(info: Info, memory: Memory): boolean;
}

/** The page as its components see it. Each one declares what it uses: `Pick<Page, "player" | "redraw">`. */
export interface Page {
  root: ShadowRoot;
  connection: App["connection"];
  router: PageOpener["router"];
  readonly run: Player["run"];
  player: Player;
  story: Story;
  presenter: Presenter;
  address: Address;
  modes: Modes;
  runMode: RunMode;
  lesson: ShownLesson;
  firstScreen: FirstScreen;
  sandbox: PageSandbox;
  scenarioText: ScenarioText;
  returnToRun: PageOpener["returnToRun"];
  navigate: PageOpener["navigate"];
  openText: App["openText"];
  enter: PageOpener["enter"];
  act: App["act"];
  actOn: App["actOn"];
  askWhy: App["askWhy"];
  show: App["show"];
  notify: App["notify"];
  fail: App["fail"];
  reportErrors: App["reportErrors"];
  redraw: App["redraw"];
  /** Schedules a redraw of the current frame. */
  drawSoon(): void;
  lessonPicture: import("../app/lesson-picture.js").LessonPicture;
  /** Returns what is on screen now. */
  screen(): Screen;
  /** Returns the stage, or null before it has rendered. */
  stage(): import("../../views/stage/stage.js").Stage | null;
}
