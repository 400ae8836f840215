// The search field on the Learn page and its results, which replace the page's content while there is a
// query. The index is only loaded when the field is first used.

import { counted } from "../../ui/format.js";
import { track } from "../../ui/pending.js";
import { playgroundAt, thumbnailAt, writeAt } from "../../ui/urls.js";

/** @import { Result, SearchIndex } from "./search.js" */

/** @type {Record<Result["kind"], string>} */
const HEADINGS = { term: "Glossary", lesson: "Lessons", program: "Write your own", rule: "Rules" };
const SUGGESTIONS = 8;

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

    const { results = [], isPartial = false } = index?.search(query) ?? {};
    status.textContent = index
      ? summaryOf(query, results.length, isPartial)
      : "The search couldn't be loaded. Check your connection and reload the page.";
    const topics = results.length ? [] : (index?.topics(SUGGESTIONS) ?? []);
    list.replaceChildren(...groupsOf(results), suggestionsOf(topics, searchFor));
  };

  const searchFor = (/** @type {string} */ query) => {
    field.value = query;
    if (query) field.focus();
    show();
  };

  field.hidden = false;
  field.addEventListener("focus", load);
  field.addEventListener("input", show);
  // The results would hide the view that a link leads to.
  document.querySelector(".toolbar nav")?.addEventListener("click", () => searchFor(""));
  addEventListener("hashchange", () => searchFor(""));
  addEventListener("pageshow", show); // going back restores the query
}

/**
 * @param {string} query
 * @param {number} count
 * @param {boolean} isPartial
 */
function summaryOf(query, count, isPartial) {
  if (count === 0) return `Nothing matches “${query}”. Try one of these topics:`;
  return isPartial
    ? `Nothing matches all of “${query}”. These match part of it.`
    : `${counted(count, "result")} for “${query}”`;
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
 * Renders a heading and a list of cards for each kind of result.
 * @param {Result[]} results
 */
function groupsOf(results) {
  return [...new Set(results.map(({ kind }) => kind))].flatMap((kind) => {
    const cards = results.filter((result) => result.kind === kind).map(cardOf);
    return [element("h2", {}, HEADINGS[kind]), element("ul", { className: "results" }, ...cards)];
  });
}

/** @param {Result} result */
function cardOf({ kind, key, name, note, excerpt }) {
  const text = element(
    "div",
    {},
    element("b", {}, name),
    element("p", {}, excerpt),
    element("p", { className: "minutes" }, note),
  );
  if (kind === "term") return element("li", { className: kind }, text);

  const src = kind === "lesson" ? thumbnailAt(key) : "";
  const picture = src ? [element("img", { src, alt: "", width: 140, height: 128 })] : [];
  const href =
    kind === "program" ? writeAt(key) : playgroundAt(kind === "lesson" ? `#${key}` : `?play=${key}`);
  return element("li", { className: kind }, element("a", { href }, ...picture, text));
}

/**
 * @param {string[]} topics
 * @param {(query: string) => void} searchFor
 */
function suggestionsOf(topics, searchFor) {
  const buttons = topics.map((topic) => element("button", { onclick: () => searchFor(topic) }, topic));
  return element("div", { className: "topics" }, ...buttons);
}
