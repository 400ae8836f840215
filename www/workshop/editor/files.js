// Moves programs between the editor and the user's files.

import { wordsOf } from "../../ui/letters.js";
import { decodeText } from "../../views/panel/editor/decode-text.js";

/** @import { Draft } from "./drafts.js" */

/** Anything larger is not a program that someone wrote by hand, and would freeze the editor. */
const MAX_BYTES = 256 * 1024;

/**
 * Returns a file's text. Throws if it isn't a program.
 * @param {File} file
 */
export async function readProgram(file) {
  if (!/\.(m?js|txt)$/i.test(file.name)) throw new Error("a program must be a .js file");
  if (file.size > MAX_BYTES) throw new Error(`it's larger than ${MAX_BYTES / 1024} kB`);
  return decodeText(new Uint8Array(await file.arrayBuffer())).replace(/\r\n?/g, "\n");
}

/**
 * Lets the user pick a file.
 * @param {(file: File) => void} onpick
 */
export function pickFile(onpick) {
  const input = Object.assign(document.createElement("input"), { type: "file", accept: ".js,.mjs,.txt" });
  input.addEventListener("change", () => input.files?.[0] && onpick(input.files[0]));
  input.click();
}

/** @param {Draft} draft */
export function download({ name, source }) {
  const words = wordsOf(name.replace(/\.m?js$/i, "").toLowerCase()) ?? ["program"];

  const href = URL.createObjectURL(new Blob([source], { type: "text/javascript" }));
  Object.assign(document.createElement("a"), { href, download: `${words.join("-")}.js` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/**
 * Calls `ondrop` with any file that is dropped on the page.
 * @param {(file: File) => void} ondrop
 */
export function watchDrops(ondrop) {
  const hasFiles = (/** @type {DragEvent} */ event) => event.dataTransfer?.types.includes("Files");
  addEventListener("dragover", (event) => hasFiles(event) && event.preventDefault());

  const onDrop = (/** @type {DragEvent} */ event) => {
    const file = event.dataTransfer?.files[0];
    if (!file) return;
    event.preventDefault();
    event.stopPropagation(); // CodeMirror would paste the file into the open draft
    ondrop(file);
  };
  addEventListener("drop", onDrop, { capture: true });
}
