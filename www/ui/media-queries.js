// Media queries for small screens. In portrait, the story bar is below the picture instead of next to it. In
// both portrait and short windows, panels become bottom sheets.

/**
 * A phone or tablet in portrait. The container queries of the story bar and mini timeline use the same sizes.
 */
export const PORTRAIT = "(max-width: 519px), (max-width: 899px) and (orientation: portrait)";
/** Any other window, where the story bar is next to the picture. */
export const SIDE_BY_SIDE = "(min-width: 900px), (min-width: 520px) and (orientation: landscape)";
/** A short window that is wide enough for two columns, such as a phone in landscape. */
export const LOW = "(min-width: 520px) and (max-height: 520px) and (orientation: landscape)";
/**
 * A window that is both narrow and short, such as a laptop's at 400 % zoom. No layout fits it, so the page keeps the
 * portrait layout at a phone's height and scrolls. The pages' style sheets repeat the query.
 */
export const CRAMPED = "(max-width: 519px) and (max-height: 479px)";
/** A window with room for the sheet of rules beside a run. */
const ROOMY = "(min-width: 1240px) and (min-height: 521px)";
const roomy = globalThis.matchMedia?.(ROOMY);
const portrait = globalThis.matchMedia?.(PORTRAIT);
const low = globalThis.matchMedia?.(LOW);
const reducedMotion = globalThis.matchMedia?.("(prefers-reduced-motion: reduce)");

/** True if the user prefers reduced motion. */
export function prefersReducedMotion() {
  return reducedMotion?.matches ?? false;
}

/** True if the device has a pointer that can hover. */
export function hasMouse() {
  return globalThis.matchMedia?.("(any-hover: hover)").matches ?? false;
}

/** True if the page scrolls because its window is narrow and short. */
export function isCramped() {
  return globalThis.matchMedia?.(CRAMPED).matches ?? false;
}

export function windowSize() {
  if (roomy?.matches) return "roomy";
  return low?.matches ? "low" : portrait?.matches ? "portrait" : "wide";
}
