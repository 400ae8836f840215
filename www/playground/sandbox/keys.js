// The sandbox's keyboard shortcuts. Those that it shares with stories are in player/keys.js.

import { isHandledByTarget, keyOf, moveOf } from "../../views/player/keys.js";
import { shiftRate } from "./speed.js";

/** @import { Sandbox } from "./sandbox.js" */

/** The controls that keep the focus after a click, although the user has finished with them. */
const CLICKED = "button:not([role^=menuitem]), [role=button], input[type=range]";
/** The keys that show that the user is operating the controls with the keyboard. */
const NAVIGATING = ["Tab", "Enter"];

/**
 * True for Space on a control that only has the focus because it was clicked. Such a user wants to pause, not
 * to press the control again.
 * @param {Sandbox} sandbox
 * @param {KeyboardEvent} event
 */
function isSpaceAfterClick({ usesPointer }, event) {
  const [target] = event.composedPath();
  return usesPointer && event.key === " " && target instanceof Element && target.matches(CLICKED);
}

/**
 * @param {Sandbox} sandbox
 * @param {KeyboardEvent} event
 * @returns {boolean} true if the key was handled
 */
export function onKey(sandbox, event) {
  const { owner } = sandbox;
  const { key, ctrlKey, altKey, metaKey, repeat } = event;
  if (NAVIGATING.includes(key)) sandbox.usesPointer = false;
  if (ctrlKey || altKey || metaKey || event.defaultPrevented) return false;

  const isAfterClick = isSpaceAfterClick(sandbox, event);
  if (!isAfterClick && isHandledByTarget(key, event.composedPath()[0])) return false;

  const { player, renderRoot: root } = owner;
  const toolbar = root.querySelector("playground-toolbar");
  const feed = root.querySelector("playground-feed");
  /** @type {Record<string, () => unknown>} */
  const shortcuts = {
    s: () => repeat || toolbar?.submit(),
    x: () => repeat || toolbar?.partition(),
    h: () => toolbar?.heal(),
    "-": () => shiftRate(player, -1),
    "+": () => shiftRate(player, 1),
    "=": () => shiftRate(player, 1), // on the same key as +, without Shift
    step: () => sandbox.move("step"),
    nextTurn: () => feed?.toKeyEvent(1),
    backTurn: () => feed?.toKeyEvent(-1),
    // While a story is being told, these keys belong to it.
    ...(!owner.bar && {
      go: () => sandbox.move("step"),
      back: () => sandbox.move("stepBack"),
    }),
    ...((!owner.bar || isAfterClick) && { toggle: () => sandbox.move("play") }),
  };

  const name = moveOf(event) ?? keyOf(event).toLowerCase();
  if (!Object.hasOwn(shortcuts, name)) return false;
  event.preventDefault();
  // A held key mustn't queue up moves that go on after it is released.
  if (!repeat || !player.isBusy) owner.reportErrors(Promise.resolve(shortcuts[name]()));
  return true;
}
