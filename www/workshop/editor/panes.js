// The page's two panes: the editor, with what the workbench and the cluster have to show in it, and the
// cluster.

import "../../views/player/loading-line.js";
import "./editor.js";
import { html, nothing } from "../../ui/element.js";
import { capitalise, formatMoment, groupDigits } from "../../ui/format.js";
import { move } from "../../views/player/controls.js";
import { renderFileBar, renderReference } from "./actions.js";
import { deletedLines } from "./deletions.js";

/** @import { Mistake } from "../program/types" */
/** @import { WritePage } from "./page.js" */

/** @type {Mistake[]} */
const NO_MISTAKES = [];

/** @param {WritePage} page */
export function renderCodePane(page) {
  const { workbench, cluster } = page;
  const { draft } = workbench;
  const event = workbench.isCurrent ? cluster.event : null;
  const { position = -1, at = 0 } = event ?? {};

  const failure = cluster.isFailure ? workbench.failure : null;
  // The lines that ran aren't to blame for a stall, and the mistake behind a first sign may be on another server.
  const isTrouble = position === failure?.end.position && failure.violation?.key !== "progress";
  const label =
    failure && position <= failure.end.position
      ? `Event ${position} of ${groupDigits(failure.end.position)}`
      : capitalise(formatMoment({ position, at }, cluster.player.scale === "steps"));

  // A narrow screen hides the cluster, and its announcements with it.
  const isStepping = cluster.sandbox.stepper.isInCharge && getComputedStyle(cluster).visibility === "visible";
  const isClusterSpeaking = isStepping || cluster.player.state === "started";

  const onEdit = (/** @type {CustomEvent<string>} */ { detail }) => page.onEdit(detail);
  const onStep = (/** @type {CustomEvent<number>} */ { detail }) => {
    page.touch();
    cluster.reportErrors(move(cluster.player, detail > 0 ? "step" : "stepBack"));
  };

  return html`
    <program-editor .mistakes=${mistakesOf(page)} .warnings=${workbench.warnings} .remark=${remarkOf(page)}
      .deleted=${draft ? deletedLines(draft) : []} .event=${event} .label=${label} .isTrouble=${isTrouble}
      .isClusterSpeaking=${isClusterSpeaking}
      .canStep=${cluster.program !== null} @edit=${onEdit} @attack=${() => page.attack()} @step=${onStep}
      @console=${() => (page.drawer = "console")}>
      ${draft ? renderFileBar(page, draft) : nothing}
      ${page.drawer === "reference" ? renderReference(page) : nothing}
      ${page.drawer === "console" ? page.console : nothing}
    </program-editor>`;
}

/**
 * Returns the mistakes to show in the editor. A replay may have passed an exception that the user never saw.
 * @param {WritePage} page
 */
function mistakesOf({ workbench, cluster }) {
  const { mistakes, exceptions, isCurrent, failure } = workbench;
  if (mistakes.length > 0) return mistakes;

  const { position = 0, checks } = cluster.player.frame ?? {};
  const isPast = checks?.broken.some((violation) => violation.position < position);
  return isCurrent && !failure && isPast && !cluster.event ? exceptions : NO_MISTAKES;
}

/**
 * Returns what the strip below the code says if there is no event to describe.
 * @param {WritePage} page
 */
function remarkOf(page) {
  const { mistakes, running, draft, isCurrent } = page.workbench;

  if (mistakes.length > 0 && isCurrent) return "The attack can't check the program until this is fixed.";
  if (mistakes.length > 0) return running ? "The last version that loaded is still running." : "";
  if (mistakesOf(page).length > 0) return "The program threw this earlier in the run.";
  if (!draft?.isTrusted) return "This program hasn't run yet.";
  return "Edit the code and the cluster follows. Step through the run to see which lines ran and what they changed.";
}

/**
 * Renders what the cluster says until a program is running.
 * @param {WritePage} page
 */
export function renderClusterStatus({ workbench: { draft, mistakes }, cluster }) {
  if (cluster.program) return nothing;

  const loading =
    mistakes.length > 0 ? "The cluster will start as soon as the program loads." : "Starting the servers…";
  const status = draft?.isTrusted === false ? "Press Run to start this program's cluster." : loading;
  return html`<playground-loading slot="status" role="status">${status}</playground-loading>`;
}
