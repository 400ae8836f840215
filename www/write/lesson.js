// Tells a lesson's story above the program that it's about.

import { toStep } from "../player/controls.js";
import { LESSONS } from "../program/lessons.js";
import { html, nothing } from "../ui/element.js";

/** @import { WritePage } from "./page.js" */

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
    <playground-story .content=${content} @go=${on(go)} @back=${on(() => presenter.goBack())}
      @answer=${on((answer) => presenter.answer(answer))} @step=${on((line) => toStep(player, line))}></playground-story>
    <p class="sr" aria-live="polite">${content?.text} ${content?.strong}</p>`;
}
