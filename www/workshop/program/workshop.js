// The workshop, which builds Raft in five stages. Each stage's solution passes that stage's attack and fails
// the next one, so every stage begins with a failure to understand.

import raft from "../examples/raft.js?raw";
import crashes from "../stages/crashes.js?raw";
import crashesStarter from "../stages/crashes.starter.js?raw";
import elect from "../stages/elect.js?raw";
import electStarter from "../stages/elect.starter.js?raw";
import partitions from "../stages/partitions.js?raw";
import partitionsStarter from "../stages/partitions.starter.js?raw";
import replicate from "../stages/replicate.js?raw";
import replicateStarter from "../stages/replicate.starter.js?raw";
import retriesStarter from "../stages/retries.starter.js?raw";

/** @import { StageKey } from "./types" */

/**
 * @typedef {object} WorkshopStage
 * @property {StageKey} stage
 * @property {string} title
 * @property {string[]} explanation Paragraphs, with code in backticks.
 * @property {string} goal What the attack checks.
 * @property {string} starter Text to add to the user's program (see starter.js). In the first stage, it's the
 *   whole program.
 * @property {string} solution A whole program that passes this stage.
 */

/** @type {WorkshopStage[]} */
export const WORKSHOP = [
  {
    stage: "elect",
    title: "Elect a leader",
    explanation: [
      "Every server runs a copy of your program, and its top-level variables are that server's memory. A " +
        "follower that doesn't hear from a leader starts a new term and asks for votes. Each server votes " +
        "once per term, and a candidate with a `majority` becomes the leader.",
      "`send(to, kind, fields)` sends a message to one server, and `broadcast(kind, fields)` to all the " +
        "others. `on(kind, handler)` receives it. `setTimer(name, min, max)` starts or restarts a timer " +
        "that fires once, `onTimer(name, handler)` handles it, and `cancelTimer(name)` stops it.",
      "Fill in the handlers from top to bottom, and watch the cluster change as you type. Then attack " +
        "it with three and five servers, with messages that are lost, late or duplicated, and with a " +
        "leader that stops for good.",
    ],
    goal: "A majority elects a leader that lasts, and replaces it if it stops. No term has two leaders.",
    starter: electStarter,
    solution: elect,
  },
  {
    stage: "replicate",
    title: "Replicate a log",
    explanation: [
      "Clients now send commands, and nothing answers them yet. The leader must append each command to " +
        "its `log` and copy it to the followers. An entry from the leader's own term is committed once a " +
        "majority has it, and so are all the entries before it.",
      "`onRequest(handler)` receives a command. `apply(index, command)` runs it on this server's key-value " +
        "store and returns the result for `reply(command, result)`. A server that isn't the leader calls " +
        "`redirect(command, leader)`, with `null` if it doesn't know the leader.",
      "This is the longest stage, so keep Figure 2 of the Raft paper at hand. There are three servers. " +
        "One may stop for good, but none restarts, and lost messages can change the leader. The solution takes " +
        "three shortcuts, which are marked in its comments. Each later stage exposes one of them.",
    ],
    goal: "All servers apply the same command at each index, and each client is answered once its command is applied.",
    starter: replicateStarter,
    solution: replicate,
  },
  {
    stage: "crashes",
    title: "Survive crashes",
    explanation: [
      "Servers now crash and restart. A restart runs your program from the top, with fresh variables and " +
        "an empty store. A server that forgets its vote can vote twice in one term, and one that forgets " +
        "its log can lose a committed entry.",
      "`const disk = persistent({ … })` creates an object that survives crashes. Changes to it are saved " +
        "at the end of each handler, before any messages are sent. Work out what other servers rely on " +
        "this one to remember, and put only that on disk.",
    ],
    goal: "The servers still agree and answer every client, even if all of them crash and restart.",
    starter: crashesStarter,
    solution: crashes,
  },
  {
    stage: "partitions",
    title: "Survive partitions",
    explanation: [
      "The cluster now has three to five servers, and a minority may stay cut off for good. The majority " +
        "must carry on without it, and a leader on the minority side must not commit anything new.",
      "The previous solution commits an entry as soon as one follower has it, which is only a majority " +
        "in a cluster of three. With five servers, the other three can elect a leader that has never " +
        "seen the entry. Count the copies with `matchIndex` instead. If your own program already does, it " +
        "may pass this stage unchanged.",
    ],
    goal: "The servers never disagree, and a connected majority answers every client within 10 seconds.",
    starter: partitionsStarter,
    solution: partitions,
  },
  {
    stage: "retries",
    title: "Apply retries once",
    explanation: [
      "A client that isn't answered within 500 ms sends its command again. It can't know whether the " +
        "request or only the reply was lost, so the command may end up in the log twice. Applying an " +
        "increment twice gives the wrong result.",
      "`command.client` names the client, and `command.seq` numbers its commands from 1. A retry has the " +
        "same number. Detect duplicates when you apply entries, so that every server skips the same " +
        "ones and a new leader knows the saved results too. `apply` lets you skip an index.",
      "The attack now also checks linearizability: each command must appear to take effect at one instant " +
        "between its request and its reply. Sending reads through the log is the simplest way to get there.",
    ],
    goal: "Each command takes effect exactly once, and clients see a linearizable store.",
    starter: retriesStarter,
    solution: raft,
  },
];
