// Finds the site that this page belongs to. A page opened from disk or from an email names its site in a
// canonical link, if it was built for one.

/** Returns true if the page wasn't loaded over HTTP, so nobody else can open its URL. */
export function isFile() {
  return !location.protocol.startsWith("http");
}

/**
 * Returns true if other people can open this page's links. It's called on every frame, so it avoids building
 * a URL.
 */
export function hasSite() {
  return !isFile() || siteAddress() !== "";
}

/**
 * Returns true if nobody but the user can open this page's links.
 * @param {string} [site]
 */
export function isLocal(site = siteAddress()) {
  return !site || /^(localhost$|127\.|0\.0\.0\.0$|\[::1\])/.test(new URL(site).hostname);
}

/** Returns the URL of the site's folder, or an empty string for a file with no site. */
export function siteAddress() {
  if (!isFile()) return new URL("./", location.href).href;
  return headAttribute("link[rel=canonical]", "href");
}

/** Returns the URL of the example article, or an empty string for a file with no site. */
export function articleAddress() {
  const site = siteAddress();
  return site && new URL("article.html", site).href;
}

/**
 * Returns the URL of a lesson's own page, which chat apps can preview. Empty if the site has no such pages.
 * @param {string} key
 */
export function lessonPage(key) {
  const folder = headAttribute("meta[name=lesson-pages]", "content");
  const site = siteAddress();
  return key && folder && site && new URL(`${folder}${key}.html`, site).href;
}

/**
 * Returns the URL of the page that answers a rule's question. A site only has these if it has the lessons' pages.
 * @param {string} link the story's short link, such as `rules/raft/up-to-date-log`
 */
export function questionPage(link) {
  return lessonPage(`../${link}`);
}

/**
 * Returns true if this site's server lets other origins load the playground's scripts. We can read the CORS
 * header because the request is same-origin.
 * @param {string} root
 */
export async function allowsCrossOrigin(root) {
  const answer = await fetch(new URL("embed.js", root), { method: "HEAD" }).catch(() => null);
  return answer?.headers.get("Access-Control-Allow-Origin") === "*";
}

/**
 * @param {string} selector
 * @param {string} attribute
 */
function headAttribute(selector, attribute) {
  return document.head.querySelector(selector)?.getAttribute(attribute) ?? "";
}
