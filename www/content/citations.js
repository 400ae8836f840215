// Turns the papers and bug reports that a rule or an invariant cites into links. Citations of source code stay text.

import papers from "../lessons/papers.txt?raw";
import { html } from "../ui/element.js";
import { TRACKERS } from "./reports.js";

/** @typedef {{ text: string, address?: string, title?: string }} Part */

/** Each paper under all of its names. A line has a name, an address, a full citation and any other names. */
const PAPERS = new Map(
  papers
    .trimEnd()
    .split("\n")
    .flatMap((line) => {
      const [name, address, title, ...otherNames] = line.split(" | ");
      return [name, ...otherNames].map((one) => [one, { address, title }]);
    }),
);

/** What precedes a report's number in a citation, and in the report's URL. */
const PREFIXES = new Map([
  ["ZOOKEEPER-", TRACKERS.ZooKeeper],
  ["etcd issue ", TRACKERS.etcd],
  ["hashicorp/raft issue ", TRACKERS["HashiCorp Raft"]],
  ["nats-server pull request ", "https://github.com/nats-io/nats-server/pull/"],
]);

/**
 * Returns a pattern for any of the names. Longer ones come first, so that “Raft dissertation” isn't taken for “Raft”.
 * @param {Iterable<string>} names
 */
function anyOf(names) {
  const longestFirst = [...names].sort((a, b) => b.length - a.length);
  return longestFirst.map((name) => name.replace(/[.()]/g, "\\$&")).join("|");
}

const REFERENCE = new RegExp(`(${anyOf(PAPERS.keys())})|(${anyOf(PREFIXES.keys())})(\\d+)`, "g");

/**
 * Splits a citation into its references and the text between them.
 * @param {string} source such as “Raft §5.2; dissertation §3.6”
 * @returns {Part[]}
 */
export function partsOf(source) {
  /** @type {Part[]} */
  const parts = [];
  let end = 0;
  for (const { 0: text, 1: paper, 2: tracker, 3: number, index } of source.matchAll(REFERENCE)) {
    const link = paper ? PAPERS.get(paper) : { address: PREFIXES.get(tracker) + number };
    parts.push({ text: source.slice(end, index) }, { text, ...link });
    end = index + text.length;
  }

  return [...parts, { text: source.slice(end) }].filter(({ text }) => text);
}

/**
 * Renders a citation. Its links open in a new tab, so that the run stays on screen.
 * @param {string} source
 */
export function renderCitation(source) {
  return partsOf(source).map(({ text, address, title = text }) =>
    address
      ? html`<a class="cited" href=${address} title=${title} target="_blank" rel="noopener">${text}</a>`
      : text,
  );
}
