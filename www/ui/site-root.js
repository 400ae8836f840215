// Finds the site that the scripts came from. A figure on another site can't use its own page's address.

/**
 * Resolves a URL that is relative to the site's folder. This module is one level below that folder, both in the
 * sources that `npm run dev` serves and in a build's `assets`.
 * @param {string} relative
 */
export function onSite(relative) {
  // Bundlers take `new URL("..", import.meta.url)` for an import, and Next.js sees through a plain variable.
  const thisModule = new URL(import.meta.url);
  return new URL(relative, new URL("..", thisModule)).href;
}
