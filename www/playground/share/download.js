// Saves a file that the page has made.

import { wordsOf } from "../../ui/letters.js";

const MAX_NAME = 80;

/**
 * @param {Blob} file
 * @param {string} title what the file shows, from which it gets its name
 * @param {string} extension
 */
export function download(file, title, extension) {
  const words = wordsOf(title.toLowerCase()) ?? ["consensus"];
  const name = `${words.join("-").slice(0, MAX_NAME)}.${extension}`;

  const href = URL.createObjectURL(file);
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 10_000); // give the browser time to read it
}
