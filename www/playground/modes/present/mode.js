// Presentation mode: the normal page, scaled up for a lecture hall. The top bar appears only while the mouse
// is moving. The presenter can show a QR code that opens the same run on phones, or blank the screen.

import { css, html } from "../../../ui/element.js";
import { menuItem } from "../../../ui/menu-item.js";
import { keyOf, moveOf, pointOfViewKey } from "../../../views/player/keys.js";
import { ALONE } from "../../../views/player/story/content.js";
import { phoneLink } from "../../app/phone-link.js";
import { renderCode } from "../../share/qr-code.js";

/** @import { Content } from "../../../views/player/story/story-bar.js" */
/** @import { PhoneLink } from "../../app/phone-link.js" */
/** @import { Page } from "../types" */

/** How long the mouse must be idle before the top bar hides, in milliseconds. */
const IDLE_MS = 2_500;

const styles = css`
  .qr {
    width: 100%;
    height: 100%;
    padding: 24px;
  }
  .blank {
    position: fixed;
    inset: 0;
    z-index: 9;
    background: #000;
    cursor: none;
  }
`;

export class Presentation {
  memory = {};
  title = "Presenting";
  styles = styles;
  stays = true;
  isOpen = false;
  /** True while the mouse is idle. */
  isStill = false;
  /**
   * What is covering the run, if anything.
   * @type {"" | "blank" | "code"}
   */
  shown = "";
  /** @type {PhoneLink | null} */
  link = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  timer = undefined;
  handlers = { code: () => this.toggleCover("") };

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  open() {
    if (this.isOpen) return this.leave(); // the same key toggles the mode off
    this.page.sandbox.close();
    addEventListener("pointermove", this.onPointer);
    document.addEventListener("fullscreenchange", this.onFullScreen);
    this.setOpen(true);
    this.onPointer();
  }

  leave() {
    this.toggleCover("");
    clearTimeout(this.timer);
    removeEventListener("pointermove", this.onPointer);
    document.removeEventListener("fullscreenchange", this.onFullScreen);
    if (document.fullscreenElement) document.exitFullscreen();
    this.setOpen(false);
  }

  /** @param {boolean} isOpen */
  setOpen(isOpen) {
    const { page } = this;
    this.isOpen = isOpen;
    page.address.setOption("present", isOpen);
    page.redraw();
  }

  onPointer = () => {
    clearTimeout(this.timer);
    this.setPointerStill(false);
    this.timer = setTimeout(() => this.setPointerStill(true), IDLE_MS);
  };

  /** @param {boolean} isStill */
  setPointerStill(isStill) {
    if (isStill !== this.isStill) this.page.redraw();
    this.isStill = isStill;
  }

  /** Escape can leave full screen without sending the page a key event. */
  onFullScreen = () => {
    if (!document.fullscreenElement) this.leave();
  };

  /** @returns {import("../types").Wants} */
  get wants() {
    const { shown, link, menu } = this;
    const projector = this.isStill ? "still" : "active";
    const code = shown === "code" && link?.code;
    if (code) return { projector, menu, screen: "page", picture: () => renderCode(code) };
    if (shown === "blank") return { projector, menu, screen: "page", picture: () => this.renderBlank() };
    return { projector, menu };
  }

  get menu() {
    const { story, modes, redraw } = this.page;
    const autoplay = () => {
      if (story.autoplay) story.stopAutoplay();
      else story.startAutoplay();
      redraw(); // a waiting story starts its countdown on the next frame
    };

    const autoplayItem = menuItem(story.autoplay ? "Stop autoplay" : "Autoplay", autoplay);
    return [
      menuItem("Full screen (F)", () => this.enterFullScreen()),
      menuItem("Blank screen (B)", () => this.toggleCover("blank")),
      ...(modes.replacingMode ? [] : [menuItem("QR code (Q)", () => this.showCode())]),
      ...(modes.replacingMode || story.steps.length === 0 ? [] : [autoplayItem]),
      menuItem("Stop presenting", () => this.leave()),
    ];
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    if (event.defaultPrevented || event.ctrlKey || event.altKey || event.metaKey) return false;
    const act = this.handlerFor(event);
    if (act) event.preventDefault();
    act?.();
    return act !== null;
  }

  /**
   * @param {KeyboardEvent} event
   * @returns {(() => unknown) | null}
   */
  handlerFor(event) {
    const key = keyOf(event).toLowerCase();
    if (this.shown && (key === "escape" || moveOf(event))) return () => this.toggleCover("");
    // A digit would answer a question or change the point of view where nobody can see it.
    if (this.shown && pointOfViewKey(event) !== null) return () => {};
    if (key === "b") return () => this.toggleCover("blank");
    if (key === "q" && !this.page.modes.replacingMode) return () => this.showCode();
    if (key === "f") return () => this.enterFullScreen();
    return key === "escape" && !this.page.root.querySelector(".notice") ? () => this.leave() : null;
  }

  /**
   * Pauses the run and covers it. Requesting the current cover again returns to the run.
   * @param {"" | "blank" | "code"} what
   */
  toggleCover(what) {
    const { page, shown } = this;
    if (shown) page.player.release("cover");
    this.shown = what === shown ? "" : what;
    if (this.shown) page.player.hold("cover");
    page.redraw();
  }

  showCode() {
    const { page } = this;
    const show = (/** @type {PhoneLink} */ link) => {
      this.link = link;
      this.toggleCover("code");
    };
    return page.reportErrors(phoneLink(page).then(show)); // fails while the quiz is hiding its answer
  }

  enterFullScreen() {
    document.documentElement
      .requestFullscreen()
      .catch(() =>
        this.page.notify("This browser doesn't let pages go full screen. Try pressing F11.", true),
      );
  }

  /**
   * @param {Content} run
   * @returns {Content}
   */
  barContent(run) {
    const { link } = this;
    if (this.shown !== "code" || !link) return run;
    const offer = { kind: "code", words: "Back to the run", lit: true };
    return {
      ...ALONE,
      headline: link.message,
      detail: link.code ? new URL(link.address).host : link.address,
      offer,
    };
  }

  renderBlank() {
    return html`
      <div class="blank" role="status" @click=${() => this.toggleCover("")}>
        <span class="sr">The screen is blank. Press B to see the run.</span>
      </div>`;
  }
}
