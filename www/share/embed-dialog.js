// The Embed dialog, which generates HTML snippets that show this run on another page.

import { isProgramLink } from "../program/address.js";
import { copyField, Dialog } from "../ui/dialog.js";
import { css, define, html } from "../ui/element.js";
import { escaped } from "../ui/escape.js";
import { writeAt } from "../ui/urls.js";

/** @type {[label: string, width: number, height: number][]} */
const SIZES = [
  ["640 × 420", 640, 420],
  ["360 × 480", 360, 480],
];
/** @type {typeof SIZES} */
const SANDBOX_SIZES = [
  ["1100 × 800", 1100, 800],
  ["400 × 800", 400, 800],
];
/** @type {[label: string, theme: Embedding["theme"]][]} */
const THEMES = [
  ["Automatic", "auto"],
  ["Light", "light"],
  ["Dark", "dark"],
];
/** @type {[label: string, opening: string][]} */
const OPENINGS = [
  ["At the beginning", "whole"],
  ["At this moment", "here"],
];
/** A frame that keeps the playground's origin shares its cache and its engine with the other frames on the page. */
const FOR_RUN = "allow-scripts allow-same-origin";
/** A program's link to the editor opens a new tab. */
const FOR_PROGRAM = `${FOR_RUN} allow-popups allow-popups-to-escape-sandbox`;

export class EmbedDialog extends Dialog {
  static properties = {
    here: { attribute: false },
    whole: { attribute: false },
    size: { attribute: false },
    theme: { attribute: false },
    opening: { attribute: false },
    autoplay: { attribute: false },
    sandbox: { attribute: false },
    copied: { attribute: false },
  };

  static styles = [
    ...Dialog.styles,
    css`
      fieldset {
        border: 0;
        margin: 10px 0 0;
        padding: 0;
        display: flex;
        gap: 6px 12px;
        align-items: center;
        flex-wrap: wrap;
      }
      legend {
        float: left;
        min-width: 68px;
        padding: 0;
        font-weight: 600;
      }
      .copy {
        display: flex;
        gap: 8px;
        align-items: end;
        justify-content: space-between;
        margin: 16px 0 4px;
      }
      label {
        font-weight: 600;
      }
    `,
  ];

  root = "";
  /** True if the server lets other sites load the playground's scripts. */
  loads = true;
  name = "";

  heading = "Embed this run";

  constructor() {
    super();
    /** The link that opens at this moment. */
    this.here = "";
    /** The link that opens at the beginning. */
    this.whole = "";
    this.size = 0;
    /** @type {Embedding["theme"]} */
    this.theme = "auto";
    this.opening = "whole";
    this.autoplay = false;
    this.sandbox = false;
    this.copied = "";
  }

  /** @returns {Embedding} */
  get embedding() {
    const [, width, height] = this.sizes[this.size];
    const link = this.opening === "here" ? this.here : this.whole;
    const { root, theme, autoplay, sandbox, name: title } = this;
    return { root, link, title, width, height, theme, autoplay, sandbox };
  }

  get sizes() {
    return this.sandbox ? SANDBOX_SIZES : SIZES;
  }

