// Where a rule's story leads.

import { RULE_CARDS, seenCards } from "../../../content/main-path.js";
import { FIRST } from "../../../content/protocols.js";
import { recordedStory } from "../../../content/rule-stories.js";
import { css } from "../../../ui/element.js";
import { struckState } from "../../../views/player/story/struck.js";

/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { RulesMode } from "./mode.js" */

const WAYS_BACK = { run: "Back to your run", quiz: "Back to the quiz", drop: "Show all six" };

export const rulesStyles = css`
  .rule-links {
    display: flex;
    gap: 16px;
    white-space: nowrap;
  }
`;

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
  if (!story.onStory || player.moving || !story.isOver) return words;

  // The six cards are followed by Build Raft on the main path.
  const isPathDone = mode.from === "drop" && RULE_CARDS.every(({ name }) => seenCards().includes(name));
  const onward = isPathDone
    ? { kind: "build", words: "Build Raft" }
    : { kind: "line", words: "Try another line" };
  return { ...words, offer: { ...onward, lit: true } };
}
