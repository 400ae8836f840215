// Connects the scenario editor to the page. It holds the text that was opened or dropped, and plays what the
// user writes.

import { track } from "../../ui/pending.js";
import { saveEdits } from "./authored-story.js";
import { figureIn } from "./pasted-snippet.js";

/** @import { Source } from "../../engine/engine.js" */
/** @import { Page } from "../modes/types" */

export class TextOfRun {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    /** The text that was opened. Empty if the run came from a link. */
    this.openedText = "";
    /**
     * A scenario that was dropped on the page.
     * @type {{ text: string } | null}
     */
    this.dropped = null;
  }

  /**
   * Called when another run has opened.
   * @param {Source} source
   */
  onRunOpened(source) {
    this.openedText = "text" in source ? source.text : "";
  }

  /**
   * Plays the user's text from the start, or from the given line.
   * @param {{ text: string, line: number | null }} written
   */
  async play({ text, line }) {
    const { page } = this;
    page.notify("");
    const isOpen = await page.openText(text, line === null);
    if (isOpen && line !== null) await page.player.playFrom(() => page.player.seekLine(line));
  }

  /** Lets the user drop files and paste embed code anywhere on the page. */
  listen() {
    addEventListener("dragover", allow, { capture: true });
    addEventListener("drop", this.onDrop, { capture: true });
    addEventListener("paste", this.onPaste, { capture: true });
  }

  /** @param {ClipboardEvent} event */
  onPaste = (event) => {
    const figure = figureIn(event.clipboardData?.getData("text/plain") ?? "");
    const isInDialog = event.composedPath().some((target) => target instanceof HTMLDialogElement);
    if (!figure || isInDialog) return;

    event.preventDefault();
    event.stopPropagation();
    this.page.reportErrors(track(this.openFigure(figure)));
  };

  /**
   * Opens a pasted figure in a history entry of its own, so that Back returns to the previous run and its edits.
   * @param {NonNullable<ReturnType<typeof figureIn>>} figure
   */
  async openFigure({ run, attributes }) {
    const { page } = this;
    const { info } = page.player;
    if ("link" in run) page.address.step(await page.lesson.linkHere(), run.link);
    await ("link" in run ? page.openLink(run.link) : page.openText(run.text, false));
    if (page.player.info !== info) saveEdits(page, { pasted: attributes });
  }

  /** @param {DragEvent} event */
  onDrop = (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    const { page } = this;
    page.reportErrors(
      track(import("./dropped-files.js")).then(({ openDropped }) => openDropped(page, files)),
    );
  };
}

/**
 * Allows the drop. Otherwise the browser would navigate to the file.
 * @param {DragEvent} event
 */
function allow(event) {
  if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
}
