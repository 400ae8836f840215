// The controls that replace the run: the protocol, the number of servers, Reset and the experiments. The page
// puts them in its header, and a figure above the sandbox.

import { PROTOCOLS } from "../../content/protocols.js";
import { edited } from "../../engine/scenario.js";
import { css, html, nothing } from "../../ui/element.js";
import { counted } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { menuItem, radioItem, section, submenu } from "../../ui/menu-item.js";
import { experimentItems } from "./experiment-controls.js";
import { freshCluster, MAX_SERVERS } from "./fresh-cluster.js";

/** @import { Info } from "../../engine/types" */
/** @import { Item } from "../../views/run/action-menus.js" */
/** @import { Sandbox } from "./sandbox.js" */

/** In a narrower sandbox, the way back to the story is in the first control's menu. In pixels. */
const ROOMY_WIDTH = 1200;

export const setupStyles = css`
  .setup {
    display: flex;
    align-items: center;
    gap: 4px;
    font-size: var(--s1);
  }
  .setup > button.control:enabled,
  .setup > button.control:hover:enabled {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 34px;
    padding: 0 12px;
    border: 0;
    border-radius: 10px;
    background: none;
    text-decoration-line: none;
    white-space: nowrap;
  }
  .setup > button.control:enabled:first-child {
    background: var(--press);
  }
  @media (hover: hover) {
    .setup > button.control:enabled:hover {
      background: var(--press);
    }
  }
  .setup .control .symbol {
    width: 16px;
  }
  /* The page's header is crowded on a phone, and just above the width at which it folds its sections away. */
  @media (width < 520px) or (960px <= width < 1240px) {
    header .setup > button.control:is(:enabled, :hover:enabled) {
      gap: 2px;
      padding: 0 6px;
    }
    header .setup b + .dim {
      position: absolute;
      clip-path: inset(50%);
      pointer-events: none;
    }
    header .setup .control + .control .symbol {
      display: none;
    }
  }
`;

/** @param {Sandbox} sandbox */
export function renderSetup(sandbox) {
  const { owner, isBuiltIn, servers } = sandbox;
  const { info } = owner.player;
  if (!info || servers === 0) return nothing;

  const isRoomy = sandbox.room.width >= ROOMY_WIDTH;
  /** @param {Event} event */
  const offerClusters = (event) => owner.openMenu("New cluster", clusterItems(sandbox, info, isRoomy), event);

  return html`
    <div class="setup">
      <button class="control" aria-haspopup="menu" @click=${offerClusters}>
        ${isBuiltIn ? html`<b>${info.protocol.name}</b>` : nothing}
        <span class="dim">${counted(servers, "server")}</span>${icon("down")}
      </button>
      ${renderSecondControl(sandbox, info, isRoomy)}
    </div>`;
}

/**
 * Renders the way back to the story that the user came from, or else the menu of experiments.
 * @param {Sandbox} sandbox
 * @param {Info} info
 * @param {boolean} isRoomy
 */
function renderSecondControl(sandbox, info, isRoomy) {
  const exit = sandbox.host.exit?.();
  if (exit && isRoomy) return html`<button class="control" @click=${exit}>Leave the sandbox</button>`;
  if (!sandbox.isBuiltIn) return nothing;

  /** @param {Event} event */
  const offer = (event) =>
    sandbox.owner.openMenu("Classic experiments", experimentItems(sandbox, info), event);
  return html`<button class="control" aria-haspopup="menu" @click=${offer}>Experiments${icon("down")}</button>`;
}

/**
 * @param {Sandbox} sandbox
 * @param {Info} info
 * @param {boolean} isRoomy
 * @returns {Item[]}
 */
function clusterItems(sandbox, info, isRoomy) {
  const { isBuiltIn, servers } = sandbox;
  const protocol = info.protocol.key;
  const exit = sandbox.host.exit?.();

  const protocols = PROTOCOLS.map(({ key, name }) =>
    radioItem(name, key === protocol, () => key === protocol || startFresh(sandbox, key, servers)),
  );
  const { compare } = sandbox.host;
  const comparing = compare ? [menuItem("Compare protocols", compare)] : [];

  // A scenario may have more servers than the sandbox offers.
  const counts = new Set([...Array.from({ length: MAX_SERVERS }, (_, n) => n + 1), servers]);
  const row = Array.from(counts, (count) =>
    radioItem(String(count), count === servers, () => count === servers || resize(sandbox, protocol, count)),
  );
  const sizes = [{ label: "Servers", enabled: true, why: "", row }];

  const hasExperiments = isBuiltIn && exit && isRoomy;
  return [
    ...(isBuiltIn ? [...protocols, ...section(comparing), ...section(sizes)] : sizes),
    ...section([
      ...(hasExperiments ? [submenu("Experiments", experimentItems(sandbox, info))] : []),
      menuItem("Reset", () => startFresh(sandbox, protocol, servers)),
      ...(exit && !isRoomy ? [menuItem("Leave the sandbox", exit)] : []),
    ]),
  ];
}

/**
 * Starts a cluster with no story, and with the usual settings.
 * @param {Sandbox} sandbox
 * @param {string} protocol
 * @param {number} servers
 */
function startFresh(sandbox, protocol, servers) {
  sandbox.start(freshScenario(sandbox, protocol, servers), () => sandbox.autoplay());
}

/**
 * @param {Sandbox} sandbox
 * @param {string} protocol
 * @param {number} servers
 */
function freshScenario({ host, owner }, protocol, servers) {
  const { text, edits } = host.fresh?.(servers) ?? freshCluster(protocol, servers);
  return edited(owner.run, text, edits);
}

/**
 * Starts a cluster of another size with the settings of the one on screen, so that an experiment can go on.
 * @param {Sandbox} sandbox
 * @param {string} protocol
 * @param {number} servers
 */
function resize(sandbox, protocol, servers) {
  const fresh = freshScenario(sandbox, protocol, servers);
  const resized = fresh.then(({ text }) => sandbox.owner.run.do("resized", text));
  sandbox.start(resized, () => sandbox.autoplay());
}
