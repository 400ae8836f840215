// Renders the site's header as HTML, for the poster and the static pages. The live page renders the same
// elements in www/playground/app/top-bar.js.

import { ICONS, SEARCH_HREF, SECTIONS, SITE_NAME } from "../../www/ui/sections.js";

/** @param {string} path */
const icon = (path) => `<svg viewBox="0 0 16 16" aria-hidden="true"><path d="${path}"></path></svg>`;

/**
 * @param {object} [options]
 * @param {string} [options.section] the key of the section to mark as current
 * @param {string} [options.root] the path from the page to the site root
 * @param {boolean} [options.isHeading] true if the site's name is the page's main heading
 */
export function headerOf({ section = "", root = "./", isHeading = false } = {}) {
  const links = SECTIONS.map(
    ({ key, name, href }) =>
      `<a href="${root}${href.slice("./".length)}"${key === section ? ' aria-current="true"' : ""}>${name}</a>`,
  ).join("");
  const search = `<a class="to-search" href="${root}${SEARCH_HREF.slice("./".length)}">Search</a>`;
  const here = SECTIONS.find(({ key }) => key === section);
  const tag = isHeading ? "h1" : "div";
  return `<header class="site">
<button role="link" data-press="skip">Skip to content</button>
<button class="icon" popovertarget="sections" aria-label="Menu">${icon(ICONS.menu)}</button>
<nav id="sections" popover aria-label="Menu"><a href="${root}">Home</a>${links}<hr>${search}<button data-press="help">Help</button><button data-press="theme">Switch theme</button></nav>
<${tag} class="name"><a href="${root}" translate="no">${SITE_NAME}</a>${here ? `<span class="here">${here.name}</span>` : ""}</${tag}>
<nav class="sections" aria-label="Sections">${links}</nav>
<span class="space"></span>
${search}
<button data-press="help">Help</button>
<button class="icon" data-press="theme" title="Switch theme" aria-label="Switch theme">${icon(ICONS.theme)}</button>
<button data-press="share">Share</button>
</header>`;
}
