// The “Break it” menu: the faults that the user can inject, and one item that fixes them all.

import { leadersOf } from "../../../engine/leaders.js";
import { isManual, manualModeCalls } from "../../../engine/manual-mode.js";
import { decidesOneValue } from "../../../engine/terms.js";
import { menuItem } from "../../../ui/menu-item.js";

/** @import { Frame } from "../../../engine/types" */
/** @import { Call } from "../../../engine/worker-host.js" */
/** @import { OwnItem } from "../../../views/run/action-menus.js" */
/** @import { Page } from "../../modes/types" */

/**
 * @param {Page} page
 * @returns {OwnItem[]}
 */
export function breakItems(page) {
  const { player, modes, sandbox, act } = page;
  const { frame, info } = player;
  if (!frame || !info) return [];

  const faults = info.byHand ? [] : modes.menuItems("faults");
  /**
   * @param {string} label
   * @param {...Call} calls
   */
  const action = (label, ...calls) => menuItem(label, () => act(...calls));

  const names = frame.nodes.map(({ name }) => name);
  const half = Math.floor(names.length / 2);
  const repairs = repairCalls(frame);
  const isBroken = repairs.length > 0 || faults.some(({ isOpen }) => isOpen);
  const fixEverything = () => {
    for (const { isOpen, open } of faults) if (isOpen) open();
    if (repairs.length) act(...repairs);
  };

  return [
    ...(isBroken ? [menuItem("Fix everything", fixEverything)] : []),
    ...leaderItems(),
    ...(half
      ? [action("Partition the network", ["partition", [[names.slice(0, half), names.slice(half)]]])]
      : []),
    menuItem("Cut individual links…", () => sandbox.reveal("network")),
    ...faults.map(({ name, open }) => menuItem(name, () => open())),
    menuItem("Switch off a rule…", () => sandbox.reveal("rules")),
    menuItem(isManual(frame) ? "Leave manual mode" : "Switch to manual mode", () => toggleManualMode(page)),
  ];

  /** Returns the items that target the leader, if the protocol has one. */
  function leaderItems() {
    if (!info || decidesOneValue(info)) return [];

    const leader = leadersOf(/** @type {Frame} */ (frame))[0]?.name;
    if (!leader)
      return [menuItem("Crash the leader", () => {}, `No server ${info.protocol.leads} right now`)];
    return [
      action(`Crash the leader, ${leader}`, ["crash", [leader]]),
      ...(half ? [action(`Cut ${leader} off from the others`, ["partition", [[[leader]]]])] : []),
    ];
  }
}

/**
 * Returns the calls that heal the network, repair the disks, and restart or resume every server.
 * @param {Frame} frame
 * @returns {Call[]}
 */
function repairCalls({ nodes, cuts }) {
  const stopped = nodes.filter(({ up, paused }) => !up || paused);
  return [
    ...(cuts.length ? [/** @satisfies {Call} */ (["heal", []])] : []),
    ...nodes
      .filter(({ disk }) => disk?.faulty)
      .map(({ name }) => /** @satisfies {Call} */ (["act", [`disk ${name} sync`]])),
    ...stopped.map(({ name, up }) => /** @satisfies {Call} */ ([up ? "resume" : "restart", [name]])),
  ];
}

/**
 * Switches manual mode on or off.
 * @param {Page} page
 */
async function toggleManualMode({ player, sandbox, act, reportErrors }) {
  const { frame } = player;
  if (!frame) return;

  const on = !isManual(frame);
  await act(...manualModeCalls(frame, on));
  await reportErrors(player.run.setScale(on ? "steps" : "time"));
  if (on) await reportErrors(sandbox.reveal("hand"));
}