  content() {
    return html`
      <p class="dim">Add an interactive figure to your own page. The snippet contains the whole run, so nothing is stored anywhere.</p>
      ${this.renderChoice("Shows", "sandbox", [
        ["A figure", false],
        ["The whole sandbox", true],
      ])}
      ${this.here === this.whole ? "" : this.renderChoice("Opens", "opening", OPENINGS)}
      ${this.renderChoice("Playback", "autoplay", [
        ["Starts paused", false],
        ["Plays automatically", true],
      ])}
      ${this.renderChoice(
        "Size",
        "size",
        this.sizes.map(([label], n) => [label, n]),
      )}
      ${this.renderChoice("Theme", "theme", THEMES)}
      ${this.renderSnippet("frame", "As an iframe (works anywhere you can use HTML)", frameSnippet(this.embedding))}
      ${this.renderSnippet("element", "As a custom element (scriptable)", elementSnippet(this.embedding))}
      ${this.loads ? "" : html`<p class="dim">The element only works on this site, because the server doesn't let other sites load its scripts.</p>`}
      <div class="row end"><span class="said" role="status">${this.copied}</span><button @click=${() => this.box.close()}>Close</button></div>`;
  }

  /**
   * @param {string} legend
   * @param {"sandbox" | "opening" | "autoplay" | "size" | "theme"} name
   * @param {[label: string, value: unknown][]} choices
   */
  renderChoice(legend, name, choices) {
    return html`
      <fieldset>
        <legend>${legend}</legend>
        <span class="switch">
          ${choices.map(([label, value]) => html`<button aria-pressed=${this[name] === value} @click=${() => Object.assign(this, { [name]: value, copied: "" })}>${label}</button>`)}
        </span>
      </fieldset>`;
  }

  /**
   * @param {string} id
   * @param {string} name
   * @param {string} snippet
   */
  renderSnippet(id, name, snippet) {
    return html`
      <div class="copy">
        <label for=${id}>${name}</label>
        <button class=${id === "frame" ? "first" : ""} aria-label="Copy the ${id}" @click=${() => this.copy(id)}>Copy</button>
      </div>
      <textarea id=${id} readonly spellcheck="false" .value=${snippet}></textarea>`;
  }

  /** @param {string} id */
  async copy(id) {
    const field = /** @type {HTMLTextAreaElement} */ (this.renderRoot.querySelector(`#${id}`));
    this.copied = await copyField(field);
  }
}

/**
 * @typedef {object} Embedding
 * @property {string} root the URL of the playground's folder
 * @property {string} link
 * @property {string} title
 * @property {number} width
 * @property {number} height
 * @property {"auto" | "light" | "dark"} theme
 * @property {boolean} autoplay
 * @property {boolean} [sandbox] true to show the sandbox instead of a figure
 */

/**
 * Returns the iframe snippet.
 * @param {Embedding} embedding
 */
export function frameSnippet(embedding) {
  const { root, link, title, width, height, theme, autoplay } = embedding;
  const page = new URL("embed.html", root);
  if (theme !== "auto") page.searchParams.set("theme", theme);
  if (autoplay) page.searchParams.set("autoplay", "");
  if (embedding.sandbox) page.searchParams.set("sandbox", "");
  page.hash = link;
  const sandbox = isProgramLink(link) ? FOR_PROGRAM : FOR_RUN;
  const inside = attributes({ src: page.href, title, width, height, style: "max-width: 100%", sandbox });
  return `<iframe ${inside} loading="lazy" frameborder="0"></iframe>`;
}

/**
 * Returns the custom element snippet. The inner link supplies the scenario and is the fallback without
 * JavaScript.
 * @param {Embedding} embedding
 */
export function elementSnippet({ root, link, title, width, height, theme, autoplay, sandbox }) {
  const chosen = {
    ...(theme !== "auto" && { theme }),
    ...(autoplay && { autoplay: "" }),
    ...(sandbox && { sandbox: "" }),
  };
  const style = `display: block; min-height: ${height}px`; // reserves space until the script loads
  const page = new URL(isProgramLink(link) ? writeAt(link) : `#${link}`, root);
  return `<script type="module" ${attributes({ src: new URL("embed.js", root).href })}></script>
<consensus-playground ${attributes({ width, height, ...chosen, style })}><a ${attributes({ href: page.href })}>${escaped(title)}</a></consensus-playground>`;
}

/** @param {Record<string, string | number>} values */
function attributes(values) {
  return Object.entries(values)
    .map(([name, value]) => `${name}="${escaped(String(value))}"`)
    .join(" ");
}

define("playground-embed", EmbedDialog);
