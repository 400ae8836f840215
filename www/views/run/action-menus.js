// The action menus. This module asks the engine which actions a target has, and performs the one that the
// user chooses. Playback is paused while a menu is open.

import "../../ui/menu.js";
import { html, nothing } from "../../ui/element.js";
import { submenu } from "../../ui/menu-item.js";
import { openAnswers } from "../player/story/picture-answers.js";
import { messageText } from "../stage/message-text.js";

/** @import { ActionView, Inside } from "../../engine/types" */
/** @import { MenuItem, MenuView } from "../../ui/menu.js" */
/** @import { Call } from "../../engine/worker-host.js" */

/**
 * A menu item that the page handles itself. It goes below the engine's actions unless `isFirst` is set.
 * @typedef {MenuItem & { open: () => unknown, isFirst?: boolean }} OwnItem
 */

/**
 * A menu item that opens a submenu.
 * @typedef {MenuItem & { more: Item[] }} MoreItem
 */

/** @typedef {ActionView | OwnItem | MoreItem | MenuItem} Item */

/**
 * A request for a target's menu.
 * @typedef {object} MenuRequest
 * @property {string} target a server, client, message or link; empty for the whole cluster
 * @property {MenuView["anchor"]} [subject] the target's box in a picture. Without it, the menu opens at `element`
 * @property {boolean} [menu] true to open the menu even if the target answers the story's question
 * @property {Element | null} element gets the focus back when the menu closes
 */

/**
 * Returns the element's own menu items for a target. With no target, they make up the whole menu.
 * @typedef {(target: string) => OwnItem[]} OwnItems
 */

const MORE = "More";

export class ActionMenus {
  /**
   * @param {import("./run-element.js").RunElement} owner
   * @param {OwnItems | null} ownItems
   */
  constructor(owner, ownItems) {
    this.owner = owner;
    this.ownItems = ownItems;
    /** @type {MenuView | null} */
    this.view = null;
  }

  /** @param {MenuRequest} request */
  async openFor({ target, subject, element }) {
    if (this.view) return;

    const { items, state } = await this.contentOf(target);
    await this.show(this.title(target), items, { subject, element }, state);
  }

  /**
   * @param {string} title
   * @param {Item[] | Promise<Item[]>} pending
   * @param {Pick<MenuRequest, "subject" | "element">} origin
   * @param {MenuView["state"]} [state]
   */
  async show(title, pending, { subject, element }, state) {
    const { owner } = this;
    if (this.view) return;

    const anchor = subject ?? element?.getBoundingClientRect() ?? new DOMRect();
    const items = await pending;
    if (items.length === 0 || this.view) return;

    this.view = { title, state, anchor, isAboutAnchor: Boolean(subject), items, back: element };
    owner.player.hold("menu");
    owner.requestUpdate();
  }

  /** @param {string} target */
  title(target) {
    if (!target) return "Break it";

    const { frame } = this.owner.player;
    const message = frame?.messages.find(({ id }) => `m${id}` === target);
    if (message) return messageText(message);

    if (target.includes("-")) return `Link between ${target.replace("-", " and ")}`;
    const node = frame?.nodes.find(({ name }) => name === target);
    return node ? `${node.name} · ${node.up ? node.role : "down"}` : `client ${target}`;
  }

  /**
   * Returns the engine's actions for a target together with the owner's own items, and a server's main variables.
   * @param {string} target
   * @returns {Promise<{ items: Item[], state: MenuView["state"] }>}
   */
  async contentOf(target) {
    const own = this.ownItems?.(target) ?? [];
    if (!target && own.length > 0) return { items: own, state: [] };

    /** @type {Call[]} */
    const calls = [["actions", [target]]];
    if (this.showsState(target)) calls.push(["inside", [target]]);
    const [actions, inside] = /** @type {[ActionView[], Inside?]} */ (await this.owner.run.all(calls));

    const items = arranged(withRecipientMenus(actions), own);
    return { items, state: inside?.facts.filter(({ isMain }) => isMain) };
  }

  /**
   * True for a server, unless its variables might answer an open question of the story or the quiz.
   * @param {string} target
   */
  showsState(target) {
    const { frame, hideAnswer } = this.owner.run;
    if (!frame || hideAnswer || openAnswers(frame).length > 0) return false;
    return frame.nodes.some(({ name }) => name === target);
  }

  close() {
    const back = this.view?.back;
    this.view = null;
    this.owner.player.release("menu");
    this.owner.requestUpdate();

    if (back instanceof HTMLElement || back instanceof SVGElement) back.focus();
  }

  /** @param {Item} item */
  choose(item) {
    if ("more" in item && item.more && this.view) {
      this.view = {
        ...this.view,
        title: item.label === MORE ? this.view.title : item.label,
        state: [],
        items: item.more,
      };
      return this.owner.requestUpdate();
    }

    this.close();
    if ("open" in item) item.open();
    // A `partition` call lets the owner put clients on its sides.
    else if ("line" in item)
      this.owner.act(item.isolates ? ["partition", [[[item.isolates]]]] : ["act", [item.line]]);
  }

  render() {
    if (!this.view) return nothing;

    /** @param {CustomEvent<Item>} event */
    const onChoose = ({ detail }) => this.choose(detail);
    return html`
      <playground-menu .view=${this.view} .naming=${this.owner.player.info}
        @dismiss=${() => this.close()} @choose=${onChoose}></playground-menu>`;
  }
}

/**
 * Puts the common actions first, and the rare ones in a submenu after the owner's items.
 * @param {(Item & Pick<ActionView, "rank">)[]} actions
 * @param {OwnItem[]} own
 * @returns {Item[]}
 */
function arranged(actions, own) {
  const common = actions.filter(({ rank }) => rank !== null).sort((a, b) => Number(a.rank) - Number(b.rank));
  const rare = actions.filter(({ rank }) => rank === null);
  const rest = rare.length > 1 ? [submenu(MORE, rare)] : rare;

  return [
    ...own.filter(({ isFirst }) => isFirst),
    ...common,
    ...own.filter(({ isFirst }) => !isFirst),
    ...rest,
  ];
}

/**
 * Folds a puzzle's requests to particular servers into a submenu, which takes the place of the first.
 * @param {ActionView[]} actions
 */
function withRecipientMenus(actions) {
  const headings = new Set(actions.flatMap(({ recipient }) => recipient ?? []));
  const menus = [...headings].map((heading) =>
    submenu(
      heading,
      actions.filter(({ recipient }) => recipient === heading),
    ),
  );
  const first = actions.find(({ recipient }) => recipient);

  const kept = actions.filter((action) => action === first || !action.recipient);
  return kept.map((action) =>
    action === first ? { ...submenu("Send to a particular server", menus), rank: first.rank } : action,
  );
}
