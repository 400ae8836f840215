// Extracts a scenario written inside the element. Markdown, a syntax highlighter or a framework may have
// altered the text on its way to the page. For example, a blank line ends an HTML block in Markdown, and what
// follows becomes a paragraph or a code block.

import { isScenario } from "../../content/is-scenario.js";
import { linksToRun } from "../../content/run-links.js";
import { fragmentOf } from "../../content/story-address.js";

/** @import { Source } from "../../engine/remote-run.js" */

/** Matches a string with escapes. An escaped quote never starts one, or an unclosed string would be scanned again from each. */
export const STRING = /(?<!\\)"(?:[^"\\]|\\.)*"/g;
const STRING_OR_NBSP = new RegExp(`${STRING.source}|\u00a0`, "g");
/** The elements that can hold a scenario separately from other text. */
const HOLDERS = "script, template, textarea, pre";
/** Elements whose text isn't part of the scenario. */
const ASIDE = ["BUTTON", "NOSCRIPT", "STYLE"];
/** Elements that start a new line. */
const LINES = ["DIV", "LI", "P", "PRE", "TR"];

/**
 * Tags that Markdown and highlighters insert inside a <script>, where the browser treats them as plain text.
 */
const MARKUP = /<\/?(?:p|pre|code|div|span|button)(?:\s[^<>]*)?>/g;
/** Markup that starts a new line. */
const BLOCK = /<(?:p|pre|div)\b[^<>]*>/g;
/** Matches a quoted string. */
const QUOTED = /"[^"\n]*"/g;
/** @type {Record<string, string>} */
const ENTITIES = { "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#39;": "'", "&amp;": "&" };
/**
 * The typographic quotes that Markdown produces, mapping each opening quote to its closing quote.
 * @type {Record<string, string>}
 */
const TYPOGRAPHIC = { "“": "”", "„": "“", "«": "»" };

/**
 * Returns the scenario inside a figure, as text or a playground link, or null if there is none.
 * @param {Element} element
 * @returns {Source | null}
 */
export function inlineSource(element) {
  const held = [...element.querySelectorAll(HOLDERS)].find((one) => isScenario(textOf(one)));
  const hidden = element.querySelector("script[type='text/plain'], pre[hidden]");
  const text = plainText(linesIn(held ?? hidden ?? element));
  const link = isScenario(text) ? undefined : linkIn(element, text, hidden);
  if (link) return { link: fragmentOf(link) };
  return text ? { text } : null;
}

/**
 * Returns an element's text with the blank lines that its author left at the top, because an error's line number counts
 * them. The first line is the opening tag's.
 * @param {Element} holder
 */
function linesIn(holder) {
  const text = textOf(holder);
  // The HTML parser drops the line break after these tags.
  if (["PRE", "TEXTAREA"].includes(holder.nodeName)) return `\n${text}`;
  // Blank lines around markup aren't the scenario's.
  return holder.childNodes.length > 1 ? text.replace(/^\s*\n/, "") : text;
}

/**
 * Returns the address of the first link in a figure that leads to a run.
 * @param {Element} element
 * @param {string} text the figure's text, which may be a scenario without its first line
 * @param {Element | null} hidden the element that holds the scenario, if readers never see it
 */
function linkIn(element, text, hidden) {
  const addresses = [...element.querySelectorAll("a")].map((anchor) => anchor.getAttribute("href") ?? "");

  // A scenario may mention a lesson's page, in a link beside it or in a caption that Markdown has linked.
  const isMention = (/** @type {string} */ address) =>
    Boolean(hidden) || text.match(QUOTED)?.some((quoted) => quoted.includes(address));
  return addresses.find((address) => linksToRun(address) && (address.includes("#") || !isMention(address)));
}

/**
 * Returns a node's text, preserving line breaks.
 * @param {Node} node
 * @returns {string}
 */
function textOf(node) {
  if (node.nodeName === "BR") return "\n";
  if (ASIDE.includes(node.nodeName)) return "";
  const holder = node.nodeName === "TEMPLATE" ? /** @type {HTMLTemplateElement} */ (node).content : node;
  if (node.nodeType === 3) return node.nodeValue ?? "";

  let text = "";
  for (const child of holder.childNodes) {
    const isInLine = /[^\n\t ][\t ]*$/.test(text);
    text += (LINES.includes(child.nodeName) && isInLine ? "\n" : "") + textOf(child);
  }
  return LINES.includes(node.nodeName) && !text.endsWith("\n") ? `${text}\n` : text;
}

/**
 * Restores a scenario to the way its author wrote it, without the page's indentation.
 * @param {string} text
 */
export function plainText(text) {
  const hasMarkup = text.replace(QUOTED, "").search(BLOCK) >= 0;
  const withoutMarkup = hasMarkup
    ? text
        .replace(BLOCK, "\n")
        .replace(MARKUP, "")
        .replace(/&(?:lt|gt|quot|#39|amp);/g, (entity) => ENTITIES[entity])
    : text;
  return dedent(withoutMarkup.split("\n").map(plainLine).join("\n"));
}

/**
 * Replaces typographic quotes with straight ones, and non-breaking spaces outside strings with normal spaces.
 * @param {string} line
 */
function plainLine(line) {
  return plainQuotes(line).replace(STRING_OR_NBSP, (found) => (found === "\u00a0" ? " " : found));
}

/**
 * Straightens the outermost typographic quotes. Quotes nested inside a string are preserved.
 * @param {string} line
 */
function plainQuotes(line) {
  const [open = ""] = /["“„«]/.exec(line) ?? [];
  const close = TYPOGRAPHIC[open];
  if (!close) return line;

  let depth = 0;
  const plain = line.replace(/["“”„«»]/g, (character) => {
    if (character === '"') return depth > 0 ? '\\"' : character;
    if (character === open) depth += 1;
    const isOuter = depth === 1 && (character === open || character === close);
    if (character === close) depth -= 1;
    return isOuter ? '"' : character;
  });
  return depth === 0 ? plain : line;
}

/**
 * Removes the indentation that all lines share, and the line break after the opening tag or quote.
 * @param {string} text
 */
export function dedent(text) {
  const lines = text.replace(/^[^\S\n]*\n|\s+$/g, "").split(/\r?\n/);
  const depths = lines.filter((line) => line.trim()).map((line) => line.length - line.trimStart().length);
  const depth = Math.min(...depths);
  return lines.map((line) => line.slice(depth)).join("\n");
}
