// The menu item that starts or stops random faults.

import { menuItem } from "../../../ui/menu-item.js";

/** @param {import("../../modes/types").Page} page */
export function randomFaultItems({ modes, player }) {
  const whyNot = player.info?.byHand ? "Time doesn't pass in this run" : "";
  return modes
    .menuItems("faults")
    .map(({ name, open, isOpen }) => menuItem(name, () => open(), isOpen ? "" : whyNot));
}
