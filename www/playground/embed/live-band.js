// What the band of a live figure says, and its buttons.

import "../sandbox/toolbar.js";
import { html, nothing, svg } from "../../ui/element.js";
import { partsOf, plainText } from "../../views/player/commands.js";
import { FeedSource } from "../../views/player/feed-source.js";
import { captionTextOf } from "../../views/player/story/content.js";
import { hasPicture } from "./attributes.js";

/** @import { Content } from "../../views/player/story/story-bar.js" */
/** @import { Figure } from "./figure.js" */

const INVITATION = "Step through it, submit a write or partition the network.";
const CRASH = "Click a server to crash it.";
const AGAIN = svg`<path d="M2.5 2.5v4h4M2.8 6.3A5.6 5.6 0 1 1 2.9 10"></path>`;

/**
 * @param {Figure} figure
 * @param {Content} content
 * @returns {Content}
 */
export function liveContent(figure, content) {
  return {
    ...content,
    ...(content.tone ? violationOf(figure, content) : detailOf(figure, content)),
    verdict: null,
    answers: [],
    lastAction: "",
    links: [],
    offer: { kind: "moment", words: "Step", lit: true },
  };
}

/**
 * Splits a violation's account into sentences, so that a small band leaves the last ones out instead of cutting one off.
 * The invariant's name comes first, until the user has acted again.
 * @param {Figure} figure
 * @param {Content} content
 * @returns {Partial<Content>}
 */
function violationOf({ player }, { tone, text, stateOfCommand }) {
  const harm = player.frame?.harm;
  if (tone !== "failure" || !harm) return {};

  const hasActed = plainText(FeedSource.of(player).feed?.headline.action ?? "") !== "";
  const account = [hasActed ? "" : `That breaks ${harm.promise}.`, text, harm.how].filter(Boolean);
  return { text: "", detail: "", sentences: account.map((one) => partsOf(one, stateOfCommand)) };
}

/**
 * Returns what goes below the headline's title.
 * @param {Figure} figure
 * @param {Content} content
 * @returns {Partial<Content>}
 */
function detailOf(figure, content) {
  const { live, player, shown } = figure;
  const { frame, state } = player;
  const { card } = live.stepper;
  const sentences = FeedSource.of(player).feed?.headline.sentences;
  if (!frame || !sentences) return {};

  if (state === "started" || live.results.isResting) return { detail: "", sentences };
  if (live.isAtStart) return { detail: hasPicture(shown.parts) ? `${INVITATION} ${CRASH}` : INVITATION };
  if (!card) return inSentences(figure, content);
  return { detail: !card.earlier && frame.told?.position === card.position ? frame.told.text : card.title };
}

/**
 * Splits a headline's details, and the event that may follow them, into sentences that a small band can leave out.
 * @param {Figure} figure
 * @param {Content} content
 * @returns {Partial<Content>}
 */
export function inSentences({ player }, { detail }) {
  const headline = FeedSource.of(player).feed?.headline;
  if (!headline || typeof detail === "string") return {};
  return { detail: "", sentences: [...headline.sentences, detail.slice(headline.body.length)] };
}

/**
 * Returns what screen readers announce: the whole headline, but not the ones that pass on the way to a result.
 * @param {Figure} figure
 * @param {Content} content
 * @returns {import("../../ui/announcement.js").Announcement}
 */
export function liveAnnouncement({ player, live }, content) {
  const { detail, sentences = [] } = content;
  const { stepper } = live;
  if (player.hasTarget || player.isActing) return [];

  // While the clock runs, the details change faster than they can be read out.
  if (player.state === "started") return [captionTextOf(content)];

  if (!content.tone && FeedSource.of(player).isStale) return null;
  if (!content.tone && stepper.isInCharge) return stepper.announcement;
  return [[captionTextOf(content), ...[detail, ...sentences].map(plainText)].filter(Boolean).join(" ")];
}

/** @param {Figure} figure */
export function renderLiveControls(figure) {
  const { live, story, steps, player, shown } = figure;
  const label = steps.hasStory ? `Back to step ${Math.max(story.now, 0) + 1}` : "Start again";
  const startAgain = () => live.isAtStart || figure.input.startAgain();
  // Without a caption, there is no margin for the label to move to when the row is too narrow for it.
  const text = shown.parts.has("caption") ? html`<b>${label}</b>` : nothing;

  return html`
    <playground-toolbar slot="toolbar" compact outlined .owner=${live} .frame=${player.frame}></playground-toolbar>
    <button class="out again" slot="out" aria-label=${label}
      aria-disabled=${live.isAtStart} @click=${startAgain}>
      <svg viewBox="0 0 16 16" aria-hidden="true">${AGAIN}</svg>${text}
    </button>`;
}
