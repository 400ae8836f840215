// The choices that shape an embedded figure and its pictures: its parts, colours and size.

import { html } from "../../ui/element.js";
import { chosen } from "../../ui/lists.js";

/**
 * @typedef {object} FigureOptions
 * @property {boolean} servers
 * @property {boolean} logs
 * @property {boolean} autoplay
 * @property {"auto" | "light" | "dark"} theme
 * @property {number} size an index of `SIZES`
 */

/** @type {FigureOptions} */
export const DEFAULT_OPTIONS = { servers: true, logs: true, autoplay: false, theme: "auto", size: 0 };

const SIZES = [
  { width: 640, height: 420, sandbox: false },
  { width: 360, height: 480, sandbox: false },
  { width: 1100, height: 800, sandbox: true },
  { width: 400, height: 800, sandbox: true },
];
/** @type {[theme: FigureOptions["theme"], label: string][]} */
const THEMES = [
  ["auto", "Match the page"],
  ["light", "Light"],
  ["dark", "Dark"],
];

/**
 * Returns the element's attributes for some options.
 * @param {FigureOptions} options
 * @returns {Omit<import("./snippets.js").Embedding, "root" | "link" | "title">}
 */
export function attributesOf({ servers, logs, autoplay, theme, size }) {
  const picture = servers ? "servers" : "logs";
  return { ...SIZES[size], autoplay, theme, ...(!(servers && logs) && { picture }) };
}

/**
 * Returns the look of a story's pictures for some options.
 * @param {FigureOptions} options
 * @returns {import("../../views/pictures/story.js").Look}
 */
export function lookOf({ servers, logs, theme }) {
  return { servers, logs, colours: theme };
}

/**
 * @param {FigureOptions} options
 * @param {(change: Partial<FigureOptions>) => void} change
 */
export function renderOptions(options, change) {
  /** @type {(name: "servers" | "logs" | "autoplay", label: string, also?: Partial<FigureOptions>) => unknown} */
  const checkbox = (name, label, also = {}) => {
    const toggle = () => change({ ...also, [name]: !options[name] });
    return html`<label><input type="checkbox" .checked=${options[name]} @change=${toggle}>${label}</label>`;
  };
  /** @param {Event} event */
  const onTheme = (event) => change({ theme: THEMES[Number(chosen(event))][0] });
  /** @param {Event} event */
  const onSize = (event) => change({ size: Number(chosen(event)) });

  const themes = THEMES.map(
    ([theme, label], n) => html`<option value=${n} .selected=${theme === options.theme}>${label}</option>`,
  );
  const sizes = SIZES.map(({ width, height, sandbox }, n) => {
    const label = `${sandbox ? "Sandbox, " : ""}${width} × ${height}`;
    return html`<option value=${n} .selected=${n === options.size}>${label}</option>`;
  });

  // A figure needs a picture, so hiding one part shows the other.
  return html`
    <div class="options" role="group" aria-label="Figure">
      ${checkbox("servers", "Servers", { logs: true })} ${checkbox("logs", "Logs", { servers: true })}
      ${checkbox("autoplay", "Autoplay")}
      <select aria-label="Colours" @change=${onTheme}>${themes}</select>
      <select aria-label="Size" @change=${onSize}>${sizes}</select>
    </div>`;
}
