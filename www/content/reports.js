// Finds the reports of real bugs that a lesson's caption mentions, so that it can link to them.

/** @typedef {{ text: string, address?: string }} Part */

const issuesOf = (/** @type {string} */ repository) => `https://github.com/${repository}/issues/`;

/** Each project's bug tracker, as the URL to which a report's number is appended. */
export const TRACKERS = {
  "akka-raft": issuesOf("ktoso/akka-raft"),
  Copycat: issuesOf("atomix/copycat"),
  etcd: issuesOf("etcd-io/etcd"),
  "HashiCorp Raft": issuesOf("hashicorp/raft"),
  LogCabin: issuesOf("logcabin/logcabin"),
  MyPaxos: issuesOf("luohaha/MyPaxos"),
  NuRaft: issuesOf("eBay/NuRaft"),
  PySyncObj: issuesOf("bakwc/PySyncObj"),
  Valkey: issuesOf("valkey-io/valkey"),
  ZooKeeper: "https://issues.apache.org/jira/browse/ZOOKEEPER-",
};

/** The reports that have no number. In a caption that names the subject, `mention` becomes the link. */
const ARTICLES = [
  { subject: "Consul", mention: "Jepsen", address: "https://aphyr.com/posts/316-jepsen-etcd-and-consul" },
  { subject: "Redis-Raft", mention: "Jepsen", address: "https://jepsen.io/analyses/redis-raft-1b3fbf6" },
  {
    subject: "single-server",
    mention: "2015",
    address: "https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E",
  },
];

const NUMBERED = /\b((?:issue|tickets?) (\d+))(?: and (\d+))?/g;

/**
 * Returns the address of each report in a caption, by the words that mention it.
 * @param {string} caption
 * @returns {Map<string, string>}
 */
export function reportsIn(caption) {
  const articles = ARTICLES.filter(
    ({ subject, mention }) => caption.includes(subject) && caption.includes(mention),
  );
  const reports = new Map(articles.map(({ mention, address }) => [mention, address]));

  // A number could belong to either of two projects, so a caption has to name exactly one.
  const trackers = Object.entries(TRACKERS).filter(([project]) => caption.includes(project));
  if (trackers.length !== 1) return reports;

  const [[, tracker]] = trackers;
  for (const [, mention, first, second] of caption.matchAll(NUMBERED)) {
    reports.set(mention, tracker + first);
    if (second) reports.set(second, tracker + second);
  }
  return reports;
}

/**
 * Splits some of a caption's text into the mentions of reports and the text between them.
 * @param {string} text
 * @param {Map<string, string>} reports the result of `reportsIn` for the whole caption
 * @returns {Part[]}
 */
export function splitAtReports(text, reports) {
  if (reports.size === 0) return [{ text }];
  const mentions = new RegExp(`\\b(${[...reports.keys()].join("|")})\\b`);
  return text.split(mentions).map((part) => ({ text: part, address: reports.get(part) }));
}
