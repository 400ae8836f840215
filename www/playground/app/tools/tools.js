// The sandbox controls shown alongside a story: pause playback, break something or write a value.

import { isAtGoal } from "../../../engine/goals.js";
import { html, nothing } from "../../../ui/element.js";
import { clientFor } from "../../sandbox/partitions.js";
import { renderSmallPlayback } from "../bar.js";

/** @import { Frame } from "../../../engine/types" */
/** @import { Page } from "../../modes/types" */

/**
 * Renders the small buttons below the main button.
 * @param {Page} page
 * @param {import("../screens.js").Screen} screen
 */
export function renderTools(page, { name, bar, hasTools, hasPlayback }) {
  const { player, runMode } = page;
  if (!player.frame || (hasPlayback && !hasTools)) return nothing;
  if (!hasTools) return html`<span slot="tools">${renderPause(page)}${renderResume(page)}</span>`;

  // Show at most three items below the main button, unless a goal needs them.
  const linkCount = player.isFixed ? Number.POSITIVE_INFINITY : (runMode.content?.links.length ?? 0);
  const offersWrite = isAtGoal(player.frame) ? !player.isFixed : name !== "lesson" && linkCount < 1;

  return html`
    <span slot="tools">
      ${offersWrite ? renderWrite(page, player.frame) : nothing}
      ${linkCount < 2 ? renderMenuButton("Break it…", "") : nothing}
      ${bar === "none" && !hasPlayback ? renderSmallPlayback(page) : nothing}
    </span>`;
}

/**
 * Renders Pause while the run advances by itself. The first screen's opening is too short to need it.
 * @param {Page} page
 */
function renderPause({ player, story, runMode, firstScreen, reportErrors }) {
  const isAdvancing = !firstScreen.isReplaying && (player.isPlaying || story.waiting !== "");
  if (!isAdvancing || runMode.content?.offer.kind === "halt") return nothing;

  const pause = () => {
    story.stopAutoplay();
    return reportErrors(runMode.do("halt"));
  };
  return html`<button class="plain" @click=${pause}>Pause</button>`;
}

/**
 * Renders Resume after a pause, unless the main button continues the run.
 * @param {Page} page
 */
function renderResume({ player, runMode }) {
  const continues = ["play", "proceed"].includes(runMode.content?.offer.kind ?? "");
  if (player.state !== "paused" || continues) return nothing;
  return html`<button class="plain" @click=${() => runMode.move("play")}>Resume</button>`;
}

/**
 * @param {Page} page
 * @param {Frame} frame
 */
function renderWrite({ actOn }, frame) {
  const client = clientFor(frame, null);
  if (!client) return nothing;

  // A goal may ask for a particular write, which the client's menu offers.
  if (isAtGoal(frame)) return renderMenuButton("Write…", client);

  const save = () =>
    actOn((latest) => [["submit", [clientFor(latest, null) ?? client, null, latest.nextRequests.write]]]);
  return html`<button class="plain" @click=${save}>Write ${frame.nextRequests.pair}</button>`;
}

/**
 * @param {string} label
 * @param {string} target the client whose menu it opens, or an empty string for the whole cluster
 */
function renderMenuButton(label, target) {
  /** @param {Event} event */
  const ask = ({ currentTarget: element }) =>
    element?.dispatchEvent(new CustomEvent("ask", { detail: { target, element }, bubbles: true }));
  return html`<button class="plain" aria-haspopup="menu" @click=${ask}>${label}</button>`;
}
