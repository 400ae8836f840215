// The sandbox's screen: the headline, logs and tabs on the left, and the cluster with its timeline on the right.
// It is rendered into the shadow root of the page or figure, which draws on the stage and opens the menus.

import "../panel/panel.js";
import "../stage/stage.js";
import { SANDBOX } from "../stage/presets.js";
import "../logs/grid.js";
import "../timeline/overview.js";
import "./feed.js";
import "./headline.js";
import "./playback.js";
import "./step-card.js";
import "./toolbar.js";
import { PROTOCOLS } from "../scenarios/protocols.js";
import { addStyles, html, nothing } from "../ui/element.js";
import { counted } from "../ui/format.js";
import { menuItem } from "../ui/menu-item.js";
import {
  experimentStyles,
  renderExperimentButtons,
  renderExperimentProgress,
  renderExperimentsLink,
} from "./experiment-controls.js";
import { freshCluster, MAX_SERVERS } from "./fresh-cluster.js";
import { icon, iconStyles } from "./icons.js";
import { sandboxStyles } from "./styles.js";

export { onKey } from "./keys.js";
export { serverItems } from "./server-items.js";

/** @import { Frame, Info } from "../engine/types" */
/** @import { Call } from "../engine/worker-host.js" */
/** @import { Sandbox } from "./sandbox.js" */

/** With more servers than this, the logs need smaller rows on a low screen. */
const ROOMY_SERVERS = 6;

/**
 * Renders the screen. The playback controls come first, so that the keyboard reaches Step early.
 * @param {Sandbox} sandbox
 */
export function renderSandbox(sandbox) {
  const { owner, host } = sandbox;
  const { player, stamp } = owner;
  const { frame, info } = player;
  if (!frame || !info) return nothing;
  if (!owner.renderRoot.adoptedStyleSheets.includes(/** @type {CSSStyleSheet} */ (sandboxStyles.styleSheet)))
    addStyles(owner.renderRoot, iconStyles, sandboxStyles, experimentStyles);
  const story = host.renderStory();
  const diagram = host.renderDiagram?.();
  // The editor arranges its own cards, and a message diagram that the user has asked for must stay.
  const isStepping =
    sandbox.card !== null && sandbox.tab === "events" && sandbox.isBuiltIn && !story && !diagram;
  return html`
    <div class="sandbox" ?data-stepping=${isStepping} ?data-expanded=${sandbox.isExpanded} ?data-crowded=${frame.nodes.length > ROOMY_SERVERS} ?data-explaining=${Boolean(owner.why?.why)} data-tab=${sandbox.tab} data-card-in=${sandbox.card ? sandbox.tab : nothing} @pointerdown=${() => (sandbox.usesPointer = true)}>
      <playground-playback .owner=${owner} .stepper=${sandbox.stepper} .stamp=${stamp}>${renderLinks(sandbox, info)}</playground-playback>
      ${renderCluster(sandbox, info)}
      <playground-toolbar .owner=${owner} .frame=${frame}></playground-toolbar>
      <div class="cluster">
        <playground-stage .preset=${SANDBOX}></playground-stage>
        ${renderChecks(sandbox, frame)}
        <div class="marks">${info.synthetic ? html`<p class="mark">${info.synthetic}</p>` : nothing}${owner.renderNotice()}</div>
      </div>
      <div class="side">
        ${story ?? html`<playground-headline .player=${player} .stamp=${stamp} .caption=${sandbox.caption} ?data-captioned=${sandbox.caption !== ""}></playground-headline>`}
        ${renderExperimentProgress(sandbox, info)}
        <playground-log-grid .player=${player} .stamp=${stamp}></playground-log-grid>
        ${renderTabs(sandbox, info)}
      </div>
      <div class="time">${diagram ?? html`<playground-overview .player=${player} .stamp=${stamp}></playground-overview>`}</div>
      ${owner.menus?.render() ?? nothing}
    </div>`;
}

/**
 * Starts a cluster with no story.
 * @param {Sandbox} sandbox
 * @param {string} protocol
 * @param {number} servers
 */
