// The interface that every mode implements, and the interface that the page offers to its components.

import type { Engine } from "../../engine/engine.js";
import type { Frame, FuturesView, Info } from "../../engine/types";
import type { Player } from "../../views/player/player.js";
import type { Offer } from "../../views/player/story/offer.js";
import type { TemplateResult } from "lit";
import type { Content } from "../../views/player/story/story-bar.js";
import type { Pictures } from "../../views/stage/pictures.js";
import type { Presenter } from "../../views/player/presenter.js";
import type { Story } from "../../views/player/story/story.js";
import type { Address } from "../app/address.js";
import type { App } from "../app/app.js";
import type { FirstScreen } from "../app/first-screen.js";
import type { ShownLesson } from "../app/shown-lesson.js";
import type { PageSandbox } from "../app/page-sandbox.js";
import type { TextOfRun } from "../app/text-of-run.js";
import type { Modes } from "./modes.js";
import type { RunMode } from "./run/mode.js";

/**
 * A way to use the page, such as the quiz. Omit an optional member to keep the page's default behaviour.
 *
 * A mode supplies data, and the page's template renders it in the same layout as a run: `words` for the
 * caption, button, answers and links, `acts` for their handlers, `picture` for the stage, and `render` for
 * extra content below the stage ("history") or below the button ("under").
 */
export interface Mode {
  /** True while the mode is open. */
  readonly isOpen: boolean;
  /** Opens the mode. The request is mode-specific, such as the rules to switch off. */
  open(request?: any): unknown;
  /** Ends the mode immediately. Called whenever another run opens, even if this mode opened it. */
  leave(): void;
  /** Ends the mode at the user's request and restores the previous run. */
  dismiss?(): unknown;
  /** Opens the mode for a run that was made for it (see `suits`). */
  receive?(): unknown;

  /** True if the mode replaces the run instead of adding to it. `words` then receives empty content. */
  covers?: boolean;
  /** Styles for the mode's own templates. */
  styles?: import("lit").CSSResult;
  /** True if the mode stays open when another run opens. */
  stays?: boolean;
  /** True if the page is being presented. Menus then only offer actions on the run. */
  isProjected?: boolean;

  /** Called with each frame before it's drawn. */
  onFrame?(frame: Frame): void;
  /** True if opening the mode starts playback; otherwise it pauses. Ignored if `stays` is set. */
  needsTime?: boolean;
  /** Handles a key press. Returns true if the page should ignore it. */
  onKey?(event: KeyboardEvent): boolean;
  /** The label of the button that returns to the previous run. Empty if the mode has its own back link. */
  backLabel?: string;

  /** Extra menu entries while the mode is open, each with its label and handler. */
  offers?: [string, () => unknown][];

  /** The main button while the run is watch-only. */
  offer?: Offer | null;

  /** True once the run reaches the failure that was searched for, which then replaces the captions. */
  readonly showsViolation?: boolean;

  /** The run's possible futures, which shared images and transcripts also include. */
  readonly curve?: FuturesView | null;

  /** Returns the story bar's content, replacing or extending the run's. */
  words?(run: Content): Content;
  /**
   * Handlers by kind: for the mode's buttons, for `back`, `answer` and `step`, and for `pick` (a click on one
   * of its pictures). The run handles all other kinds.
   */
  acts?: Record<string, (detail?: any) => unknown>;
  /** Replaces the stage with a set of pictures or a custom template. */
  readonly picture?: Pictures | TemplateResult | null;
  /** True while a mode that replaces the run is showing a failure. */
  readonly isHarmed?: boolean;

  /** Returns the mode's template for one location on the page. */
  render?(location: "history" | "under" | "page" | "cluster"): unknown;
  /** The mode's name in the breadcrumb and the document title. */
  title?: string;
}

/** An entry in the mode registry. */
export interface Entry {
  load(): Promise<new (page: Page) => Mode>;
  /**
   * The section of the site that lists the mode, if it's an activity of its own. The other modes are tools that
   * work on whichever run is open.
   */
  section?: import("../../ui/sections.js").SectionKey;
  /**
   * Where the mode is offered: in the protocol list, the Share dialog or the “Break it” menu, next to the rules
   * that are off (which become its request), or after a violation.
   */
  offeredIn?: "protocols" | "menu" | "faults" | "rules" | "failure";
  name?: string;
  title?: string;
  /** The label while the mode is open, if choosing the entry again ends it. */
  end?: string;
  /** Matches the key press that opens the mode. */
  key?(event: KeyboardEvent): boolean;
  /** Matches the links that open the mode. The whole link is passed as the request. */
  link?: RegExp;
  /** True if the mode's name opens it as a query parameter, as in `?present`. */
  option?: boolean;
  /** Returns true for runs that should open in this mode. */
  suits?(info: Info): boolean;
}

/** The page as its components see it. Each one declares what it uses: `Pick<Page, "player" | "redraw">`. */
export interface Page {
  root: ShadowRoot;
  engine: Engine;
  player: Player;
  story: Story;
  presenter: Presenter;
  address: Address;
  modes: Modes;
  run: RunMode;
  lesson: ShownLesson;
  firstScreen: FirstScreen;
  sandbox: PageSandbox;
  written: TextOfRun;
  open: App["open"];
  openText: App["openText"];
  openLink: App["openLink"];
  enter: App["enter"];
  act: App["act"];
  submit: App["submit"];
  askWhy: App["askWhy"];
  show: App["show"];
  notify: App["notify"];
  fail: App["fail"];
  reportErrors: App["reportErrors"];
  redraw: App["redraw"];
  /** Schedules a redraw of the current frame. */
  drawSoon(): void;
  lessonScreen: import("../app/lesson-screen.js").LessonScreen;
  /** Returns the stage, or null before it has rendered. */
  stage(): import("../../views/stage/stage.js").Stage | null;
}
