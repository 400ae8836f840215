// Relative URLs between the site's pages. The single-file build replaces them with views of one page (see
// scripts/site/one-file).

/** Returns the playground's URL, followed by any options and link. */
export function playgroundUrl(rest = "") {
  return `./${rest}`;
}

/** Returns the course's URL, optionally for one chapter. */
export function courseUrl(chapter = "") {
  return `./course.html${chapter && `#${chapter}`}`;
}

/**
 * Returns the URL of a section's landing page, optionally for one part of it.
 * @param {"play" | "cluster"} name
 */
export function landingUrl(name, part = "") {
  return `./${name}.html${part && `#${part}`}`;
}

/** Returns the URL of the Write your own page, optionally for a program link or one part of the page. */
export function writePageUrl(part = "") {
  return `./write.html${part && `#${part}`}`;
}
