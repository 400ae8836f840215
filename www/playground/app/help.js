// The Help dialog: the legend of the picture on screen, and a list of keyboard shortcuts.

import { areCharacterKeysOn, setCharacterKeys } from "../../ui/character-keys.js";
import { Dialog } from "../../ui/dialog.js";
import { css, define, html, nothing } from "../../ui/element.js";
import { legendOf, SIGN } from "../../views/stage/legend.js";
import { STORY } from "../../views/stage/presets.js";
import { stageStyles } from "../../views/stage/stage-styles.js";
import { draw } from "../../views/stage/svg.js";
import { articleAddress } from "../share/site-address.js";

/** @import { Info } from "../../engine/types" */

/** The legend's terms on a page that isn't showing a run. */
const SHARED_TERMS = {
  term: "term",
  committed: "committed",
  leads: "leads",
  slots: false,
  findsLeader: true,
};

/** Without a stage, the legend explains the log grid, which a lesson may be showing in its place. */
const WITH_GRID = { ...STORY, logs: false };

/** The keyboard shortcuts and their descriptions. The bindings are in `views/player/keys.js` and `sandbox/keys.js`. */
const KEYS = [
  ["→  ←", "Press the highlighted button, or go back a step (also Enter, Page Down and Page Up)"],
  ["1  2  3", "Choose an answer"],
  ["Space", "Pause or resume"],
  ["Shift + →  ←", "Jump to the next or previous turning point"],
  [".  ,", "Step forward or back"],
  ["S  X  H", "In the sandbox: submit a command, partition the network, or heal it"],
  ["−  +", "In the sandbox: play more slowly or faster"],
  ["Home  End", "Jump to the start, or to the latest moment you've seen"],
  ["1 … 9, 0", "While paused, see the run from the point of view of n1 … n9. Press 0 to see everything"],
  ["Tab, Enter", "Move to a server, message or control, and open its menu"],
  ["P", "Present on a projector. Then B blanks the screen, Q shows the QR code and F goes full screen"],
  ["Esc", "Close the topmost box, or stop presenting"],
];

export class HelpDialog extends Dialog {
  static properties = {
    protocol: { attribute: false },
    scene: { attribute: false },
  };

  static styles = [
    ...Dialog.styles,
    stageStyles,
    css`
      .groups {
        --sign-width: ${SIGN.width}px;
        --sign-height: ${SIGN.height}px;
      }
    `,
    css`
      dialog {
        width: min(720px, calc(100vw - 24px));
      }
      .groups {
        display: grid;
        grid-template-columns: repeat(auto-fit, minmax(min(270px, 100%), 1fr));
        gap: 4px 28px;
      }
      h3 {
        margin: 12px 0 2px;
        font-size: inherit;
      }
      li {
        display: grid;
        grid-template-columns: var(--sign-width) minmax(0, 1fr);
        align-items: center;
        gap: 12px;
        min-height: 48px;
        padding: 2px 0;
      }
      .dim {
        margin-top: 14px;
      }
      a {
        color: var(--ink);
      }
      dl {
        display: grid;
        grid-template-columns: max-content 1fr;
        gap: 4px 18px;
      }
      label {
        display: flex;
        align-items: center;
        gap: 8px;
        width: fit-content;
        min-height: 32px;
        margin-bottom: 4px;
      }
      dt {
        font-weight: 600;
      }
      .drawn {
        position: relative;
        height: 48px;
        overflow: hidden;
        border-radius: 8px;
        background: var(--ground);
      }
      section:first-child .drawn {
        height: var(--sign-height);
      }
    `,
  ];

  heading = "Help";

  constructor() {
    super();
    /** @type {Info["protocol"] | null} */
    this.protocol = null;
    /** @type {import("../../views/stage/scene.js").Scene | null} the picture on screen */
    this.scene = null;
  }

  get legend() {
    const { layout, frame } = this.scene ?? {};
    return legendOf(layout?.preset ?? WITH_GRID, this.protocol ?? SHARED_TERMS, frame?.nodes ?? []);
  }

  updated() {
    const signs = this.legend.flatMap((group) => group.signs);
    for (const [n, svg] of [...this.renderRoot.querySelectorAll(".drawn svg")].entries())
      draw(svg, signs[n].shapes);
  }

  content() {
    const article = articleAddress();
    const sharing = html`
      <p class="dim">
        Share turns any run into a live figure for your own page, like those in
        <a href=${article} target="_blank">the example article</a>.
      </p>`;
    /** @param {Event} event */
    const onSwitch = ({ target }) => setCharacterKeys(/** @type {HTMLInputElement} */ (target).checked);

    return html`
      <div class="groups">${this.legend.map(renderGroup)}</div>
      <p class="dim">
        Click a server, client or message to see its actions. Drag a line across the stage to partition the
        network. Drag along the timeline to move through time.
      </p>
      ${article ? sharing : nothing}
      <h3>Keyboard shortcuts</h3>
      <label>
        <input type="checkbox" .checked=${areCharacterKeysOn()} @change=${onSwitch}>
        Use letters, digits and punctuation as shortcuts
      </label>
      <dl>${KEYS.map(([keys, description]) => html`<dt>${keys}</dt><dd>${description}</dd>`)}</dl>`;
  }
}

/** @param {ReturnType<typeof legendOf>[number]} group */
function renderGroup({ title, signs }) {
  const items = signs.map(
    ({ text }) => html`
      <li>
        <span class="drawn" inert>
          <svg viewBox="0 0 ${SIGN.width} ${SIGN.height}" preserveAspectRatio="xMidYMid slice"
            aria-hidden="true"></svg>
        </span>
        <span>${text}</span>
      </li>`,
  );
  return html`<section><h3>${title}</h3><ul>${items}</ul></section>`;
}

define("playground-help", HelpDialog);
