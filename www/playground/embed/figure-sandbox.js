// The sandbox as a figure shows it, for an element with the `sandbox` attribute. It lacks the page's Scenario
// tab and search tools. This module is only loaded by figures that need it.

import { renderAnnouncement } from "../../ui/announcement.js";
import { addStyles, css, html, nothing } from "../../ui/element.js";
import { announcementOf } from "../../views/player/story/announcement.js";
import { Sandbox } from "../sandbox/sandbox.js";
import { TALL_STACK } from "../sandbox/size.js";
import { figureBar, figureContent } from "./controls.js";

/** @import { Figure } from "./figure.js" */

const frameStyles = css`
  .frame {
    display: grid;
    grid-template: 48px minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
  }
  /* The layout depends on the sandbox's size, so it would jump once that is known. */
  .frame:not([data-measured]) {
    opacity: 0;
  }
  .frame-header {
    display: flex;
    align-items: center;
    justify-content: end;
    gap: 16px;
    padding: 0 12px;
  }
  /* A figure may be higher than the window, so its controls come right after the cluster. */
  /* A panel that scrolled would take the swipes that are meant for the page, so the logs have to fit it. */
  @container (height < ${TALL_STACK}px) {
    .frame .sandbox[data-size="stack"][data-tab="logs"] {
      & .tabs playground-log-grid {
        --max-footer: 30px;
        max-height: calc(100% - 8px);
      }
      & playground-feed {
        display: none;
      }
    }
  }
  .frame .sandbox[data-size="stack"] {
    grid-template:
      "head" var(--head)
      "stage" minmax(0, 47fr)
      "bar" var(--bar)
      "panel" minmax(0, 53fr)
      / minmax(0, 1fr);
  }
`;

export class FigureSandbox extends Sandbox {
  /** @param {Figure} figure */
  constructor(figure) {
    super(figure, {
      start: (text) => figure.opener.openNext(async () => ({ text: await text })),
      fresh: (servers) => figure.program?.freshCluster(servers),
      isWanted: () => figure.host.hasAttribute("sandbox") && !figure.player.isFixed,
      isMuted: () => figure.isMuted,
      renderStory: () => (figure.hasStoryBar ? this.renderStory() : null),
    });
    this.figure = figure;
    addStyles(figure.renderRoot, frameStyles);
  }

  renderStory() {
    const { figure } = this;
    const content = figureContent(figure);
    const announcement = this.unlessStepping(
      figure.announcement.follow(announcementOf(content)),
      Boolean(content?.tone),
    );
    return html`
      ${figureBar(figure, content)}
      ${renderAnnouncement(announcement, figure.player.info, figure.isMuted)}`;
  }

  render() {
    return html`
      <div class="frame" ?data-measured=${this.room.width > 0}>
        <div class="frame-header">${this.figure.program?.renderLink() ?? nothing}${this.renderSetup()}</div>
        ${super.render()}
      </div>`;
  }
}
