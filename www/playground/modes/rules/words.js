// What the Rules page says around its sheet, and where a rule's story leads.

import { renderCitation } from "../../../content/citations.js";
import { RULE_CARDS, seenCards } from "../../../content/main-path.js";
import { FIRST } from "../../../content/protocols.js";
import { recordedStory } from "../../../content/rule-stories.js";
import { css, html } from "../../../ui/element.js";
import { withNames } from "../../../ui/names.js";
import { isRestored, struckState } from "../../../views/player/story/struck.js";

/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { RulesMode } from "./mode.js" */

const WAYS_BACK = { run: "Back to your run", quiz: "Back to the quiz", drop: "Show all six" };
const STRIKE_ONE = "Strike out a line to see what goes wrong without it";

export const rulesStyles = css`
  .rules-head {
    display: grid;
    align-content: start;
    gap: 4px;
    height: 100%;
    overflow: hidden auto;
    color: var(--dim);
    font-size: var(--s1);
    line-height: 1.35;
  }
  .rules-head h2 {
    color: var(--ink);
    font-size: var(--s3);
    letter-spacing: -0.02em;
    line-height: 1.2;
  }
  .rule-links {
    display: flex;
    gap: 16px;
    white-space: nowrap;
  }
`;

/** @param {RulesMode} mode */
const titleOf = ({ page }) => `This is ${page.player.info?.protocol.name}, one rule per line.`;

/**
 * Renders the text above the opening run: an introduction, and then the event that the user has stepped to. Returns
 * null wherever the live headline says more.
 * @param {RulesMode} mode
 */
export function renderHead(mode) {
  const { player, sandbox, screen } = mode.page;
  if (screen().name === "sheet")
    return html`<main class="rules-head"><h2>${titleOf(mode)}</h2><p>${STRIKE_ONE}.</p></main>`;

  const { frame, info } = player;
  const { card } = sandbox.stepper;
  if (card)
    return html`
      <div class="rules-head" role="status">
        <p>Event ${card.position}</p>
        <h2>${withNames(card.title, info)}</h2>
        <p>${card.rule?.words}</p>
      </div>`;

  if (player.isPlaying || frame?.position !== info?.openAt?.position) return null;
  return html`
    <div class="rules-head">
      <p>After ${renderCitation(mode.sheet?.lighting.sheet?.source ?? "the paper")}</p>
      <h2>${titleOf(mode)}</h2>
      <p>${STRIKE_ONE}, or step through the run and watch the lines light up.</p>
    </div>`;
}

/**
 * Returns the line to try next: a card that the user hasn't seen if this is one, and otherwise the next line that has
 * a recorded story.
 * @param {RulesMode} mode
 */
export function nextLine({ page, keys, sheet }) {
  const protocol = page.player.info?.protocol.key ?? "";
  const isCard = protocol === FIRST && RULE_CARDS.some(({ rule }) => keys.includes(rule));
  const unseen = RULE_CARDS.find(({ name }) => !seenCards().includes(name));
  if (isCard && unseen) return unseen.rule;

  const { columns = [], folded = [] } = sheet?.lighting.sheet ?? {};
  const all = [...columns.flat(), ...folded].flatMap(({ lines }) => lines.flatMap(({ rule }) => rule ?? []));
  const here = all.indexOf(keys[0]);
  return [...all.slice(here + 1), ...all.slice(0, here)].find((rule) => recordedStory(protocol, rule));
}

/**
 * Returns the links that every step of a story has.
 * @param {RulesMode} mode
 * @returns {Content["links"]}
 */
export function storyLinks({ from, keys, sheet }) {
  const isSafety = keys.some((key) => sheet?.lighting.rules.get(key)?.kind === "safety");
  const searches = [
    { kind: "own", words: "Break it yourself" },
    { kind: "search", words: "Search for another run" },
  ];
  return [...(from ? [{ kind: "origin", words: WAYS_BACK[from] }] : []), ...(isSafety ? searches : [])];
}

/**
 * Adds to the story bar of a rule's story.
 * @param {RulesMode} mode
 * @param {Content} content
 * @returns {Content}
 */
export function storyWords(mode, content) {
  const { story, player, screen, modes } = mode.page;
  const { hasSheet, name } = screen();
  if (name === "sandbox") return content;

  const toSheet = { kind: "sheet", words: "All rules" };
  const ownLinks = hasSheet ? [] : [toSheet, ...(modes.isProjected ? [] : storyLinks(mode))];
  const struck = player.info && player.frame && struckState(player.info, player.frame);
  // The analysis of a failure needs the whole width, which the sandbox has.
  const links = [...ownLinks, ...content.links.filter(({ kind }) => kind !== "late")];
  const words = { ...content, links, struck, showsStruckLines: !hasSheet };
  if (!story.onStory || player.moving) return words;

  const detail = effectOf(mode) || content.detail;
  if (!story.isOver) return { ...words, detail };

  // The six cards are followed by Build Raft on the main path.
  const isPathDone = mode.from === "drop" && RULE_CARDS.every(({ name }) => seenCards().includes(name));
  const onward = isPathDone
    ? { kind: "build", words: "Build Raft" }
    : { kind: "line", words: "Try another line" };
  return { ...words, detail, offer: { ...onward, lit: true } };
}

/**
 * Says whether a run that wasn't recorded for its rule has needed it, because its captions can't know.
 * @param {RulesMode} mode
 */
function effectOf({ page: { player }, rule }) {
  const { info, frame } = player;
  const isAtEnd = frame?.pause?.does === "restore";
  if (!info || !frame || !rule || !isAtEnd || isRestored(info, frame) || frame.harm) return "";
  if (recordedStory(info.protocol.key, rule.key)) return "";

  const times = rule.kind === "extra" ? rule.held + rule.refused : rule.overridden;
  if (times === 0) return "The line made no difference in this run.";
  return `The line ${rule.kind === "extra" ? "acted" : "would have acted"} ${times === 1 ? "once" : `${times} times`}.`;
}
