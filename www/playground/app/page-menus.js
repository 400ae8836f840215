// The items that the page adds to context menus, below the actions that come from the engine.

import { leadersOf } from "../../engine/leaders.js";
import { menuItem } from "../../ui/menu-item.js";
import { currentOp } from "../../views/stage/client-text.js";
import { breakItems } from "./tools/break-menu.js";

/** @import { Page } from "../modes/types" */
/** @import { OwnItem } from "../../views/run/action-menus.js" */

/**
 * @param {string} target
 * @param {Page} page
 * @returns {OwnItem[]}
 */
export function ownItems(target, page) {
  if (!target) return breakItems(page);

  /**
   * @param {string} label
   * @param {string} about
   */
  const question = (label, about) => menuItem(label, () => page.askWhy(about));
  const { frame, info } = page.player;
  if (!frame || !info) return [];

  const node = frame.nodes.find(({ name }) => name === target);
  if (node) {
    const verb = info.protocol.leads.replace(/s$/, "");
    return [
      ...page.sandbox.itemsFor(target),
      ...(node.up ? [question("Why this role?", `${target}.role`)] : []),
      ...(leadersOf(frame).length ? [] : [question(`Why doesn't any server ${verb}?`, "leader")]),
      menuItem(`Inspect ${target}`, () => page.sandbox.reveal("server", { server: target })),
    ];
  }

  if (/^\w+-\w+$/.test(target))
    return [menuItem("Latency and loss…", () => page.sandbox.reveal("network", { selectedLink: target }))];

  const client = frame.clients.find(({ name }) => name === target);
  if (client) {
    const last = currentOp(client);
    const what = last?.outcome === "ok" ? "Where did the answer come from?" : "Why is there no answer?";
    const why = last ? [question(what, `${target}.op[${last.seq}].outcome`)] : [];
    return [
      ...why,
      menuItem("Requests and commands…", () =>
        page.sandbox.reveal("clients", { focusRequest: { client: target } }),
      ),
    ];
  }
  return [];
}