function startFresh({ owner, host }, protocol, servers) {
  const text = host.fresh?.(servers) ?? freshCluster(protocol, servers);
  owner.notify("");
  owner.reportErrors(host.start(text).then(() => owner.player.clock.send("play")));
}

/**
 * Returns the number of servers, not counting the twin that a lying server runs.
 * @param {Sandbox} sandbox
 */
function clusterSize({ owner }) {
  return owner.player.frame?.nodes.filter(({ twinOf }) => !twinOf).length ?? 0;
}

/**
 * Renders the choice of protocol and cluster size. Changing either starts a new run.
 * @param {Sandbox} sandbox
 * @param {Info} info
 */
function renderCluster(sandbox, { protocol }) {
  const servers = clusterSize(sandbox);
  const choose = (/** @type {string} */ key, /** @type {number} */ count) => () => {
    // A scenario may have more servers than the sandbox offers. That size can be kept or reduced.
    if (count >= 1 && count <= Math.max(MAX_SERVERS, servers)) startFresh(sandbox, key, count);
  };
  const protocols = html`
    <div class="segments" role="group" aria-label="Protocol">
      ${PROTOCOLS.map(({ key, name }) => html`<button aria-pressed=${key === protocol.key} @click=${choose(key, servers)}>${name}</button>`)}
    </div>`;
  return html`
    <div class="setup">
      ${sandbox.isBuiltIn ? protocols : nothing}
      <span class="label" aria-hidden="true">Servers</span>
      <div class="segments size" role="group" aria-label="Number of servers">
        <button aria-label="Fewer servers" aria-disabled=${servers <= 1} @click=${choose(protocol.key, servers - 1)}>−</button>
        <output>${servers}</output>
        <button aria-label="More servers" aria-disabled=${servers >= MAX_SERVERS} @click=${choose(protocol.key, servers + 1)}>+</button>
      </div>
    </div>`;
}

/**
 * Renders the state of the invariants and rules, each linked to its tab.
 * @param {Sandbox} sandbox
 * @param {Frame} frame
 */
function renderChecks(sandbox, { checks, off, extra }) {
  const reveal = (/** @type {string} */ tab) => () => sandbox.owner.reportErrors(sandbox.reveal(tab));
  const changed = (/** @type {Frame["off"]} */ rules, /** @type {string} */ how) =>
    rules.length > 0
      ? html`<button class="plain red" title=${rules.map(({ words }) => words).join(" ")} @click=${reveal("rules")}>${counted(rules.length, "rule")} ${how}</button>`
      : nothing;
  const [violation] = checks.broken;
  // Some of a program's invariants have names that can't start a sentence, such as “No exceptions”.
  const violated = sandbox.isBuiltIn ? `${violation?.name} is violated` : `Violated: ${violation?.name}`;
  const holding = checks.holds < checks.of ? `${checks.holds} of ${checks.of}` : checks.of;
  return html`
    <p class="checks">
      ${changed(off, "off")} ${changed(extra, "added")}
      <button class="plain ${violation ? "red" : ""}" ?hidden=${checks.of === 0} @click=${reveal("checks")}>
        ${icon(violation ? "cross" : "tick")}${violation ? violated : holding === 1 ? "1 invariant holds" : `${holding} invariants hold`}
      </button>
    </p>`;
}

/**
 * @param {Sandbox} sandbox
 * @param {Info} info
 */
