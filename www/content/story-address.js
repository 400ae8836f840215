// Recognises the address of a lesson or a rule's story, however it was pasted. The engine repairs every other link, but
// a figure looks its story up before the engine has loaded. `Address::parse` does the same in Rust, and both are tested
// with tests/data/addresses.txt.

/** Matches a short link, followed only by punctuation or other people's parameters. A URL's scheme isn't one. */
const SHORT_LINK = /^([a-z][a-z\d/-]*[a-z\d])(?!:\/\/)[^\w%=]*?(?:[?&:][^#]*)?$/i;
/** Matches a fragment that is more than a step, because the playground itself may be in a folder called `lessons`. */
const OWN_LINK = /#[\d_-]*(?:\.\d[\d_-]*)?[a-z]/i;
/** Matches a bare fragment with scenario text, which may quote any address. */
const SCENARIO_TEXT = /^text\d*(?:=|%3D)/i;
/** Matches Proofpoint's redirect, and captures the URL inside it, which has `*` in place of `#`. */
const PROOFPOINT = /:\/\/urldefense\.com\/v3\/__(.*?)(?:__;|$)/;
/** Matches an escaped byte. Each redirect escapes its `%` again. */
const ESCAPE = /%(?:25){0,2}([\dA-F]{2})/gi;

/**
 * Returns the part of a URL after the #, or the whole string if it has no #. Any address of a lesson or a rule
 * becomes its short link. Links to runs are left as they are, for the engine to repair.
 * @param {string} link
 */
export function fragmentOf(link) {
  const fragment = link.replace(/^[^#]*#/, "");
  if (SCENARIO_TEXT.test(link)) return fragment;

  const address = restored(link);
  const story = OWN_LINK.test(address) ? "" : storyOfPage(address);
  const short = story || SHORT_LINK.exec(address.replace(/^[^#]*#/, ""))?.[1];
  return short?.toLowerCase() ?? fragment;
}

/**
 * Returns the short link of the lesson or the rule whose own page this is, with any step, or an empty string. Some hosts
 * drop `.html`, and other programs append to an address. A `.scenario` file is an author's own.
 *
 * The site's build copies this function into scripts that can't import it, so it mustn't use the rest of this module.
 * @param {string} address a URL, or a path that has a slash before `lessons` or `rules`
 */
export function storyOfPage(address) {
  const page =
    /^[^#]*\/(?:lessons\/([a-z\d-]+)|(rules\/[a-z\d-]+\/[a-z\d-]+))(?!\/?[a-z\d-]|\.scenario)[^#]*(?:#(\d+))?/i;
  const [, lesson, rule = "", step] = page.exec(address) ?? [];
  return (lesson ?? rule) + (step ? `/${step}` : "");
}

/**
 * Undoes the escapes in a link, so that a redirect has its target in plain text. Only ASCII matters in a story's address,
 * so other characters aren't decoded properly.
 * @param {string} link
 */
export function restored(link) {
  const url = PROOFPOINT.exec(link)?.[1].replace("*", "#") ?? link;
  const withoutHashtags = url.replace(/=%23|%3D%2523/g, "="); // a parameter's value doesn't start a fragment
  return withoutHashtags.replace(ESCAPE, (_, byte) => String.fromCharCode(Number.parseInt(byte, 16)));
}
