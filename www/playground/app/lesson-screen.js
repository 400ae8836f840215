// The screen of a lesson: its captions, one picture for all its steps, and a bar along the bottom that shows
// the steps. A side-by-side comparison uses the same screen, with its own picture and track.

import { isBuiltIn } from "../../content/scenarios.js";
import { BoxWatcher } from "../../ui/box-watcher.js";
import { html, nothing } from "../../ui/element.js";
import { menuItem } from "../../ui/menu-item.js";
import { track } from "../../ui/pending.js";
import { surveyStory, withAnswers } from "../../views/log-grid/survey.js";
import { spokenOf } from "../../views/player/story/content.js";
import { SANDBOX, STORY } from "../../views/stage/presets.js";
import { icon } from "../sandbox/icons.js";
import { lessonLayout } from "./lesson-layout.js";
import { renderPlayback } from "./tools/tools.js";

/** @import { Survey } from "../../views/log-grid/survey.js" */
/** @import { App } from "./app.js" */

/**
 * An audience can't open the logs next to the servers, so a presentation has the grid if they grow this long.
 */
const LONG_FOR_AUDIENCE = 3;

export class LessonScreen {
  /**
   * The survey of the current run's story. Null if there is none, and for the first story, which has its own
   * screen.
   * @type {Survey | null}
   */
  survey = null;

  /** @param {App} app */
  constructor(app) {
    this.app = app;
    this.box = new BoxWatcher(() => app.renderNow());
  }

  /** Surveys a run that is opening, and loads the views that its story needs. */
  async arrive() {
    const { player, engine, page } = this.app;
    this.survey = null;
    if (page.lesson.isFirst || page.sandbox.hasExperiment || engine.hideAnswer) return;

    const survey = await surveyStory(player);
    if (survey) await track(import("./lesson-views.js"));
    this.survey = survey;
  }

  /**
   * True if the run is a lesson or a comparison, and neither a mode nor the message diagram needs another
   * screen.
   */
  get isOpen() {
    const { player, page, details } = this.app;
    if (page.sandbox.isOpen || page.modes.cover) return false;
    if (player.info?.comparison) return page.modes.picture !== null;

    return this.survey !== null && !page.sandbox.hasSpeakingMode && !page.modes.picture && !details.areOpen;
  }

  /** The text on screen, whose entries the log grid keeps in view. */
  get caption() {
    const { page, player } = this.app;
    return withAnswers(spokenOf(page.run.content), player.frame);
  }

  /** Renders the ring, the logs or both. */
  renderPicture() {
    const { player, page, stamp } = this.app;
    const { frame } = player;
    const { survey, box } = this;
    if (!survey || !frame) return nothing;

    const isForAudience = page.modes.isProjected && survey.hasLogs && survey.longest >= LONG_FOR_AUDIENCE;
    const needs = { ...survey, needsLogs: survey.needsLogs || isForAudience };
    const { arrangement, pitch, isCompact, isHalved } = lessonLayout(needs, frame.nodes.length, box);
    const hasIntervals = survey.needsIntervals && !survey.comparesLogs;

    // Only the course's own lessons use everyday words for messages.
    const preset = isBuiltIn(player.info?.title ?? "") ? STORY : SANDBOX;
    const stage = html`
      <playground-stage .preset=${{ ...preset, logs: arrangement === "ring" }}></playground-stage>`;
    const grid = html`
      <playground-log-grid .player=${player} .stamp=${stamp} .survey=${survey} .caption=${this.caption}
        ?compact=${isCompact} ?servers=${arrangement === "logs"}
        .style=${`--pitch:${pitch}px;--rows:${frame.nodes.length}`}></playground-log-grid>`;
    const intervals = html`
      <playground-intervals .frame=${frame}
        .style=${`--clients:${frame.clients.length}`}></playground-intervals>`;

    return html`
      <div class="picture" data-arrangement=${arrangement} ?data-halved=${isHalved} ${box.target}>
        ${arrangement === "logs" ? nothing : stage}
        ${arrangement === "ring" || box.width === 0 ? nothing : grid}
      </div>
      ${hasIntervals ? intervals : nothing}`;
  }

  /** Renders the bar along the bottom. Once the user has left the story, it shows their own run. */
  renderBar() {
    const { app } = this;
    const { player, page, story, stamp } = app;
    const hasSteps = story.steps.length > 0 && story.onStory && !story.isContinued;
    const toStep = (/** @type {CustomEvent<number>} */ { detail }) =>
      page.reportErrors(page.run.do("step", detail));

    const steps = html`<playground-steps .steps=${story.steps} .now=${story.now}
      @step=${toStep}></playground-steps>`;
    const ownRun = html`<playground-track .player=${player} .stamp=${stamp}></playground-track>`;
    return html`
      <section class="steps" aria-label="History">
        ${renderPlayback(page, true)}
        ${hasSteps ? steps : player.isFixed ? nothing : ownRun}
        ${page.modes.render("history")}
        ${player.isFixed ? nothing : this.renderLinks()}
      </section>`;
  }

  renderLinks() {
    const { app } = this;
    const toSandbox = () => app.reportErrors(app.page.sandbox.reveal("events"));
    const items = [
      menuItem("Open in Sandbox", toSandbox),
      menuItem("Message diagram", () => app.details.toggle()),
    ];
    const offer = (/** @type {Event} */ event) => app.openMenu("Options", items, event);

    return html`
      <button class="plain to-sandbox" @click=${toSandbox}>Open in Sandbox</button>
      <button class="options" aria-haspopup="menu" aria-label="Options" title="Options"
        @click=${offer}>${icon("dots")}</button>`;
  }
}
