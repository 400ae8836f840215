// The scenario that the sandbox starts from.

import { FREE } from "../../content/titles.js";
import { linkSettingsText } from "../../engine/network-actions.js";

/** @import { Frame, LinkView, OptionView } from "../../engine/types" */

export const MAX_SERVERS = 9;
const DEFAULT_SERVERS = 5;
/** The same seed every time, so that a class sees the same election on every screen. */
const SEED = 16;
/**
 * The majority side of a partition needs all three of its votes, so two candidates always split them. With
 * the default maximum of 600 ms, that happens in a quarter of elections. This range makes it less than a
 * tenth.
 */
const WIDE_TIMEOUTS = "option election-timeout-max 1200ms\n";
/** At the sandbox's usual speed, this leaves about eight seconds to send something to a stranded server before it times out. */
const LONG_SYNC_LIMIT = "option sync-limit 900ms\n";
/** @type {Record<string, string>} */
const TIMEOUTS = { raft: WIDE_TIMEOUTS, "multi-paxos": WIDE_TIMEOUTS, zab: LONG_SYNC_LIMIT };

/**
 * Returns the scenario for a cluster with no story. It has two clients, one for each side of a partition.
 * They don't retry by themselves, because a retry after the partition heals would hide which write survived
 * it.
 * @param {string} protocol
 * @param {number} [servers]
 * @param {string} [settings] the lines for its rules, options and network
 */
export function freshCluster(protocol, servers = DEFAULT_SERVERS, settings = TIMEOUTS[protocol] ?? "") {
  const cluster = `protocol ${protocol}\nservers ${servers}\nclients 2\nseed ${SEED}\n`;
  return `consensus 1\ntitle "${FREE}"\n${cluster}${settings}auto-retry off\n`;
}

/**
 * Returns the lines that give a fresh cluster a run's rules, options and network.
 * @param {Pick<Frame, "off" | "extra">} frame
 * @param {OptionView[]} options
 * @param {LinkView[]} links
 * @param {number} servers the fresh cluster's size
 */
export function settingsOf({ off, extra }, options, links, servers) {
  const changed = options.filter((option) => option.value !== option.default);
  const endpoints = ["c1", "c2", ...Array.from({ length: servers }, (_, n) => `n${n + 1}`)];
  const remaining = links.filter(({ ends }) => ends.every((name) => endpoints.includes(name)));

  return [
    ...off.map(({ key }) => `without ${key}\n`),
    ...extra.map(({ key }) => `with ${key}\n`),
    ...changed.map(({ key, value }) => `option ${key} ${value}\n`),
    ...remaining.map(({ ends, network }) => {
      const subject = ends.length > 0 ? `link ${ends.join(" -> ")}` : "network";
      return `${subject} ${linkSettingsText(network)}\n`;
    }),
  ].join("");
}
