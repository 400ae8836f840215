// The buttons and links that a rule's story adds to the story bar.

import { FIRST } from "../../../content/protocols.js";
import { RULE_CARDS, seenCards } from "../../../content/rule-cards.js";
import { recordedStory } from "../../../content/rule-stories.js";
import { html } from "../../../ui/element.js";
import { windowSize } from "../../../ui/media-queries.js";
import { endingColour, endingName } from "../../../views/player/story/struck.js";

/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { RulesMode } from "./mode.js" */

const WAYS_BACK = { run: "Back to your run", quiz: "Back to the quiz", drop: "Show all six" };
export const ANSWER = { kind: "explain", words: "Answer" };
export const NEXT_RULE = { kind: "rule", words: "Next rule" };

/** @param {RulesMode} mode */
export function backLink({ from }) {
  return from ? { kind: "origin", words: WAYS_BACK[from] } : { kind: "sheet", words: "All rules" };
}

/**
 * @param {import("../types").Page} page
 * @param {Content["links"][number]} link
 */
export function renderLink({ runMode, reportErrors }, { kind, words }, className = "plain") {
  return html`<button class=${className} @click=${() => reportErrors(runMode.do(kind))}>${words}</button>`;
}

/** @param {RulesMode} mode */
export function boxesOf({ sheet }) {
  const { columns = [], folded = [] } = sheet?.lighting.sheet ?? {};
  return [...columns.flat(), ...folded];
}

/**
 * Returns the rule to try next: a card that the user hasn't seen if this is one, and otherwise the next rule on the
 * sheet that has a story.
 * @param {RulesMode} mode
 */
export function nextRule(mode) {
  const { protocol, keys } = mode;
  const isCard = protocol === FIRST && RULE_CARDS.some(({ rule }) => keys.includes(rule));
  const unseen = RULE_CARDS.find(({ name }) => !seenCards().includes(name));
  if (isCard && unseen) return unseen.rule;

  const all = boxesOf(mode).flatMap(({ lines }) => lines.flatMap(({ rule }) => rule ?? []));
  const here = all.indexOf(keys[0]);
  return [...all.slice(here + 1), ...all.slice(0, here)].find((rule) => recordedStory(protocol, rule));
}

/**
 * Adds to the story bar of a rule's story.
 * @param {RulesMode} mode
 * @param {Content} content
 * @returns {Content}
 */
export function storyContent(mode, content) {
  const { story, player, screen } = mode.page;
  const { info, frame } = player;
  if (!info?.struck || !frame || screen().name !== "rule story") return content;

  const { showsAnswer, answers } = mode.storyPage;
  const name = endingName(info, frame);
  const badge = name && html`<strong part="ending-${endingColour(info, frame)}">${name}</strong> · `;
  const words = { ...content, badge, links: linksOf(mode, content) };

  if (showsAnswer) {
    const text = answers.map((answer) => answer.words).join(" ");
    return {
      ...words,
      text,
      answers: [],
      offer: mode.offersNextRule ? { ...NEXT_RULE, lit: true } : words.offer,
    };
  }
  // On the way to the ending's first step, the last caption is still the other run's failure.
  if (frame.inEnding && content.isPast && story.step.line < info.struck.restoresAt)
    return { ...words, text: "" };

  const isAtEnd = story.onStory && story.isOver && !player.isTicking;
  return isAtEnd && mode.keys.length > 0
    ? { ...words, offer: { ...ANSWER, words: "See the answer", lit: true } }
    : words;
}

/**
 * Returns the links next to the main button, which include those that a small screen has no other place for.
 * @param {RulesMode} mode
 * @param {Content} content
 */
function linksOf(mode, { links }) {
  const { story, screen } = mode.page;
  // The analysis of a failure needs the whole width, which the sandbox has.
  if (!story.onStory) return links.filter(({ kind }) => kind !== "late");

  if (mode.keys.length === 0) return links;

  const solution = links.filter(({ kind }) => kind === "proceed");
  if (windowSize() === "portrait") return [...solution, ANSWER, backLink(mode)];
  return screen().bar === "steps" ? solution : [...solution, ANSWER];
}
