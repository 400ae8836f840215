// The player's keyboard shortcuts.

/**
 * `go` and `back` are the story's two buttons. `toggle` pauses playback if it is running and continues
 * otherwise.
 * @typedef {"go" | "back" | "toggle" | "play" | "nextTurn" | "backTurn" | "step" |
 *   "stepBack" | "first" | "last"} Move
 */

/** @type {Record<string, Move>} */
const MOVES = {
  " ": "toggle",
  ArrowRight: "go",
  PageDown: "go",
  Enter: "go",
  ArrowLeft: "back",
  PageUp: "back",
  "shift ArrowRight": "nextTurn",
  "shift ArrowLeft": "backTurn",
  ".": "step",
  ",": "stepBack",
  Home: "first",
  End: "last",
};

/** Matches what a key types on a layout that doesn't have Latin letters. */
const OTHER_SCRIPT = /^[^\p{sc=Latin}\p{sc=Common}]+$/u;
/** @type {Record<string, string>} */
const PUNCTUATION = { Period: ".", Comma: ",", Minus: "-", Equal: "=" };

/**
 * Returns the key of a shortcut. One that types another script counts as the key in its place on a US keyboard.
 * @param {Pick<KeyboardEvent, "key" | "code">} event
 */
export function keyOf({ key, code }) {
  if (!OTHER_SCRIPT.test(key)) return key;
  return PUNCTUATION[code] ?? /^(?:Key|Digit)(.)$/.exec(code)?.[1].toLowerCase() ?? key;
}

/**
 * @param {Pick<KeyboardEvent, "key" | "code" | "shiftKey" | "ctrlKey" | "altKey" | "metaKey">} event
 * @returns {Move | null}
 */
export function moveOf(event) {
  if (event.ctrlKey || event.altKey || event.metaKey) return null;
  return MOVES[event.shiftKey && event.key.startsWith("Arrow") ? `shift ${event.key}` : keyOf(event)] ?? null;
}

/**
 * Returns the server whose point of view a key selects, or an empty string for the overview.
 * @param {Pick<KeyboardEvent, "key" | "code" | "shiftKey" | "ctrlKey" | "altKey" | "metaKey">} event
 * @returns {string | null} null if the key doesn't select a point of view
 */
export function pointOfViewKey(event) {
  const key = plainKeyOf(event);
  if (!/^\d$/.test(key)) return null;
  return key === "0" ? "" : `n${key}`;
}

/**
 * Returns the index of the answer that a key selects, or −1 if there is none.
 * @param {KeyboardEvent} event
 * @param {number} count the number of answers
 */
export function answerKey(event, count) {
  const key = plainKeyOf(event);
  const index = /^[1-9]$/.test(key) ? Number(key) - 1 : -1;
  return index < count ? index : -1;
}

/**
 * True if a key opens presentation mode.
 * @param {KeyboardEvent} event
 */
export function isPresentKey(event) {
  return plainKeyOf(event).toLowerCase() === "p";
}

/**
 * Returns the key of a shortcut, or an empty string if a modifier other than Shift is held.
 * @param {Pick<KeyboardEvent, "key" | "code" | "ctrlKey" | "altKey" | "metaKey">} event
 */
function plainKeyOf(event) {
  return event.ctrlKey || event.altKey || event.metaKey ? "" : keyOf(event);
}

/**
 * The keys that activate a control, and the controls they activate. The story button leaves Space to the
 * player.
 */
const ACTIVATION_KEYS = [" ", "Enter"];
const CONTROLS = "button, a, [role=button], [role=tab], summary";
const STORY_BUTTON = "button.go";

/**
 * True if the focused element, such as a text field, list or button, handles the key itself.
 * @param {string} key
 * @param {EventTarget | undefined} target
 */
export function isHandledByTarget(key, target) {
  if (!(target instanceof Element)) return false;
  if (target.matches("input, textarea, select, [contenteditable]")) return true;
  if (key === " " && target.matches(STORY_BUTTON)) return false;
  if (key === "Enter" && target.matches(".answers")) return true; // or it would skip the question
  return ACTIVATION_KEYS.includes(key) && target.matches(CONTROLS);
}

/**
 * Stops keys handled inside a shadow root from reaching the host page, which may have the same shortcuts. A
 * key pressed inside stays captured until it is released, even if it moved the focus.
 * @param {ShadowRoot} root
 * @param {(event: KeyboardEvent) => boolean} leavesKeyToHost true for a press that is left to the host page after all
 */
export function hideKeysFromHost(root, leavesKeyToHost) {
  /** @type {Set<string>} */
  const captured = new Set();

  /** @param {KeyboardEvent} event */
  const capture = (event) => {
    const target = event.composedPath()[0];
    const hasModifier = event.ctrlKey || event.altKey || event.metaKey;
    const isForHost = event.key === "Tab" || event.key === "Escape" || leavesKeyToHost(event);
    const isUsed =
      !hasModifier && !isForHost && (moveOf(event) !== null || isHandledByTarget(event.key, target));
    if (isUsed) captured.add(event.code);
    else captured.delete(event.code);
  };

  /** @param {KeyboardEvent} event */
  const stopIfCaptured = (event) => {
    if (event.type === "keypress" ? captured.size > 0 : captured.has(event.code)) event.stopPropagation();
    if (event.type === "keyup") captured.delete(event.code);
  };

  root.addEventListener("keydown", /** @type {EventListener} */ (capture), { capture: true });
  for (const type of ["keydown", "keypress", "keyup"])
    root.addEventListener(type, /** @type {EventListener} */ (stopIfCaptured));
}
