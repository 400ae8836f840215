// Finds the site that the scripts came from. A figure on another site can't use its own page's address.

/**
 * Resolves a URL that is relative to the site's folder. This module is one level below that folder, both in the
 * sources that `npm run dev` serves and in a build's `assets`.
 * @param {string} relative
 */
export function onSite(relative) {
  const { url } = import.meta; // with `import.meta.url` inline, the bundler would look for a file
  return new URL(relative, new URL("..", url)).href;
}
