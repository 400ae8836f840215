// Connects the space-time diagram to the page. This module is loaded on demand.

import { html } from "../../../ui/element.js";
import { AXIS, HEAD } from "../../../views/timeline/timeline.js";

/** @import { Player } from "../../../views/player/player.js" */
/** @import { App } from "../app.js" */

/** The limits on the height of a lane, in pixels. */
const MIN_ROW = 15;
const MAX_ROW = { belowStage: 27, alone: 48 };

/**
 * @param {App} app
 * @param {number} [height] the height to fill, if the diagram replaces the stage
 */
export function renderDiagram(app, height) {
  const { player, page } = app;
  return html`
    <playground-rows .fixed=${player.isFixed} .player=${player} .stamp=${app.stamp}
      .offersLogs=${!page.sandbox.isOpen} .isCrowded=${app.stage?.showsAllLogs === false}
      .row=${Math.max(rowHeight(player, height), MIN_ROW)}
      .branches=${app.branches.follow(page.sandbox.data.details.branches)}
      .why=${app.why?.step ?? null}
      @speed=${(/** @type {CustomEvent} */ { detail }) => player.setSpeed(detail.speed, detail.even)}
      @seeas=${(/** @type {CustomEvent} */ event) => app.reportErrors(player.seeAs(event.detail))}
      @scale=${(/** @type {CustomEvent} */ event) => app.reportErrors(player.setScale(event.detail))}
      @branch=${(/** @type {CustomEvent} */ event) => app.act(["switchBranch", [event.detail]])}
      @together=${() => app.reportErrors(app.branches.compare())}></playground-rows>`;
}

/**
 * Returns the height of a lane in pixels. Lanes shrink when there are many of them or the window is short.
 * @param {Player} player
 * @param {number} [height]
 */
function rowHeight({ frame }, height) {
  const count = Math.max(1, (frame?.nodes.length ?? 0) + (frame?.clients.length ?? 0));
  if (height) return Math.min(MAX_ROW.alone, Math.floor((height - HEAD - AXIS) / count));

  const room = innerHeight < 780 ? 110 : 162;
  return Math.min(MAX_ROW.belowStage, Math.floor(room / count));
}
