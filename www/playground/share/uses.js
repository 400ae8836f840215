// The other ways to show the page to people, such as presenting it.

import { html } from "../../ui/element.js";

/**
 * A button's handler or a link's URL.
 * @typedef {{ name: string, open?: () => unknown, href?: string }} Use
 */

/**
 * @param {Use[]} uses
 * @param {() => void} close closes the dialog
 */
export function renderUses(uses, close) {
  return uses.map(({ name, open, href }) => {
    const choose = () => {
      close();
      open?.();
    };
    // Closing the dialog goes back in the history, which would cancel a link.
    return href ? html`<a href=${href}>${name}</a>` : html`<button @click=${choose}>${name}</button>`;
  });
}
