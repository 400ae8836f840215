// The base class of the page's elements, and the parts of Lit that they use.

import { css, LitElement, unsafeCSS } from "lit";
import { clearFieldError, showFieldError } from "./field-error.js";
import { noteActivity } from "./pending.js";
import { TranslationGuard } from "./translation-guard.js";

export { css, html, nothing, svg, unsafeCSS } from "lit";

/**
 * Defines a custom element, unless another copy of these modules already has.
 * @param {string} name
 * @param {CustomElementConstructor} element
 */
export function define(name, element) {
  if (!customElements.get(name)) customElements.define(name, element);
}

/** @type {WeakMap<import("lit").CSSResult, import("lit").CSSResult>} */
const shielded = new WeakMap();

/**
 * Hides styles from Dark Reader, which would give a picture's labels the colour of their backgrounds. A figure follows
 * a darkened page by itself. The query is always true, but Dark Reader skips one that starts with `print`.
 * @param {import("lit").CSSResult} styles
 */
function shield(styles) {
  const result = shielded.get(styles) ?? media("print, not print", styles);
  shielded.set(styles, result);
  return result;
}

/** Restores the colours in SVG attributes, which Dark Reader overrides element by element. */
const ownPaint = css`
  svg [data-darkreader-inline-fill] {
    fill: revert-layer !important;
  }
  svg [data-darkreader-inline-stroke] {
    stroke: revert-layer !important;
  }
`;

/**
 * Adds styles that were loaded on demand to a shadow root, unless it already has them.
 * @param {ShadowRoot} root
 * @param {import("lit").CSSResult[]} styles
 */
export function addStyles(root, ...styles) {
  const sheets = styles.map(shield).flatMap(({ styleSheet }) => styleSheet ?? []);
  root.adoptedStyleSheets = [...new Set([...root.adoptedStyleSheets, ...sheets])];
}

/**
 * Limits styles to a media query. Writing the query into their own template would stop the formatter from
 * formatting it.
 * @param {string} query
 * @param {import("lit").CSSResult} styles
 */
export const media = (query, styles) =>
  css`
    @media ${unsafeCSS(query)} {
      ${styles}
    }
  `;

/**
 * Stops a key press from reaching the player's shortcuts.
 * @param {Event} event
 */
export const stopKeyPropagation = (event) => event.stopPropagation();

/**
 * Stops a key press from reaching the player's shortcuts, except for an Escape that hasn't been handled.
 * @param {KeyboardEvent} event
 */
export function stopKeysExceptEscape(event) {
  if (event.key !== "Escape" || event.defaultPrevented) event.stopPropagation();
}

/**
 * Returns the click handler of a form's default button, which Enter in a field presses too. Forms don't use the
 * `submit` event, because browsers never dispatch it in an iframe whose sandbox lacks `allow-forms`.
 * @param {(form: HTMLFormElement) => void} send called if the fields are valid
 */
export const onSend = (send) => (/** @type {Event} */ event) => {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (/** @type {HTMLButtonElement} */ (event.currentTarget).form);
  const fields = [...form.querySelectorAll("input")];
  fields.forEach(clearFieldError); // what was refused before may be possible now

  const invalid = fields.find(({ validity }) => !validity.valid);
  if (invalid) showFieldError(invalid, invalid.validationMessage);
  else send(form);
};

/** A Lit element that can react to its size, and that keeps working when the browser translates the page. */
export class BaseElement extends LitElement {
  /** Created before the element is connected, because subclasses use it in their constructors. */
  renderRoot = /** @type {ShadowRoot} */ (this.createRenderRoot());
  texts = new TranslationGuard(this.renderRoot, () => this.measured && this.measure());
  /**
   * The element whose size affects the rendering. `measure` is called whenever it is resized.
   * @type {Element | null}
   */
  measured = null;
  #resizeObserver = new ResizeObserver(() => this.measure());

  /** @param {import("lit").CSSResultGroup} [styles] */
  static finalizeStyles(styles) {
    const sheets = LitElement.finalizeStyles([styles ?? [], ownPaint]);
    return /** @type {import("lit").CSSResult[]} */ (sheets).map(shield);
  }

  connectedCallback() {
    super.connectedCallback();
    this.texts.connect();
    if (this.measured) this.#resizeObserver.observe(this.measured);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.texts.disconnect();
    this.#resizeObserver.disconnect();
  }

  measure() {}

  /** @param {import("lit").PropertyValues} changed */
  update(changed) {
    noteActivity();
    this.texts.during(() => super.update(changed));
  }

  /** Renders synchronously, for callers that need the new DOM straight away. */
  renderNow() {
    this.requestUpdate();
    this.performUpdate();
  }

  /**
   * Dispatches an event on this element only.
   * @param {string} name
   * @param {unknown} [detail]
   */
  emit(name, detail) {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }

  /**
   * Dispatches an event that also reaches the enclosing elements.
   * @param {string} name
   * @param {unknown} [detail]
   */
  bubble(name, detail) {
    this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
  }
}
