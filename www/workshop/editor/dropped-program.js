// Handles a program that is dropped on the main page, which can't run it.

import { html } from "../../ui/element.js";
import { writePageUrl } from "../../ui/urls.js";

/** Matches the file name of a program. */
const PROGRAM = /\.m?js$/i;

/**
 * Tells the user where to open a program. Returns false if the files are anything else.
 * @param {import("../../playground/modes/types").Page} page
 * @param {File[]} files
 */
export function pointToEditor({ notify }, files) {
  if (files.length !== 1 || !PROGRAM.test(files[0].name)) return false;

  const editor = html`<a href=${writePageUrl()}>Write your own</a>`;
  notify(html`“${files[0].name}” looks like a program. To run it, go to ${editor} and drop it there.`, true);
  return true;
}
