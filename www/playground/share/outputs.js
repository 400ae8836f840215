// The bottom of the Share dialog: a button for each output, and the sheets that some of them open.

import { guard } from "lit/directives/guard.js";
import { until } from "lit/directives/until.js";
import "./embed-box.js";
import "./picture-box.js";
import "./transcript-box.js";
import { copyText } from "../../ui/copy.js";
import { html, nothing } from "../../ui/element.js";
import { errorMessage } from "../../ui/failure.js";
import { track } from "../../ui/pending.js";
import { pictureFile } from "../../views/pictures/markup.js";
import { download } from "./download.js";
import { appearanceOf } from "./figure-options.js";
import { figurePicture, posterOf } from "./figure-picture.js";
import { linkNote, renderLinkField } from "./link-field.js";
import { renderCode } from "./qr-code.js";
import { scenarioText } from "./scenario-text.js";
import { hasSite, isLocal } from "./site-address.js";
import { frameSnippet, ownSiteSnippet } from "./snippets.js";
import { renderUses } from "./uses.js";

/** @import { ShareDialog } from "./dialog.js" */
/** @import { Embedding, Poster } from "./snippets.js" */
/** @import { SharedRun, Sharing } from "./sharing.js" */

/** @typedef {"embed" | "animation" | "picture" | "more"} Sheet */

