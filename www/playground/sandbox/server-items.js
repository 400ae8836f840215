// The items that the sandbox puts at the top of a server's menu.

import { menuItem } from "../../ui/menu-item.js";

/** @import { OwnItem } from "../../views/run/action-menus.js" */
/** @import { Sandbox } from "./sandbox.js" */

/**
 * @param {Sandbox} sandbox
 * @param {string} server
 * @returns {OwnItem[]}
 */
export function serverItems({ owner }, server) {
  const toolbar = owner.renderRoot.querySelector("playground-toolbar");
  const { nodes = [], clients = [] } = owner.player.frame ?? {};
  if (!toolbar || clients.length === 0 || !nodes.some(({ name }) => name === server)) return [];
  return [
    menuItem(`Submit ${toolbar.shortCommand}`, () => toolbar.submit(server)),
    menuItem("Read x", () => toolbar.submit(server, "get x")),
  ].map((item) => ({ ...item, isFirst: true }));
}
