// A lesson's picture: the ring, the logs or both, chosen once for all its steps.

import { isBuiltIn } from "../../content/scenarios.js";
import { BoxWatcher } from "../../ui/box-watcher.js";
import { html, nothing } from "../../ui/element.js";
import { track } from "../../ui/pending.js";
import { pictureLayout } from "../../views/log-grid/picture-layout.js";
import { surveyStory, withAnswers } from "../../views/log-grid/survey.js";
import { spokenOf } from "../../views/player/story/content.js";
import { SANDBOX, STORY } from "../../views/stage/presets.js";

/** @import { Survey } from "../../views/log-grid/survey.js" */
/** @import { App } from "./app.js" */

/**
 * An audience can't open the logs next to the servers, so a presentation has the grid if they grow this long.
 */
const LONG_FOR_AUDIENCE = 3;
/** The most entries that fit next to the ring without folding. */
const MAX_BESIDE = 6;

/** The page's type is larger than a figure's. Logs that a lesson is about get half its picture. */
const sizesFor = (/** @type {Survey} */ { isAboutLogs }) => ({
  ring: { width: 460, roomy: 362, usual: 196, tight: 196 },
  pitch: { roomy: 32, usual: 22, tight: 22, beside: isAboutLogs ? 46 : 38, alone: 56 },
  beside: { width: 340, share: isAboutLogs ? 0.5 : 0.44, maxHeight: 640 },
});

/** The column beside the sheet of rules is too narrow for a large ring, so the logs get the height instead. */
const BESIDE_SHEET = { width: 460, roomy: 220, usual: 196, tight: 170 };

/**
 * @param {Survey} survey
 * @param {{ rows: number, hasDiagram: boolean, isProjected: boolean, hasSheet?: boolean }} shown
 * @param {{ width: number, height: number }} box
 * @returns {ReturnType<typeof pictureLayout>}
 */
export function lessonLayout(survey, { rows, hasDiagram, isProjected, hasSheet }, box) {
  const { needsRing, needsLogs, hasLogs, longest } = survey;
  // The diagram needs the full width, and doesn't draw any entries as the ring does.
  if (hasDiagram && (needsLogs || (hasLogs && longest > 0)))
    return { arrangement: "stacked", logsWidth: box.width, pitch: 22, hasLegend: false };

  const logs = needsLogs || (isProjected && hasLogs && longest >= LONG_FOR_AUDIENCE);
  const logsWidth = longest > MAX_BESIDE ? box.width : 0;
  const sizes = { ...sizesFor(survey), ...(hasSheet && { ring: BESIDE_SHEET }) };
  return pictureLayout({ servers: needsRing, logs, logsWidth, stateWidth: 0, rows }, box, sizes);
}

export class LessonPicture {
  /**
   * The survey of the current run's story. Null if there is none, and for the first story, which always shows
   * the ring.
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

  /** The text on screen, whose entries the log grid keeps in view. */
  get caption() {
    const { page, player } = this.app;
    return withAnswers(spokenOf(page.run.content), player.frame);
  }

  /** @param {unknown} diagram the message diagram, if it takes the ring's place */
  render(diagram) {
    const { player, page, stamp } = this.app;
    const { frame } = player;
    const { survey, box } = this;
    if (!survey || !frame) return nothing;

    const shown = {
      rows: frame.nodes.length,
      hasDiagram: diagram !== null,
      isProjected: page.modes.isProjected,
      hasSheet: page.screen().hasSheet,
    };
    const { arrangement, logsWidth, pitch, hasLegend } = lessonLayout(survey, shown, box);
    const hasIntervals = survey.needsIntervals && !survey.comparesLogs;

    // Only the course's own lessons and the stories for newcomers use everyday words for messages.
    const { title = "", struck } = player.info ?? {};
    const preset = isBuiltIn(title) || struck?.lines[0]?.isGoodStart ? STORY : SANDBOX;
    const stage = html`
      <playground-stage .preset=${{ ...preset, logs: arrangement === "ring" }}></playground-stage>`;
    const grid = html`
      <playground-log-grid .player=${player} .stamp=${stamp} .survey=${survey} .caption=${this.caption}
        ?compact=${!hasLegend} ?servers=${arrangement === "logs"}
        .style=${`--pitch:${pitch}px`}></playground-log-grid>`;
    const intervals = html`
      <playground-intervals .frame=${frame}
        .style=${`--clients:${frame.clients.length}`}></playground-intervals>`;

    return html`
      <div class="picture" data-arrangement=${arrangement} ?data-halved=${survey.isAboutLogs}
        .style=${`--logs-width:${logsWidth}px`} ${box.target}>
        ${arrangement === "logs" ? nothing : (diagram ?? stage)}
        ${arrangement === "ring" || box.width === 0 ? nothing : grid}
      </div>
      ${hasIntervals ? intervals : nothing}`;
  }
}
