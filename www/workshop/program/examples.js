// The example programs that the editor offers. Each is a plain file in `examples`, imported as text, so the
// same file can also be passed to the CLI.

import paxos from "../examples/paxos.js?raw";
import pbft from "../examples/pbft.js?raw";
import primaryBackup from "../examples/primary-backup.js?raw";
import raft from "../examples/raft.js?raw";
import viewstamped from "../examples/viewstamped.js?raw";

/** @import { StageKey } from "./types" */

/**
 * @typedef {object} Example
 * @property {string} key The file's name, which also appears in the example's address.
 * @property {string} name
 * @property {string} summary One line for a menu.
 * @property {string} note What to expect from an attack, and why.
 * @property {StageKey} stage
 * @property {string} source
 */

/** @type {Example[]} */
export const EXAMPLES = [
  {
    key: "raft",
    name: "Raft",
    summary: "Leader election, log replication and client sessions.",
    note:
      "This is Figure 2 of the Raft paper, plus client sessions so that a retry is only applied once. " +
      "Delete a line, and the attack will look for a run that needs it.",
    stage: "retries",
    source: raft,
  },
  {
    key: "paxos",
    name: "Single-decree Paxos",
    summary: "Two phases choose one command, without a leader.",
    note:
      "The servers choose exactly one command. After that they answer reads but never another write, " +
      "so the attack checks safety and not progress.",
    stage: "safety",
    source: paxos,
  },
  {
    key: "primary-backup",
    name: "Primary-backup",
    summary: "Failover by timeout. It looks safe, but the attack breaks it.",
    note:
      "This design is broken, because a timeout can't tell a crashed server from a slow or cut-off one. " +
      "A backup takes over without asking a majority, so it can miss acknowledged writes, or serve clients " +
      "while the old primary is still doing the same. That is called split brain.",
    stage: "retries",
    source: primaryBackup,
  },
  {
    key: "viewstamped",
    name: "Viewstamped Replication",
    summary: "The servers take turns as primary, with view changes instead of elections.",
    note:
      "A new primary collects the logs of a majority and continues from the most recent one. Unlike the " +
      "paper, this version keeps its state on disk, because the attack may crash every server at once.",
    stage: "retries",
    source: viewstamped,
  },
  {
    key: "pbft",
    name: "PBFT",
    summary: "The normal case of Byzantine fault tolerance, which survives a server that lies.",
    note:
      "One server lies: it runs as two copies, which can give two commands the same sequence number. With " +
      "four servers, the honest ones still never disagree; with three, they can. There are no view changes, " +
      "so the attack checks safety and not progress.",
    stage: "byzantine",
    source: pbft,
  },
];

/**
 * Lines of the Raft example that are worth deleting, because each deletion fails in a different way. `text` is
 * the whole line without its indentation, and `label` says what the line does.
 * @type {{ text: string, label: string }[]}
 */
export const SUGGESTED_DELETIONS = [
  // A late message erases a committed entry, and the servers then apply different commands.
  { text: "if (disk.log[index]?.term === entry.term) continue;", label: "Keep entries that match" },
  // Servers can never vote for anyone new, so the cluster stalls.
  { text: "disk.votedFor = null;", label: "Clear the vote in a new term" },
  // A follower acts as a leader without a leader's state, and throws an exception.
  {
    text: 'if (role !== "leader") return redirect(command, leader);',
    label: "Redirect clients to the leader",
  },
];
