// Tells a lesson's story in the task, next to the program that it's about.

import { renderAnnouncement } from "../../ui/announcement.js";
import { css, define, html, nothing } from "../../ui/element.js";
import { toStep } from "../../views/player/controls.js";
import { announcementOf } from "../../views/player/story/announcement.js";
import { StoryBar } from "../../views/player/story/story-bar.js";
import { LESSONS } from "../program/lessons.js";

/** @import { WritePage } from "./page.js" */

/** The story bar, fitted into the task. The task scrolls, so the bar doesn't. */
class LessonBar extends StoryBar {
  static styles = [
    ...StoryBar.styles,
    css`
      :host,
      :host([asks]) {
        --s3: var(--s2);
        --s4: var(--s2);
        grid-template-rows: auto auto;
        padding: 0;
      }
      .narration {
        align-content: start;
        gap: 6px;
        min-height: 0;
        max-height: none;
        padding: 10px 0 0;
      }
      .text b {
        line-height: 1.35;
      }
      /* The button comes first, so that captions of different lengths can't move it. */
      :host(:not([asks])) .controls {
        order: -1;
      }
      :host(:not([asks])) .go:not(.plain) {
        flex: 1 1 0;
        min-height: 40px;
        font-size: var(--s2);
      }
      :host(:not([asks])) .links {
        display: contents;
      }
      hr {
        display: none;
      }
      .answers {
        margin: 10px 0 0;
      }
      .answer {
        min-height: 36px;
        padding-block: 4px;
      }
    `,
  ];
}

define("lesson-bar", LessonBar);

/** @param {WritePage} page */
export function renderLesson(page) {
  const { cluster, workbench } = page;
  const { presenter, player } = cluster;
  const title = player.info?.title ?? "";

  // A link may carry a story too, so the lesson is recognised by its run and not by the address.
  const { program, next } = LESSONS.find((lesson) => lesson.title === title) ?? {};
  const content = presenter.content({ title, next: next ? { key: next, title: "" } : null });

  const on = (/** @type {(detail: any) => unknown} */ handler) => (/** @type {CustomEvent} */ event) => {
    page.touch();
    cluster.reportErrors(Promise.resolve(handler(event.detail)));
  };
  const go = (/** @type {string} */ kind) =>
    kind === "lesson" ? page.navigate(`lesson/${next}`) : presenter.performOffer(kind);

  const isEdited = program && workbench.draft?.source !== program.source;
  const warning = html`<p class="red">You've changed the program, so the captions may no longer match the run.</p>`;

  return html`
    <h1 class="lesson">${title}</h1>
    ${isEdited ? warning : nothing}
    <lesson-bar .content=${content} @go=${on(go)} @back=${on(() => presenter.goBack())}
      @answer=${on((answer) => presenter.answer(answer))} @step=${on((line) => player.move((cursor) => toStep(cursor, line)))}></lesson-bar>
    ${renderAnnouncement(announcementOf(content, title), player.info)}`;
}
