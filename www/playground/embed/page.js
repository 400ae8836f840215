// The script for embed.html, the page that is embedded in iframes. Its URL determines what the figure shows.
// It forwards the figure's events to the host page and ignores incoming messages.

import { EVENTS } from "./events.js";
import { narrowPolicy } from "./narrow-policy.js";
import { PARAMETERS } from "./properties.js";
import "./element.js";

/** @import { ConsensusPlayground } from "./element.js" */

const figure = /** @type {ConsensusPlayground} */ (
  /** @type {Element | null} */ (document.querySelector("consensus-playground"))
);

function follow() {
  const link = location.hash.slice(1);
  if (link) figure.setAttribute("link", link);
  else figure.removeAttribute("link");
}

/** @param {string} title */
function setTitle(title) {
  document.title = title;
  for (const heading of document.querySelectorAll("h1")) heading.textContent = title;
}

/** @param {Event} event */
function forward(event) {
  const { type, detail } = /** @type {CustomEvent} */ (event);
  if (type === "open" && detail.title) setTitle(detail.title);
  // Any origin may listen, because the events reveal no more than the iframe's URL does.
  parent.postMessage({ source: "consensus-playground", type, detail }, "*");
}

narrowPolicy();
figure.failureNotice.ownsPage = true;
document.body.classList.toggle("unframed", parent === window);
for (const [name, value] of new URLSearchParams(location.search))
  if (PARAMETERS.includes(name)) figure.setAttribute(name, value);
for (const name of EVENTS) figure.addEventListener(name, forward);
addEventListener("hashchange", follow);
follow();
