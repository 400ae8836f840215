// Tells a lesson's story above the program that it's about.

import { toStep } from "../player/controls.js";
import { spokenOf } from "../player/story/content.js";
import { StoryBar } from "../player/story/story-bar.js";
import { LESSONS } from "../program/lessons.js";
import { css, define, html, nothing } from "../ui/element.js";

/** @import { WritePage } from "./page.js" */

/** The story bar, made low enough to leave room for the code. */
class LessonBar extends StoryBar {
  static styles = [
    ...StoryBar.styles,
    css`
      :host,
      :host([asks]) {
        --s4: var(--s3);
        padding: 0;
        grid-template-rows: auto auto;
        font-size: var(--s1);
      }
      .said {
        gap: 6px;
        min-height: 116px;
        max-height: none;
        padding-bottom: 10px;
        align-content: start;
      }
      .text b {
        margin: 4px 0;
      }
      .text b.long {
        font-size: var(--s2);
      }
      hr {
        display: none;
      }
      .links {
        display: contents;
      }
      .go:not(.plain) {
        flex: none;
        min-height: 42px;
        padding-inline: 18px;
        font-size: var(--s2);
      }
      .answers {
        gap: 4px;
        margin: 0;
      }
      .answer {
        min-height: 34px;
        padding-block: 4px;
      }
      @container (width < 760px) {
        :host,
        :host([asks]) {
          --s4: var(--s2);
        }
        .text b.wide {
          font-size: var(--s2);
        }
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
  const on = (/** @type {(detail: any) => unknown} */ handler) => (/** @type {CustomEvent} */ event) =>
    cluster.reportErrors(Promise.resolve(handler(event.detail)));
  const go = (/** @type {string} */ kind) =>
    kind === "lesson" ? page.navigate(`lesson/${next}`) : presenter.goOn(kind);
  const isEdited = program && workbench.draft?.source !== program.source;
  return html`
    <h1 class="lesson">${title}</h1>
    ${isEdited ? html`<p class="red">You've changed the program, so the captions may no longer match the run.</p>` : nothing}
    <lesson-bar .content=${content} @go=${on(go)} @back=${on(() => presenter.goBack())}
      @answer=${on((answer) => presenter.answer(answer))} @step=${on((line) => toStep(player, line))}></lesson-bar>
    <div class="sr" aria-live="polite">${spokenOf(content)}</div>`;
}
