// Renders a figure's story bar and its playback button.

import { SHARED } from "../../content/glossary.js";
import { lessonAfter } from "../../content/scenarios.js";
import { FREE } from "../../content/titles.js";
import { html, nothing } from "../../ui/element.js";
import { icon } from "../../ui/icons.js";
import { FeedSource } from "../../views/player/feed-source.js";
import { hasHeadline } from "../../views/player/headline.js";
import { inSentences, liveContent } from "./live-band.js";

/** @import { Content } from "../../views/player/story/story-bar.js" */
/** @import { Figure } from "./figure.js" */

export const TRY = "Try it yourself";

/**
 * Returns the content of a figure's story bar.
 * @param {Figure} figure
 */
export function figureContent(figure) {
  const { player } = figure;
  const title = player.info?.title === FREE ? "" : (player.info?.title ?? "");
  // While the next headline is on its way, the last one stays.
  const feed = showsHeadline(figure) ? FeedSource.of(player).feed : null;
  const { ending } = lessonAfter(title);
  const content = figure.presenter.content({
    away: figure.opener.cameFrom ? "Back to the story" : "",
    ending,
    title,
    isLive: figure.live.isOn,
    headline: feed?.headline,
    keyEvent: feed?.events[0],
  });
  return content && withAddedCaption(figure, content);
}

/**
 * Shows a caption that its author added after leaving a story. It isn't a step, so it's only shown at its own moment.
 * @param {Figure} figure
 * @param {Content} content
 * @returns {Content}
 */
function withAddedCaption(figure, content) {
  const text = addedCaption(figure);
  return text ? { ...content, text, headline: "", detail: "", sentences: undefined, tone: "" } : content;
}

/** @param {Figure} figure */
export function addedCaption({ player: { frame }, run, steps }) {
  if (!frame?.caption?.authored || frame.onStory || run.text !== steps.opened) return "";
  return frame.caption.position === frame.position ? frame.caption.text : "";
}

/**
 * True if the engine's headline describes the moment, because the run has no captions or the user has left
 * them.
 * @param {Figure} figure
 */
export function showsHeadline({ player, story, steps, live, opener }) {
  const { frame, info } = player;
  if (!frame || !info) return false;
  // After a violation, only the headline acknowledges the user's actions.
  if (live.isOn && frame.harm) return true;

  const isReplay = player.isWithoutRule || opener.cameFrom !== null;
  const isOwnRun = story.isFree && steps.hasLeftSteps && !isReplay && !frame.attempt;
  return hasHeadline({ frame, info: isOwnRun || live.isOn ? { ...info, story: [] } : info });
}

/**
 * Adapts the content to the band, whose button steps through a free run instead of suggesting what to break
 * next.
 * @param {Figure} figure
 * @param {Content} content
 * @returns {Content}
 */
export function bandContent(figure, content) {
  const { steps, story, player, live } = figure;
  if (live.isOn) return withAddedCaption(figure, liveContent(figure, content));
  if (live.isPossible && steps.isAtEnd && !player.isPlaying)
    return { ...content, offer: { kind: "try", words: TRY, lit: true } };

  const isLeft = steps.hasStory && steps.hasLeftSteps && story.now >= 0 && !player.frame?.attempt;
  const links = content.links.map((link) =>
    isLeft && link.kind === "return" ? { ...link, words: `Back to step ${story.now + 1}` } : link,
  );
  const offer = steps.followsEvents ? offerOfEvents(figure) : content.offer;
  return { ...content, ...(steps.hasLeftSteps && inSentences(figure, content)), links, offer };
}

/**
 * @param {Figure} figure
 * @returns {Content["offer"]}
 */
function offerOfEvents({ steps, player }) {
  if (!steps.isAtEnd) return { kind: "event", words: "Next", lit: true };
  if (steps.isScripted && !steps.hasLeftSteps) return { kind: "rewind", words: "Watch again", lit: true };
  return player.isPlaying
    ? { kind: "halt", words: "Pause", lit: false }
    : { kind: "play", words: "Let time run", lit: true };
}

/**
 * @param {Figure} figure
 * @param {Content | null} content
 * @param {unknown} [tools] extra controls shown with the main button
 * @param {import("../../views/player/story/band.js").Band | null} [band]
 */
export function figureBar(figure, content, tools = nothing, band = null) {
  const { input, opener, presenter } = figure;
  const { info } = figure.player;
  const has = (/** @type {string} */ part) => band?.parts.has(part) ?? true;
  if (!["caption", "transport", "story"].some(has)) return nothing;

  const protocol = info?.comparison ? SHARED : (info?.protocol.key ?? "");
  return html`
    <playground-story role="group" .band=${band} .content=${content} .protocol=${protocol}
      .naming=${info} @go=${(/** @type {CustomEvent} */ { detail }) => input.go(detail)}
      @back=${() => input.back()}
      @answer=${(/** @type {CustomEvent} */ { detail }) => figure.reportErrors(presenter.answer(detail))}
      @step=${(/** @type {CustomEvent} */ { detail }) => input.toStep(detail)}
      @whatif=${(/** @type {CustomEvent} */ { detail }) => figure.reportErrors(opener.showWhatIf(detail))}>
      ${has("transport") ? playButton(figure) : nothing}
      ${tools}
    </playground-story>`;
}

/** @param {Figure} figure */
function playButton(figure) {
  const { canPause } = figure;
  const name = canPause ? "Pause (space)" : "Play";
  return html`
    <button slot="play" class="play" title=${name} aria-label=${name} @click=${() => figure.input.toggle()}>
      ${icon(canPause ? "pause" : "play")}
    </button>`;
}
