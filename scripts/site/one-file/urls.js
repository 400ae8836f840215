// Replaces www/ui/urls.js in the single-file build, where the query string selects the page.

export function playgroundUrl(rest = "") {
  return rest.startsWith("?") ? rest : `?${rest}`;
}

export function courseUrl(chapter = "") {
  return `?course${chapter && `#${chapter}`}`;
}

export function landingUrl(name, part = "") {
  return `?page=${name}${part && `#${part}`}`;
}

export function writePageUrl(part = "") {
  return landingUrl("write", part);
}