/** @type {Record<Sheet, string>} */
const SHEET_NAMES = { embed: "Embed code", animation: "Animation", picture: "Picture", more: "More" };
const DOWN = html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d="M3 6l5 5 5-5"></path></svg>`;
const DRAWING = html`<p class="dim">Drawing…</p>`;

export class Outputs {
  /** @type {Sheet | null} */
  sheet = null;
  /** The SVG file on the picture's sheet, or null while it's being drawn. */
  picture = /** @type {string | null} */ (null);
  /** @type {"one" | "all" | "diagram"} what that picture shows */
  subject = "one";
  /**
   * The picture for the embed code, which is null if it can't be drawn, and the figure that it was last drawn for.
   * @type {{ key: string, poster: Poster | null } | null}
   */
  opening = null;
  /**
   * The animation that is being made.
   * @type {{ share: number, stop: AbortController } | null}
   */
  encoding = null;

  /**
   * @param {ShareDialog} dialog
   * @param {Sharing} sharing
   */
  constructor(dialog, sharing) {
    this.dialog = dialog;
    this.sharing = sharing;
  }

  render() {
    const { dialog, sharing, sheet } = this;
    /** @param {Sheet} name */
    const toggle = (name) => () => this.open(sheet === name ? null : name);

    const embed = html`
      <span class="split">
        <button @click=${() => this.copyEmbed()}>Copy embed code</button>
        <button aria-label="Show the embed code" aria-expanded=${sheet === "embed"}
          @click=${toggle("embed")}>${DOWN}</button>
      </span>`;
    const animation = html`<button @click=${() => this.saveAnimation()}>Save animation</button>`;
    const status = sharing.error || dialog.status || sharing.notices;

    return html`
      <div class="bottom">
        <button class="first" autofocus @click=${() => this.copyLink()}>Copy link</button>
        ${hasSite() ? embed : nothing} ${sharing.story ? animation : nothing}
        <button aria-expanded=${sheet === "picture"} @click=${toggle("picture")}>Save picture${DOWN}</button>
        <p class="said" role="status">${status ? html`<span>${status}</span>` : nothing}</p>
        <button class="more" aria-expanded=${sheet === "more"} @click=${toggle("more")}>More${DOWN}</button>
        ${sheet && sharing.run ? this.renderSheet(sheet, sharing.run) : nothing}
      </div>`;
  }

  /**
   * @param {Sheet} sheet
   * @param {SharedRun} run
   */
  renderSheet(sheet, run) {
    const contents = {
      embed: () => this.renderEmbed(),
      animation: () => this.renderProgress(),
      picture: () => this.renderPicture(),
      more: () => this.renderMore(run),
    };
    return html`
      <section class="sheet" data-sheet=${sheet} tabindex="-1" aria-label=${SHEET_NAMES[sheet]}>
        ${contents[sheet]()}
      </section>`;
  }

  /** @returns {Embedding | null} null until the figure's picture has been drawn */
  get embedding() {
    const { embedding, options } = this.sharing;
    if (!embedding || this.opening?.key !== JSON.stringify(embedding)) return null;
    return { ...embedding, poster: options.omitsPoster ? null : this.opening.poster };
  }

  async drawPoster() {
    const { embedding, options } = this.sharing;
    if (!embedding || this.embedding) return;

    // The code works without a picture.
    const poster = await track(posterOf(embedding, appearanceOf(options))).catch(() => null);
    this.opening = { key: JSON.stringify(embedding), poster };
    this.dialog.requestUpdate();
  }

  renderEmbed() {
    const { embedding, sharing } = this;
    if (!embedding) return DRAWING;

    const toggle = () => sharing.setOptions({ omitsPoster: !sharing.options.omitsPoster });
    return html`<playground-embed .embedding=${embedding} .poster=${this.opening?.poster}
      @poster=${toggle}></playground-embed>`;
  }

  renderProgress() {
    return html`
      <div class="progress">
        Making the GIF…
        <progress aria-label="Animation" value=${this.encoding?.share ?? 0}></progress>
        <button @click=${() => this.open(null)}>Cancel</button>
      </div>`;
  }

  renderPicture() {
    const { sharing, subject, picture } = this;
    const one = sharing.scope === "steps" ? "this step" : "this moment";
    /** @type {(choice: Outputs["subject"], label: string) => unknown} */
    const button = (choice, label) => {
      const choose = () => {
        this.subject = choice;
        this.open("picture");
      };
      return html`<button aria-pressed=${choice === subject} @click=${choose}>${label}</button>`;
    };

    const others = [
      sharing.story && button("all", "All steps"),
      sharing.run?.diagram && button("diagram", "Whole diagram"),
    ].filter(Boolean);
    const choice = html`<span class="switch">${button("one", `Just ${one}`)}${others}</span>`;
    const shown = { one, all: "all steps", diagram: "the whole sequence diagram" }[subject];
    const box = html`<playground-picture .svg=${picture} .name=${sharing.title}
      .alt=${`A picture of ${shown}`}></playground-picture>`;

    return html`${others.length > 0 ? choice : nothing}${picture === null ? DRAWING : box}`;
  }

  /** @param {SharedRun} run */
  renderMore({ here, phone, write, forms, text }) {
    const { dialog, sharing } = this;
    const code = phone?.code ? renderCode(phone.code) : nothing;

    return html`
      <div class="uses">${renderUses(dialog.uses, () => dialog.box.close())}</div>
      ${sharing.scope === "steps" ? renderLinkField("story", "Opens this story", here, dialog.copy) : nothing}
      ${phone ? html`<div class="phone">${code}<p>${phone.message}</p></div>` : nothing}
      <playground-transcript .write=${write} .forms=${forms}></playground-transcript>
      <details>
        <summary>Scenario text</summary>
        <textarea aria-label="Scenario text" readonly
          .value=${guard([text], () => until(scenarioText(text), ""))}></textarea>
      </details>`;
  }

  /**
   * Opens a sheet in place of any other, which cancels an animation that is being made.
   * @param {Sheet | null} sheet
   * @returns {Promise<void>}
   */
  async open(sheet) {
    const { dialog } = this;
    const hadFocus = dialog.renderRoot.querySelector(".sheet:focus-within") !== null;
    const isNew = sheet !== this.sheet;
    this.encoding?.stop.abort();
    Object.assign(this, { sheet, picture: null, encoding: null });
    dialog.showStatus("");

    // A sheet would otherwise offer the last version that worked, without the author's latest words.
    if (sheet && !(await this.sharing.latest())) return this.open(null);
    await dialog.updateComplete;
    if (sheet && isNew) dialog.focusOn(".sheet");
    if (!sheet && hadFocus) dialog.focusOn(".bottom .first");
    if (sheet === "picture") await this.drawPicture();
    if (sheet === "embed") await this.drawPoster();
  }

  /** Returns the SVG file of the chosen subject. */
  async pictureFile() {
    const { sharing, subject, dialog } = this;
    const { story, shareable, options, moment, run } = sharing;
    const appearance = appearanceOf(options);

    if (subject === "diagram" && run?.diagram) return pictureFile(await run.diagram(appearance));
    if (subject === "all" && story) return story.strip(appearance);
    // No figure can show two branches, so they are drawn from the page.
    if (shareable.onlyBranch || !dialog.preview) return moment.picture?.() ?? "";
    return track(figurePicture(dialog.preview, appearance)).then(pictureFile, () => "");
  }

  async drawPicture() {
    const { subject, dialog } = this;
    try {
      const picture = await this.pictureFile();
      if (subject === this.subject) this.picture = picture;
      dialog.requestUpdate();
    } catch (error) {
      this.subject = "one"; // the sheet has the only way to choose another, so it has to open next time
      this.fail(error);
    }
  }

  async copyLink() {
    const { dialog, sharing } = this;
    const run = await sharing.latest();
    if (!run) return;
    if (await copyText(run.here)) return dialog.showStatus(`Copied. ${linkNote(run.here)}`);

    // The browser didn't allow it, so the user has to copy the link from its field.
    if (sharing.scope === "steps") await this.open("more");
    await dialog.copy(sharing.scope === "steps" ? "story" : "here");
  }

  /** Copies a snippet that works for other people. If they can't reach this site, it also shows how to host the figure. */
  async copyEmbed() {
    const { dialog, sharing } = this;
    const embedding = (await sharing.latest()) && sharing.embedding;
    if (!embedding) return;

    if (isLocal()) await this.drawPoster();
    const code = isLocal() ? ownSiteSnippet(this.embedding ?? embedding) : frameSnippet(embedding);
    const isCopied = await copyText(code);
    if (isLocal() || !isCopied) await this.open("embed");
    if (isCopied) dialog.showStatus("Copied. Paste it into your page's HTML.");
    else dialog.showStatus("Your browser didn't allow copying. Copy the code from its field.");
  }

  async saveAnimation() {
    const { dialog, sharing } = this;
    if (!sharing.story || this.encoding) return;
    await this.open("animation");
    if (this.sheet !== "animation") return; // it was cancelled meanwhile

    const encoding = { share: 0, stop: new AbortController() };
    this.encoding = encoding;
    /** @param {number} share */
    const onProgress = (share) => {
      encoding.share = share;
      dialog.requestUpdate();
    };

    try {
      const gif = await sharing.story.animation(appearanceOf(sharing.options), {
        signal: encoding.stop.signal,
        onProgress,
      });
      download(gif, sharing.title, "gif");
      await this.open(null);
    } catch (error) {
      if (!encoding.stop.signal.aborted) this.fail(error);
    }
  }

  /** @param {unknown} error */
  fail(error) {
    this.open(null);
    this.dialog.showStatus(errorMessage(error));
  }
}
