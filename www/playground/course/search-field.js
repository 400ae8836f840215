// The search field on the Learn page and its results, which replace the page's content while there is a
// query. The index is only loaded when the field is first used.

import { counted } from "../../ui/format.js";
import { track } from "../../ui/pending.js";
import { playgroundUrl, writePageUrl } from "../../ui/urls.js";

/** @import { Item, SearchIndex } from "./search.js" */

export function enableSearch() {
  const field = /** @type {HTMLInputElement} */ (document.querySelector("[type=search]"));
  const found = /** @type {HTMLElement} */ (document.querySelector("#found"));
  const [, status, list] = found.children;

  /** @type {Promise<SearchIndex | null> | undefined} */
  let loading;
  const load = () => {
    loading ??= track(import("./search.js"))
      .then(({ courseIndex }) => courseIndex())
      .catch(() => null);
    return loading;
  };

  const show = async () => {
    const index = field.value.trim() ? await load() : null;
    const query = field.value.trim(); // the user may have typed more in the meantime
    found.hidden = !query;
    if (!query) return;

    const results = index?.search(query) ?? [];
    status.textContent = index
      ? summaryOf(query, results.length)
      : "The search couldn't be loaded. Check your connection and reload the page.";
    list.replaceChildren(...results.map(rowOf));
  };

  const clear = () => {
    field.value = "";
    show();
  };

  field.hidden = false;
  field.addEventListener("focus", load);
  field.addEventListener("input", show);
  // A browser focuses the target of the header's Search link, but the field was still hidden when the page opened.
  if (location.hash === `#${field.id}`) field.focus();

  // The results would hide the view that a link leads to.
  for (const link of document.querySelectorAll(".toolbar a, #found a")) link.addEventListener("click", clear);
  addEventListener("hashchange", clear);
  addEventListener("pageshow", show); // going back restores the query
}

/**
 * @param {string} query
 * @param {number} count
 */
function summaryOf(query, count) {
  return count === 0 ? `Nothing matches “${query}”.` : `${counted(count, "result")} for “${query}”`;
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {(Node | string)[]} children
 */
function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

/**
 * Renders a result. A rule without a question is titled with its sentence. A claim's title starts with its verdict,
 * so that a false one can't be taken for an answer, even when only the links are read aloud.
 * @param {Item} item
 * @param {number} rank 0 for the best result
 */
function rowOf(item, rank) {
  const { kind, name, note, answer, verdict, whenOff } = item;
  const title = element("b", {}, verdict ? `${verdict}: “${name}”` : name || answer);
  const heading = kind === "term" ? title : element("a", { href: addressOf(item) }, title);

  const row = element("li", {}, heading, " ", element("span", { className: "minutes" }, note));
  if (name) row.append(element("p", {}, answer));
  if (whenOff && (rank === 0 || !name))
    row.append(element("p", { className: "off" }, element("strong", {}, "Without it: "), whenOff));
  return row;
}

/** @param {Item} item */
function addressOf({ kind, key }) {
  if (kind === "program") return writePageUrl(key);
  return playgroundUrl(kind === "rule" ? `?play=${key}` : `#${key}`);
}
