// The lessons that run on example programs instead of built-in protocols. Each scenario names its program in
// a `# program` comment for the CLI; here, the same program is attached for the page.

import pbft from "../examples/pbft.js?raw";
import viewstamped from "../examples/viewstamped.js?raw";
import lyingPrimary from "../lessons/pbft-lying-primary.scenario?raw";
import threeServers from "../lessons/pbft-three-servers.scenario?raw";
import viewChange from "../lessons/viewstamped-view-change.scenario?raw";

/** @import { Program } from "./types" */

/**
 * @typedef {object} Lesson
 * @property {string} key The scenario's file name, which also appears in the lesson's address.
 * @property {string} title
 * @property {Program} program
 * @property {string} text The scenario.
 * @property {string} [next] The key of the lesson's next part.
 */

/** @type {Lesson[]} */
export const LESSONS = [
  {
    key: "viewstamped-view-change",
    title: "A view change in Viewstamped Replication",
    program: { source: viewstamped, stage: "retries" },
    text: viewChange,
  },
  {
    key: "pbft-lying-primary",
    title: "PBFT survives a lying primary",
    program: { source: pbft, stage: "byzantine" },
    text: lyingPrimary,
    next: "pbft-three-servers",
  },
  {
    key: "pbft-three-servers",
    title: "Why PBFT needs 3f + 1 servers",
    program: { source: pbft, stage: "byzantine" },
    text: threeServers,
  },
];
