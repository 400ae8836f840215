// Finds the papers and bug reports in a citation. The list of papers is passed in, so that Node can use this too.

import { TRACKERS } from "./reports.js";

/** @typedef {{ text: string, address?: string, title?: string }} Part */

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

/**
 * Returns a function that splits a citation, such as “Raft §5.2; dissertation §3.6”, into its references and the text
 * between them.
 * @param {string} list the papers. A line has a name, an address, a full citation and any other names
 * @returns {(source: string) => Part[]}
 */
export function citationSplitter(list) {
  const papers = new Map(
    list
      .trimEnd()
      .split("\n")
      .flatMap((line) => {
        const [name, address, title, ...otherNames] = line.split(" | ");
        return [name, ...otherNames].map((one) => [one, { address, title }]);
      }),
  );
  const reference = new RegExp(`(${anyOf(papers.keys())})|(${anyOf(PREFIXES.keys())})(\\d+)`, "g");

  return (source) => {
    /** @type {Part[]} */
    const parts = [];
    let end = 0;
    for (const { 0: text, 1: paper, 2: tracker, 3: number, index } of source.matchAll(reference)) {
      const link = paper ? papers.get(paper) : { address: PREFIXES.get(tracker) + number };
      parts.push({ text: source.slice(end, index) }, { text, ...link });
      end = index + text.length;
    }

    return [...parts, { text: source.slice(end) }].filter(({ text }) => text);
  };
}
