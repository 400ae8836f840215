// Reflects each of a figure's attributes as a property. React, Vue and other frameworks set a property
// instead of an attribute whenever the element has one with that name.

/** The parts that a figure has unless its `show` attribute names others. */
export const USUAL_PARTS = ["stage", "caption", "transport", "rows", "actions", "story", "link"];
/** The valid values in the `show` attribute. `stage` leaves the choice of servers and logs to the figure. */
export const PARTS = [...USUAL_PARTS, "servers", "logs", "messages"];

/** The attributes that embed.html accepts in its URL, as in `embed.html?theme=dark#LINK`. */
export const PARAMETERS = ["src", "theme", "show", "labels", "autoplay", "sandbox"];

/**
 * Returns an attribute's value in the form in which keywords are compared.
 * @param {string | null} value
 */
export const keyword = (value) => value?.trim().toLowerCase() ?? "";

/**
 * Returns the length in `600` or `600px`, or 0 if the value isn't one.
 * @param {string | null} value
 */
export function pixels(value) {
  const length = Number(keyword(value).replace(/px$/, ""));
  return length > 0 && Number.isFinite(length) ? length : 0;
}

/**
 * @typedef {{ read: (element: Element, name: string) => unknown, write: (value: unknown) => string |
 *   null }} Kind
 */

/**
 * Converts a property value to an attribute value. Null means that the attribute is removed.
 * @param {unknown} value
 */
const toAttribute = (value) => (value === null || value === undefined ? null : String(value));

/** @type {Kind} */
const TEXT = { read: (element, name) => element.getAttribute(name) ?? "", write: toAttribute };
/** @type {Kind} */
const NUMBER = { read: (element, name) => pixels(element.getAttribute(name)), write: toAttribute };
/**
 * A boolean attribute: as in HTML, only its presence matters.
 * @type {Kind}
 */
const FLAG = {
  read: (element, name) => element.hasAttribute(name),
  write: (value) => (value === false || toAttribute(value) === null ? null : ""),
};

/** @type {Record<string, Kind>} */
const KINDS = {
  link: TEXT,
  text: TEXT,
  src: TEXT,
  theme: TEXT,
  show: TEXT,
  labels: TEXT,
  autoplay: FLAG,
  sandbox: FLAG,
  width: NUMBER,
  height: NUMBER,
};

/** The attributes of a figure. */
export const ATTRIBUTES = Object.keys(KINDS);

/**
 * Adds the properties to a prototype.
 * @param {Element} prototype
 */
export function addProperties(prototype) {
  for (const [name, { read, write }] of Object.entries(KINDS)) {
    Object.defineProperty(prototype, name, {
      configurable: true,
      enumerable: true,
      /** @this {Element} */
      get() {
        return read(this, name);
      },
      /**
       * @this {Element}
       * @param {unknown} value
       */
      set(value) {
        const text = write(value);
        if (text === null) this.removeAttribute(name);
        else this.setAttribute(name, text);
      },
    });
  }
}

/**
 * Re-applies properties that were set before the element was defined, which would otherwise shadow the
 * accessors.
 * @param {Element} element
 */
export function upgradeProperties(element) {
  for (const name of ATTRIBUTES) {
    if (!Object.hasOwn(element, name)) continue;
    const value = Reflect.get(element, name);
    Reflect.deleteProperty(element, name);
    // Sites with client-side navigation assign `src` to itself before the property exists, which sets it to
    // `undefined` by accident.
    if (value !== undefined) Reflect.set(element, name, value);
  }
}
