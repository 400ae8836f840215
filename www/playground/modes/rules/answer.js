// The screen that closes a rule's story by answering its question.

import { chapters } from "virtual:course";
import { renderCitation } from "../../../content/citations.js";
import { questionOf } from "../../../content/rule-stories.js";
import { css, html, media, nothing } from "../../../ui/element.js";
import { LOW, PORTRAIT } from "../../../ui/media-queries.js";
import { scrolling } from "../../../ui/styles.js";
import { withVariables } from "../../../views/player/story/struck.js";
import { ruleAnswer } from "./answer-content.js";
import { nextRule, renderLink } from "./bar-content.js";

/** @import { Answer } from "./answer-content.js" */
/** @import { RulesMode } from "./mode.js" */

const SEARCHES = [
  { kind: "own", words: "Break it yourself" },
  { kind: "search", words: "Search for another run" },
];

/**
 * Returns an answer for each rule of the story on screen.
 * @param {RulesMode} mode
 */
export async function fetchAnswers({ page: { run, player }, keys, protocol }) {
  const [rules, sheet] = await Promise.all([run.do("rules"), run.do("sheet")]);
  const invariants = player.frame?.checks.promises ?? [];
  const own = keys.flatMap((key) => rules.filter((rule) => rule.key === key));
  return own.map((rule) => ruleAnswer(rule, { protocol, sheet, invariants, chapters }));
}

/**
 * @param {RulesMode} mode
 * @param {Answer[]} answers
 */
export function renderAnswers(mode, answers) {
  const { page, keys, sheet, protocol } = mode;
  const isAdded = page.player.info?.struck?.isAdded ?? false;
  const canSearch = keys.some((key) => sheet?.lighting.rules.get(key)?.kind === "safety");
  const searches = canSearch && SEARCHES.map((link) => renderLink(page, link));
  const next = mode.offersNextRule && questionOf(protocol, nextRule(mode) ?? "");

  return html`
    <section class="rule-answer" aria-label="Answer" tabindex="0">
      ${answers.map((answer) => renderAnswer(answer, isAdded, answer === answers.at(-1) && searches))}
      ${next ? html`<dl class="coming">${renderFact("Coming up", next)}</dl>` : nothing}
    </section>`;
}

/**
 * @param {Answer} answer
 * @param {boolean} isAdded true for a rule that the protocol doesn't have, which causes a failure when it's on
 * @param {unknown} searches
 */
function renderAnswer({ words, whenOff, protects, condition, source, lesson }, isAdded, searches) {
  return html`
    <article>
      <div>
        <h3>${isAdded ? "The added rule" : "The rule"}</h3><p>${words}</p>
        <h3 class="harm">${isAdded ? "With it" : "Without it"}</h3><p>${whenOff}</p>
      </div>
      <dl>
        ${renderFact("Protects", protects && html`<b>${protects.name}.</b> ${protects.words}`)}
        ${renderFact("Condition", condition && withVariables(condition))}
        ${renderFact("Source", source && renderCitation(source))}
        ${renderFact("Lesson", lesson && html`<a href="#${lesson.key}">${lesson.title}</a>`)}
        ${renderFact("Try", searches)}
      </dl>
    </article>`;
}

/**
 * @param {string} name
 * @param {unknown} value
 */
function renderFact(name, value) {
  return value ? html`<div><dt>${name}</dt><dd>${value}</dd></div>` : nothing;
}

const anySize = css`
  .rule-answer {
    grid-area: 2 / 2 / -2 / -2;
    z-index: 1;
    display: flex;
    flex-direction: column;
    gap: 20px;
    margin-bottom: var(--gap);
    padding: 24px 3.2cqw 6px;
    --paper: var(--raised);
    border: 1px solid var(--line);
    border-radius: 14px;
    background: var(--raised);
    ${scrolling}
    line-height: 1.45;

    & article {
      display: grid;
      grid-template-columns: minmax(0, 6fr) minmax(0, 5fr);
      gap: 12px 5cqw;
      margin-block: auto;
    }
    & h3 {
      margin: 14px 0 6px;
      color: var(--now);
      font-size: var(--s1);
      font-weight: 650;
    }
    & h3.harm {
      margin-top: 4cqh;
      color: var(--red);
    }
    & p {
      font-size: var(--headline);
      letter-spacing: -0.015em;
      line-height: 1.33;
      text-wrap: pretty;
    }
    & b {
      font-weight: 650;
    }
    & dl > div {
      display: grid;
      grid-template-columns: 5.4em minmax(0, 1fr);
      align-items: baseline;
      padding: 0.7em 0;
    }
    & :is(dl > div + div, .coming) {
      border-top: 1px solid var(--line);
    }
    & dt {
      color: var(--dim);
      font-size: var(--s1);
    }
    & a {
      color: inherit;
      text-decoration-color: var(--edge);
      text-decoration-thickness: 1px;
      text-underline-offset: 0.28em;
    }
    & button.plain {
      min-height: 24px;
      margin-right: 1em;
    }
  }
  @container (width >= 1240px) and (height >= 800px) {
    .rule-answer {
      --headline: calc(0.9 * var(--s4));
    }
  }
`;

const small = css`
  .rule-answer {
    gap: 0;
    padding: 0 14px;
    font-size: var(--s1);

    & h3,
    & h3.harm {
      margin: 12px 0 2px;
    }
    & dl > div {
      grid-template-columns: 6em minmax(0, 1fr);
    }
  }
`;

const portrait = css`
  .rule-answer article {
    grid-template-columns: minmax(0, 1fr);
    margin-top: 0;
  }
`;

export const answerStyles = css`${anySize}${media(`${PORTRAIT}, ${LOW}`, small)}${media(PORTRAIT, portrait)}`;
