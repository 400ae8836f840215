// Finds the run in a figure's embed code, so that its author can paste the code into the playground to edit it again.

/** Matches a figure's iframe or element. */
const FIGURE = /<iframe\s[^>]*embed\.html[^>]*>|<consensus-playground[\s>].*/s;
const LINK = /\s(?:src|href)=["'][^"'#]*#([^"]+?)["'][\s>]|\slink=["'](?:[^"'#]*#)?([^"]+?)["'][\s>]/;
const INLINE = /<script\s+type=["']?text\/plain["']?>(.*?)<\/script>/s;

/**
 * Returns the run of the first figure in some HTML, or null if there is none.
 * @param {string} pasted
 * @returns {{ link: string } | { text: string } | null}
 */
export function runInSnippet(pasted) {
  const [figure = ""] = pasted.trimStart().startsWith("<") ? (FIGURE.exec(pasted) ?? []) : [];
  const [first] = figure.split("</consensus-playground>");

  const [, inAddress, inAttribute] = LINK.exec(first) ?? [];
  const link = inAddress ?? inAttribute;
  if (link) return { link: link.replaceAll("&amp;", "&") };

  const [, text] = INLINE.exec(first) ?? [];
  return text ? { text } : null;
}
