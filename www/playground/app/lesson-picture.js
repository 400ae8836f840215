// A lesson's picture: the ring, the logs or both, chosen once for all its steps.

import { ref } from "lit/directives/ref.js";
import { isBuiltIn } from "../../content/scenarios.js";
import { BoxWatcher } from "../../ui/box-watcher.js";
import { html, nothing } from "../../ui/element.js";
import { track } from "../../ui/pending.js";
import { surveyOf, surveyStory, withAnswers } from "../../views/log-grid/survey.js";
import { spokenOf } from "../../views/player/story/content.js";
import { SANDBOX, STORY } from "../../views/stage/presets.js";

/** @import { Survey } from "../../views/log-grid/survey.js" */
/** @import { Stage } from "../../views/stage/stage.js" */
/** @import { App } from "./app.js" */

export class LessonPicture {
  /**
   * The survey of the current run's story. Null if there is none, and for the first story, which always shows
   * the ring.
   * @type {Survey | null}
   */
  survey = null;
  /** @type {typeof import("./lesson-views.js") | null} */
  views = null;

  /** @param {App} app */
  constructor(app) {
    this.app = app;
    this.box = new BoxWatcher(() => app.renderNow());
  }

  /** Surveys a run that is opening, and loads the views that its story needs. */
  async onRunOpened() {
    const { player, engine, page } = this.app;
    this.survey = null;
    if (page.lesson.isFirst || page.sandbox.hasExperiment || engine.hideAnswer) return;

    // A run that left its story at the first step has no steps to survey.
    const { info, frame } = player;
    const survey =
      page.lesson.origin && info && frame ? surveyOf(info, [frame], [""]) : await surveyStory(player);
    if (survey) this.views = await track(import("./lesson-views.js"));
    this.survey = survey;
  }

  /** The text on screen, whose entries the log grid keeps in view. */
  get caption() {
    const { page, player } = this.app;
    return withAnswers(spokenOf(page.runMode.content), player.frame);
  }

  /**
   * @param {unknown} diagram the message diagram, if it takes the ring's place
   * @param {{ frame: import("../../engine/types").Frame, caption: string }} [earlier] a step to show in place of the run
   */
  render(diagram, earlier) {
    const { player, page, renderKey, screen } = this.app;
    const { info } = player;
    const { frame } = earlier ?? player;
    const { survey, views, box } = this;
    if (!survey || !views || !frame || !info) return nothing;

    const fork = page.modes.wants.fork?.();
    const shown = {
      rows: frame.nodes.length,
      hasDiagram: diagram !== null,
      isProjected: page.modes.isProjected,
    };
    const { arrangement, logsWidth, pitch, hasLegend } =
      screen.name === "rule story" && !diagram
        ? views.ruleStoryLayout(survey, info, box)
        : views.lessonLayout(survey, shown, box);
    const hasIntervals = survey.needsIntervals && !survey.comparesLogs;

    // Only the course's own lessons and the stories for newcomers use everyday words for messages.
    const { title, struck } = info;
    const preset = isBuiltIn(title) || struck?.lines[0]?.isGoodStart ? STORY : SANDBOX;
    const draw = (/** @type {unknown} */ stage) =>
      /** @type {Stage | undefined} */ (stage)?.show({ frame, info, at: frame.at, still: true });
    const stage = html`
      <playground-stage .preset=${{ ...preset, logs: arrangement === "ring" }} .fixed=${Boolean(earlier)}
        ${earlier ? ref(draw) : nothing}></playground-stage>`;
    const grid = html`
      <playground-log-grid .player=${earlier ? null : player} .source=${earlier ? { frame, info, isStep: true } : null}
        .renderKey=${renderKey} .survey=${survey} .caption=${(earlier ?? this).caption}
        .looks=${fork?.isAboutEntry ? frame.looks : null} ?compact=${!hasLegend || Boolean(fork)}
        ?servers=${arrangement === "logs"} .style=${`--pitch:${pitch}px`}></playground-log-grid>`;
    const intervals = html`
      <playground-intervals .frame=${frame}
        .style=${`--clients:${frame.clients.length}`}></playground-intervals>`;

    return html`
      <div class="picture" data-arrangement=${arrangement} ?data-halved=${survey.isAboutLogs}
        .style=${`--logs-width:${logsWidth}px`} ${earlier ? nothing : box.target}>
        ${arrangement === "logs" ? nothing : (diagram ?? stage)}
        ${arrangement === "ring" || box.width === 0 ? nothing : grid}
      </div>
      ${hasIntervals ? intervals : nothing}`;
  }
}
