// Finds a figure's embed code in pasted text, so that its author can edit the figure again.

import { isScenario } from "../../content/is-scenario.js";
import { linksToRun } from "../../content/run-links.js";
import { fragmentOf } from "../../content/story-address.js";

/** Matches a figure's iframe or element. An element that isn't closed has no content, because prose may mention it. */
const FIGURE = /<iframe\s[^<]*embed\.html[^<]*|<(consensus-playground)[\s>](?:(?:(?!<\1).)*?<\/\1|[^<]*)/gis;
/** Matches an opening tag. Word processors and chat apps may have made its quotes typographic. */
const TAG = /^(?:"[^"]*"|'[^']*'|[“”][^“”]*[“”]|[^>])*/;
const ATTRIBUTE = /\s([\w-]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|[“”]([^“”]*)[“”]|(\S+)))?/g;
const ANCHOR = /<a\s.*/is;
const INLINE = /<script\s+type=["']?text\/plain["']?>(.*?)<\/script>|<pre\b[^>]*>(.*?)<\/pre>/is;

/**
 * Returns the run and the attributes of the first figure in some text, or null if there is none.
 * @param {string} pasted
 * @returns {{ run: { link: string } | { text: string }, attributes: Record<string, string> } | null}
 */
export function figureIn(pasted) {
  if (isScenario(pasted)) return null; // its comments and captions may quote embed code

  for (const [figure] of pasted.matchAll(FIGURE)) {
    const { src, link, ...own } = attributesIn(figure);
    const { href = "" } = attributesIn(ANCHOR.exec(figure)?.[0] ?? "");
    const address = src ?? (linksToRun(href) ? href : "");
    const [, query, inAddress] = /^[^?#]*([^#]*)#(.*)/s.exec(address) ?? [];
    const given = link ?? (inAddress && address);

    // An iframe has its options in its URL. Its own `sandbox` attribute is the browser's.
    const { width, height } = own;
    const attributes = src ? { width, height, ...Object.fromEntries(new URLSearchParams(query)) } : own;
    if (given) return { run: { link: fragmentOf(given) }, attributes };

    const [, inScript, inPre] = INLINE.exec(figure) ?? [];
    const text = inScript ?? inPre?.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&amp;", "&");
    if (text) return { run: { text }, attributes };
    if (!src && address) return { run: { link: fragmentOf(address) }, attributes };
  }
  return null;
}

/**
 * Returns the attributes of the tag that some HTML starts with.
 * @param {string} markup
 * @returns {Record<string, string>}
 */
function attributesIn(markup) {
  const [tag = ""] = TAG.exec(markup) ?? [];
  const entries = Array.from(tag.matchAll(ATTRIBUTE), ([, name, ...value]) => [
    name.toLowerCase(),
    value.join("").replaceAll("&amp;", "&"),
  ]);
  return Object.fromEntries(entries);
}
