// Renders the descriptions that come with the examples, the workshop and the API.

import { html } from "../../ui/element.js";

/**
 * Sets the parts of a sentence that are in backticks as code.
 * @param {string} text
 */
export function prose(text) {
  return text.split("`").map((part, n) => (n % 2 ? html`<code translate="no">${part}</code>` : part));
}
