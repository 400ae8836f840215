// The ways to embed a run, for the tests that try each of them in every browser.

import { elementSnippet, frameSnippet } from "../../../www/playground/share/snippets.js";

const THREE_SERVERS = "consensus 1\nprotocol raft\nservers 3\n";
const FIGURE = {
  link: `text=${encodeURIComponent(THREE_SERVERS)}`,
  title: "A cluster",
  width: 640,
  height: 420,
  theme: "auto",
};

/** @param {string} root the playground's URL */
export const dialogFrame = (root) => frameSnippet({ ...FIGURE, root });

/**
 * Returns an iframe with an opaque origin. The Embed dialog used to write these, so published pages contain them.
 * @param {string} root
 * @param {string} [rest] the query string or the fragment
 */
export const opaqueFrame = (root, rest = `#${FIGURE.link}`) =>
  `<iframe src="${root}embed.html${rest}" title="A cluster" width="640" height="420" style="max-width: 100%" sandbox="allow-scripts" loading="lazy" frameborder="0"></iframe>`;

/** @type {{ name: string, isFrame: boolean, snippet: (root: string) => string }[]} */
export const embeddings = [
  { name: "the dialog's element", isFrame: false, snippet: (root) => elementSnippet({ ...FIGURE, root }) },
  { name: "the dialog's iframe", isFrame: true, snippet: dialogFrame },
  { name: "an iframe with an opaque origin", isFrame: true, snippet: opaqueFrame },
];

/**
 * Serves a scenario that any origin may read. Returns an iframe that asks for it, and a list that records the requests.
 * @param {Awaited<ReturnType<typeof import("./third-party-site.js").startThirdPartySite>>} site
 * @param {string} root
 */
export function foreignScenario(site, root) {
  const requests = [];
  const answer = ({ url }) => {
    requests.push(url);
    return THREE_SERVERS;
  };
  const address = site.put("/foreign.scenario", answer, { "Access-Control-Allow-Origin": "*" });
  return { frame: opaqueFrame(root, `?src=${encodeURIComponent(address)}`), requests };
}

/** Returns true once the document's figure has drawn its three servers. Runs in the page. */
export function hasFigureStarted() {
  const figure = document
    .querySelector("consensus-playground")
    ?.shadowRoot?.querySelector("playground-figure");
  const stage = figure?.shadowRoot?.querySelector("playground-stage");
  return stage?.shadowRoot?.querySelectorAll("[data-target^=n] .body").length === 3;
}
