// Connects the scenario editor to the page. It holds the text that was opened or dropped, and plays what the
// user writes.

import { track } from "../../ui/pending.js";
import { openLink } from "./open-link.js";
import { figureIn } from "./pasted-snippet.js";

/** @import { Page } from "../modes/types" */

export class ScenarioText {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    /**
     * A scenario that was dropped on the page.
     * @type {{ text: string } | null}
     */
    this.dropped = null;
  }

  /** The text that was opened. Empty if the run came from a link. */
  get openedText() {
    const { source } = this.page.run;
    return "text" in source ? source.text : "";
  }

  /**
   * Plays the user's text from the start, or from the given line.
   * @param {Promise<{ text: string, line: number | null } | null>} checked null if the text has an error
   */
  play(checked) {
    const { navigate, player, run } = this.page;
    const notes = { earlierDraft: run.notes.edits?.draft ?? run.notes.earlierDraft };
    return navigate(async (to) => {
      const written = await checked;
      if (!written) return;

      const { text, line } = written;
      await to.open({ text }, { plays: line === null, notes });
      if (line !== null) await player.playFrom((cursor) => cursor.seekLine(line));
    });
  }

  /** Lets the user drop files and paste embed code anywhere on the page. */
  listen() {
    addEventListener("dragover", allowFileDrop, { capture: true });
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
    const { run, attributes } = figure;
    this.page.navigate((to) => {
      to.notes.edits = { pasted: attributes };
      return "link" in run ? openLink(this.page, run.link, to) : to.open(run);
    });
  };

  /** @param {DragEvent} event */
  onDrop = (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    const { page } = this;
    page.navigate(async (to) => (await track(import("./dropped-files.js"))).openDropped(page, files, to));
  };
}

/**
 * Allows the drop. Otherwise the browser would navigate to the file.
 * @param {DragEvent} event
 */
function allowFileDrop(event) {
  if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
}
