// The header's menu for the current view. It holds whatever the open modes offer, the rules that differ from
// the protocol's, and the first story's other protocols. A view with none of these has no menu.

import { PROTOCOLS } from "../../content/protocols.js";
import { START_TITLE } from "../../content/scenarios.js";
import { html, nothing, stopKeysExceptEscape } from "../../ui/element.js";
import { ICONS } from "../../ui/sections.js";
import { isInSandbox } from "./breadcrumb.js";
import { openMenu } from "./top-bar.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Page } from "../modes/types" */

/** @param {string} path */
export function icon(path) {
  return html`<svg viewBox="0 0 16 16" aria-hidden="true"><path d=${path}></path></svg>`;
}

/**
 * Returns a wrapper for handlers that closes the open menu before running them.
 * @param {Page} page
 * @returns {(choice: (event: Event) => unknown) => (event: Event) => void}
 */
export function closingMenuFirst(page) {
  return (choice) => (event) => {
    openMenu(page.root)?.hidePopover();
    choice(event);
  };
}

/**
 * Renders the menu and its button.
 * @param {Page} page
 */
export function renderOptions(page) {
  const { modes, player } = page;
  const choose = closingMenuFirst(page);
  const showsRun =
    !modes.replacingMode &&
    !modes.wants.sheet &&
    !isInSandbox(page) &&
    (!modes.wants.picture || player.info?.comparison);
  const { off = [], extra = [] } = (showsRun && player.frame) || {};

  const changes = changesOf({ off, extra });
  const rules = [...off.map(({ words }) => `Off: ${words}`), ...extra.map(({ words }) => `Added: ${words}`)];
  const { menu } = modes.wants;
  const isStart = showsRun && player.info?.title === START_TITLE && !player.info.comparison;

  const showRules = choose(() => page.reportErrors(page.sandbox.reveal("rules")));
  const items = [
    ...menu.map((one) =>
      "render" in one ? one.render() : html`<button @click=${choose(one.open)}>${one.label}</button>`,
    ),
    ...rules.map((rule) => html`<p>${rule}</p>`),
    ...(changes && !player.isFixed ? [html`<button @click=${showRules}>Show all rules</button>`] : []),
    ...(isStart ? otherStories(page) : []),
  ];
  if (items.length === 0) return nothing;

  const subject =
    menu.find((one) => "render" in one)?.label ?? (isStart ? player.info?.protocol.name : "Options");
  return html`
    <button class="cluster ${changes ? "off" : ""}" popovertarget="menu"
      title=${rules.join(" ") || nothing}>${changes || subject}${icon(ICONS.open)}</button>
    <div id="menu" popover role="group" aria-label="Options" @keydown=${stopKeysExceptEscape}>${items}</div>`;
}

/**
 * Summarises how a run's rules differ from its protocol's, as in “1 rule off”. Empty if they don't.
 * @param {Pick<Frame, "off" | "extra">} frame
 */
function changesOf({ off, extra }) {
  /** @type {(rules: unknown[], change: string) => string[]} */
  const count = ({ length }, change) =>
    length > 0 ? [`${length} ${length === 1 ? "rule" : "rules"} ${change}`] : [];
  return [...count(off, "off"), ...count(extra, "added")].join(", ");
}

/**
 * Renders a button for the first story of each of the other protocols.
 * @param {Page} page
 */
function otherStories(page) {
  const choose = closingMenuFirst(page);
  const open = (/** @type {string} */ key) => {
    page.runMode.bar?.focusButton(); // so that key presses go to the player
    page.enter(key);
  };

  return PROTOCOLS.filter(({ key }) => key !== page.player.info?.protocol.key).map(
    ({ key, name }) => html`<button @click=${choose(() => open(key))}>Watch ${name}</button>`,
  );
}