function renderTabs(sandbox, info) {
  const { owner, isExpanded, isBuiltIn } = sandbox;
  const { player, stamp } = owner;
  const handle = (/** @type {(detail: any) => unknown} */ handler) => (/** @type {Event} */ event) =>
    owner.reportErrors(Promise.resolve(handler(/** @type {CustomEvent} */ (event).detail)));
  const act = (/** @type {Call[]} */ calls) => owner.act(...sandbox.placeClients(calls));
  const setManual = async (/** @type {{ calls: Call[], on: boolean }} */ { calls, on }) => {
    if (await act(calls)) await player.setScale(on ? "steps" : "time");
  };
  const openTab = (/** @type {string} */ tab) => {
    if (tab === "events" && sandbox.tab === tab) sandbox.stepper.closeCard(); // the user wants the feed back
    sandbox.select({ tab, asked: null });
  };
  const tools = html`<button slot="actions" aria-haspopup="menu" @click=${(/** @type {Event} */ event) => offerTools(sandbox, event)}>Tools${icon("down")}</button>`;
  return html`
    <section class="tabs" tabindex="-1" aria-label="About this run">
      <playground-panel .view=${sandbox.view} .tab=${sandbox.tab} .hasCard=${sandbox.card !== null}
        @tab=${handle(openTab)}
        @step=${handle((call) => sandbox.stepper.perform(call))}
        @do=${handle((calls) => act(Array.isArray(calls[0]) ? calls : [calls]))}
        @manual=${handle(setManual)}
        @firing=${handle((detail) => player.go(["toFiring", detail]))}
        @rule=${handle((detail) => act([["switchRule", detail]]))}
        @command=${handle(({ client, target, command }) => act([["submit", [client, target, command]]]))}
        @ends=${handle((ends) => sandbox.select({ ends }))}
        @server=${handle((server) => sandbox.select({ server, asked: null }))}
        @jump=${handle((position) => player.go(["seek", [position]]))}>
        ${isBuiltIn ? tools : nothing}
        <button slot="actions" class="expand" aria-expanded=${isExpanded} aria-label="Enlarge the tabs" title=${isExpanded ? "Show the logs again" : "Enlarge the tabs"} @click=${() => sandbox.expand(!isExpanded)}>${icon(isExpanded ? "cross" : "enlarge")}</button>
        <playground-step-card slot="card" .card=${sandbox.card} @close-card=${() => sandbox.stepper.closeCard()}></playground-step-card>
        <playground-feed slot="events" .player=${player} .stamp=${stamp}></playground-feed>
        ${renderExperimentButtons(sandbox, info)}
      </playground-panel>
      ${owner.renderWhy()}
    </section>`;
}

/**
 * @param {Sandbox} sandbox
 * @param {Event} event
 */
function offerTools(sandbox, event) {
  const invariants = menuItem("Invariants", () => sandbox.owner.reportErrors(sandbox.reveal("checks")));
  const tools = sandbox.host.tools?.() ?? Promise.resolve([]);
  const items = tools.then((more) => [invariants, ...more]);
  sandbox.owner.openMenu("Tools", items, event);
}

/**
 * Renders the links below the playback buttons.
 * @param {Sandbox} sandbox
 * @param {Info} info
 */
function renderLinks(sandbox, info) {
  const { owner, host } = sandbox;
  const { player } = owner;
  const first = player.window?.actions[0];
  const exit = host.exit?.();
  const replay = async () => {
    const end = player.visited.time;
    await player.go(["seek", [Math.max(0, (first?.position ?? 0) - 1)]]);
    player.playTo(({ at }) => at >= end);
  };
  return html`
    <button class="plain all-events" @click=${() => sandbox.expand(!sandbox.isExpanded)}>${sandbox.isExpanded ? "Show the logs" : "All events"}</button>
    ${renderExperimentsLink(sandbox, info)}
    ${first && !sandbox.hasExperiment ? html`<button class="plain" title="Replay from the first action" @click=${() => owner.reportErrors(replay())}>Replay</button>` : nothing}
    ${
      exit
        ? html`<button class="plain" @click=${exit}>Leave the sandbox</button>`
        : html`<button class="plain" title="Start again with a fresh cluster" @click=${() => startFresh(sandbox, info.protocol.key, clusterSize(sandbox))}>Reset</button>`
    }`;
}

/**
 * Brings the tabs into view, and moves the keyboard focus there.
 * @param {Sandbox} sandbox
 */
export async function focusTabs(sandbox) {
  const { owner } = sandbox;
  const root = owner.renderRoot;
  const tabs = /** @type {HTMLElement | null} */ (root.querySelector(".sandbox .tabs"));
  if (tabs?.offsetHeight === 0) sandbox.expand(true); // a phone only has room for them on top of the logs
  await owner.updateComplete;
  if (!tabs?.matches(":focus-within")) tabs?.focus({ preventScroll: true });
}
