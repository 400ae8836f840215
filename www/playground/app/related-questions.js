// Leads from the end of a lesson to the questions about the rules that it teaches.

import { hasStory } from "../../content/has-story.js";
import { rulesTaughtBy } from "../../content/rule-lessons.js";
import { html, nothing } from "../../ui/element.js";
import { menuItem } from "../../ui/menu-item.js";
import { track } from "../../ui/pending.js";

const TITLE = "Related questions";

/**
 * Renders a button that lists the questions, once the lesson has reached its last step.
 * @param {import("./app.js").App} app
 */
export function renderRelatedQuestions(app) {
  const { lesson, story, player, modes } = app.page;
  const isAtEnd = lesson.isUnchanged && story.now === story.steps.length - 1;
  if (!isAtEnd || modes.isProjected) return nothing;

  const protocol = player.info?.protocol.key ?? "";
  const rules = rulesTaughtBy(protocol, lesson.key).filter((rule) => hasStory(protocol, rule));
  if (rules.length === 0) return nothing;

  const open = (/** @type {string} */ rule) => modes.open("rules", { protocol, rule });

  /** @param {Event} press */
  const offer = (press) => {
    const element = /** @type {HTMLElement} */ (press.currentTarget);
    const shown = app.withMenus(async (menus) => {
      const { questionOf } = await track(import("../../content/rule-stories.js"));
      const items = rules.map((rule) => menuItem(questionOf(protocol, rule) ?? rule, () => open(rule)));
      return menus.show(TITLE, items, { element });
    });
    return app.during(shown);
  };
  return html`<button class="plain" aria-haspopup="menu" @click=${offer}>${TITLE}</button>`;
}
