// <playground-sequence> is the message diagram as a figure's picture. It's only loaded if `show` names it.

import { BaseElement, css, define, html } from "../../ui/element.js";
import { track } from "../../ui/pending.js";
import { sequenceShapes } from "../../views/pictures/sequence.js";
import { stepsOf } from "../../views/player/story/story.js";
import { draw } from "../../views/stage/svg.js";
import { sequenceOf } from "../../views/timeline/sequence.js";

/** @import { Sequence } from "../../views/timeline/sequence.js" */
/** @import { Figure } from "./figure.js" */

/**
 * Fetches the sequence of a figure's whole story, if it has one that can be followed.
 * @param {Figure} figure
 */
export async function storySequence({ engine, survey, player: { info } }) {
  // A restored ending is another run, so no one sequence leads through all of such a story.
  const steps = info && !info.comparison ? stepsOf(info) : [];
  if (info?.struck || survey?.steps.length !== steps.length) return null;
  return sequenceOf(
    engine,
    survey.steps.map(({ frame }, n) => ({ position: frame.position, caption: steps[n].text })),
  );
}

export class SequenceDiagram extends BaseElement {
  static properties = {
    player: { attribute: false },
    renderKey: { attribute: false },
    story: { attribute: false },
  };

  static styles = css`
    :host {
      position: relative;
      min-height: 0;
    }
    svg {
      position: absolute;
      width: 100%;
      height: 100%;
    }
  `;

  measured = /** @type {Element} */ (this);
  size = { width: 0, height: 0 };
  /**
   * The sequence up to a recent moment that the story doesn't cover, and which run and event that was.
   * @type {{ sequence: Sequence, run: unknown, moment: string } | null}
   */
  recent = null;
  isFetching = false;
  /**
   * What was drawn last.
   * @type {unknown[]}
   */
  drawn = [];

  constructor() {
    super();
    /** @type {Figure["player"] | null} */
    this.player = null;
    this.renderKey = 0;
    /** @type {Sequence | null} */
    this.story = null;
  }

  measure() {
    this.size = { width: this.clientWidth, height: this.clientHeight };
    this.requestUpdate();
  }

  render() {
    return html`<svg translate="no" role="img" aria-label="A diagram of the messages between the servers"></svg>`;
  }

  updated() {
    const { player, story, size } = this;
    const { frame, info } = player ?? {};
    if (!player || !frame || !info || size.width === 0) return;

    const isInStory = story && frame.onStory && frame.position <= story.window.to;
    if (!isInStory) this.fetchRecent(player, frame);
    const sequence = isInStory ? story : this.recent?.sequence;

    const inputs = [sequence, frame.position, size];
    if (!sequence || inputs.every((input, n) => input === this.drawn[n])) return;
    this.drawn = inputs;
    const svg = /** @type {Element} */ (this.renderRoot.querySelector("svg"));
    draw(svg, sequenceShapes({ frame, info }, sequence, size.width, size.height));
  }

  /**
   * @param {Figure["player"]} player
   * @param {import("../../engine/types").Frame} frame
   */
  async fetchRecent({ engine }, { position, line }) {
    const { source: run } = engine;
    const moment = `${position} ${line}`;
    if (this.isFetching || (this.recent?.run === run && this.recent?.moment === moment)) return;

    this.isFetching = true;
    // The player uses the same engine and reports its failures.
    const sequence = await track(sequenceOf(engine, [{ position, caption: "" }])).catch(() => null);
    this.isFetching = false;
    if (!sequence) return;

    this.recent = { sequence, run, moment };
    this.requestUpdate();
  }
}

define("playground-sequence", SequenceDiagram);
