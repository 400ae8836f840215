// Lets the host page's text point at a figure without a script. An element with `data-figure` (the figure's
// id) and `data-highlight` highlights its target while it is under the pointer or has the focus, which a tap
// also gives it.

import { checkHighlight } from "./highlight.js";

/** @import { ConsensusPlayground } from "./element.js" */
/** @import { Figure } from "./figure.js" */

const MENTION = "[data-figure][data-highlight]";

/**
 * Describes the mentions that can't highlight anything in a figure's open run. The page's first figure also reports
 * those that don't name any figure.
 * @param {Figure} figure
 * @returns {Promise<string[]>}
 */
export async function proseMistakes(figure) {
  const { host } = figure;
  const root = /** @type {Document | ShadowRoot} */ (host.getRootNode());
  const figures = [...root.querySelectorAll(host.localName)];
  const ids = figures.map(({ id }) => id).filter(Boolean);
  const valid = ids.length > 0 ? `Valid ids: ${ids.join(", ")}.` : "Give the figure an `id`.";

  const mistakes = new Set();
  for (const mention of root.querySelectorAll(MENTION)) {
    const [id, targets] = ["figure", "highlight"].map((name) => mention.getAttribute(`data-${name}`) ?? "");
    if (!ids.includes(id)) {
      if (figures[0] === host) mistakes.add(`data-figure="${id}": no figure has this id. ${valid}`);
    } else if (id === host.id)
      await checkHighlight(targets, figure).catch(({ message }) =>
        mistakes.add(`data-highlight="${targets}": ${message}`),
      );
  }
  return [...mistakes];
}

/**
 * Starts following the text that points at a figure.
 * @param {ConsensusPlayground} element
 * @returns {() => void} a function that stops
 */
export function followProse(element) {
  const root = /** @type {Document | ShadowRoot} */ (element.getRootNode());
  const isOurs = (/** @type {Element} */ mention) =>
    element.id !== "" && mention.getAttribute("data-figure") === element.id;
  /** @type {{ pointed: Element | null, focused: Element | null }} */
  const mentions = { pointed: null, focused: null };

  /** @param {Event} event */
  const follow = ({ type, target }) => {
    const mention = target instanceof Element ? target.closest(MENTION) : null;
    if (!mention || !isOurs(mention)) return;

    mentions[type.startsWith("pointer") ? "pointed" : "focused"] = type.endsWith("out") ? null : mention;
    const shown = mentions.pointed ?? mentions.focused;
    // A typo is for the author to fix, so readers aren't told about it.
    element
      .highlight(shown?.getAttribute("data-highlight") ?? null)
      .catch((error) => console.warn(`data-highlight: ${error.message}`, shown));
  };

  // A plain span can't get the focus, so neither a keyboard nor a finger could use it.
  for (const mention of root.querySelectorAll(`${MENTION}:not(a[href], button, [tabindex])`))
    if (isOurs(mention)) mention.setAttribute("tabindex", "0");

  const listening = new AbortController();
  for (const type of ["pointerover", "pointerout", "focusin", "focusout"])
    root.addEventListener(type, follow, { signal: listening.signal });
  return () => listening.abort();
}
