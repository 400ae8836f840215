// Connects the scenario editor to the page. It holds the text that was opened or dropped, and plays and saves
// what the user writes.

import { track } from "../../ui/pending.js";
import { isUnsaved, keep, migrateDrafts, savedAsFiles } from "../../views/panel/editor/drafts.js";
import { openLink } from "./open-link.js";
import { figureIn } from "./pasted-snippet.js";

/** @import { Page } from "../modes/types" */

/**
 * Returns the memory for a run that is played from an author's own text. A link has no comments and only one branch, so
 * the text stays with the history entry. Its line breaks are the editor's.
 * @param {string} text
 */
export const ownTextMemory = (text) => ({ ownText: { text: text.replace(/\r\n?/g, "\n"), isHeld: true } });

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

  /** The text that was opened. Empty if the run came from somebody's link. */
  get openedText() {
    const { source, memory } = this.page.run;
    return memory.ownText?.text ?? ("text" in source ? source.text : "");
  }

  /** True if that text is the author's own, and they haven't asked for the run's instead. */
  get holdsText() {
    return this.page.run.memory.ownText?.isHeld === true;
  }

  releaseText() {
    this.page.run.memory.ownText = { text: this.openedText, isHeld: false };
    this.page.address.onChange();
  }

  /** @param {{ text: string, title: string }} file */
  async save({ text, title }) {
    const { download } = await track(import("../share/download.js"));
    download(new Blob([text], { type: "application/octet-stream" }), title, "scenario");
    savedAsFiles.add(text);
  }

  /**
   * Plays the user's text from the start, or from the given line.
   * @param {Promise<{ text: string, line: number | null } | null>} checked null if the text has an error
   */
  play(checked) {
    const { navigate, player, run } = this.page;
    const earlierDraft = run.memory.edits?.draft ?? run.memory.earlierDraft;
    return navigate(async (to) => {
      const written = await checked;
      if (!written) return;

      const { text, line } = written;
      const memory = { earlierDraft, isOnlyCopy: isUnsaved(), ...ownTextMemory(text) };
      await to.open({ text }, { plays: line === null, memory });
      if (line !== null) await player.playFrom((cursor) => cursor.seekLine(line));
    });
  }

  /** Lets the user drop files and paste embed code anywhere on the page, and guards any text from before a reload. */
  listen() {
    migrateDrafts();
    const { ownText, isOnlyCopy } = this.page.address.memory;
    if (isOnlyCopy && ownText) keep(ownText.text);
    addEventListener(
      "beforeunload",
      (event) => (isUnsaved() || this.page.run.memory.edits?.isUnshared) && event.preventDefault(),
    );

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
      to.memory.edits = { pasted: attributes };
      return "link" in run
        ? openLink(this.page, run.link, to)
        : to.open(run, { memory: ownTextMemory(run.text) });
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
