// <playground-embed> offers the HTML that shows a figure on another page. If nobody else can reach this site,
// it offers the player's files first, so that the author can host the figure themselves.

import { isProgramLink } from "../../side-products/links.js";
import { copyField, fieldStyles } from "../../ui/dialog.js";
import { BaseElement, css, define, html, nothing } from "../../ui/element.js";
import { errorMessage } from "../../ui/failure.js";
import { track } from "../../ui/pending.js";
import { base, controls } from "../../ui/styles.js";
import { download } from "./download.js";
import { articleAddress, isLocal } from "./site-address.js";
import { elementSnippet, frameSnippet, ownSiteSnippet, PLAYER_FOLDER } from "./snippets.js";

/** @import { Embedding } from "./snippets.js" */

const styles = css`
  h3 {
    font-size: var(--s2);
  }
  .line {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    margin: 10px 0 6px;
  }
  .line button {
    flex: none;
    font-weight: 600;
  }
  .links {
    margin-top: 6px;
  }
  .poster {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 32px;
  }
  .poster input {
    flex: none;
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--ink);
  }
  a {
    color: var(--ink);
  }
  textarea {
    height: 92px;
    margin-bottom: 6px;
  }
`;

export class EmbedBox extends BaseElement {
  static properties = {
    embedding: { attribute: false },
    poster: { attribute: false },
    status: { state: true },
  };

  static styles = [base, controls, fieldStyles, styles];

  constructor() {
    super();
    /** @type {Embedding | null} */
    this.embedding = null;
    /** @type {import("./snippets.js").Poster | null} the picture that the code can include */
    this.poster = null;
    /** @type {unknown} */
    this.status = "";
  }

  render() {
    const { embedding } = this;
    if (!embedding) return nothing;
    return html`
      ${isLocal(embedding.root) ? this.renderOwnSite(embedding) : this.renderSnippets(embedding)}
      <p class="dim">
        To edit the figure later, paste its code anywhere in the playground.
        <a href=${articleAddress()} target="_blank">The example article</a> shows figures in use.
      </p>
      <p class="said" role="status">${this.status}</p>`;
  }

  /** @param {Embedding} embedding */
  renderOwnSite(embedding) {
    return html`
      <h3>Host this figure on your own site</h3>
      <p class="dim">Your readers can't reach this copy of the playground, at ${new URL(embedding.root).hostname}.</p>
      <p class="line">
        1. Unzip the player at the top of your site, once.
        <button @click=${() => this.downloadPlayer(embedding)}>Download the player</button>
      </p>
      ${this.renderSnippet("snippet", "2. Paste this into your page.", ownSiteSnippet(embedding), true)}
      ${this.renderPosterChoice(embedding)}
      <p class="dim">
        If your site is in a subfolder such as <code>/blog</code>, change the script's path to
        <code>/blog/${PLAYER_FOLDER}/embed.js</code>.
      </p>
      <p class="dim links">
        The player also plays links. Add a link's <code>#</code> part to your site's
        <code>/${PLAYER_FOLDER}/embed.html</code>.
      </p>
      <details>
        <summary>Snippets that only work on this computer</summary>
        ${this.renderSnippets(embedding)}
      </details>`;
  }

  /** @param {Embedding} embedding */
  renderSnippets(embedding) {
    return html`
      ${this.renderSnippet("frame", "As an iframe (works anywhere you can use HTML)", frameSnippet(embedding))}
      ${this.renderSnippet("element", "As a custom element (scriptable)", elementSnippet(embedding))}
      ${isLocal(embedding.root) ? nothing : this.renderPosterChoice(embedding)}
      <p class="dim">On another site, the element only loads if this site's host allows cross-origin requests (CORS).</p>`;
  }

  /** @param {Embedding} embedding */
  renderPosterChoice({ poster }) {
    if (!this.poster) return nothing;
    return html`
      <label class="poster">
        <input type="checkbox" .checked=${Boolean(poster)} @change=${() => this.emit("poster")}>
        Include a picture, which readers see until the figure has loaded
      </label>`;
  }

  /**
   * @param {string} id
   * @param {string} label
   * @param {string} snippet
   */
  renderSnippet(id, label, snippet, isMain = false) {
    return html`
      <p class="line">
        <label for=${id}>${label}</label>
        <button class=${isMain ? "first" : ""} aria-label="Copy the ${id}"
          @click=${() => this.copy(id)}>Copy</button>
      </p>
      <textarea id=${id} readonly spellcheck="false" .value=${snippet}></textarea>`;
  }

  /** @param {string} id */
  async copy(id) {
    this.status = await copyField(
      /** @type {HTMLTextAreaElement} */ (this.renderRoot.querySelector(`#${id}`)),
    );
  }

  /** @param {Embedding} embedding */
  async downloadPlayer({ root, link }) {
    this.status = "Packing the player…";
    try {
      const { fetchPlayerZip } = await track(import("./player-zip.js"));
      download(await track(fetchPlayerZip(root, isProgramLink(link))), "consensus player", "zip");
      this.status = "";
    } catch (error) {
      this.status = errorMessage(error);
    }
  }
}

define("playground-embed", EmbedBox);
