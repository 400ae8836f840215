// Generates about.html, which introduces the playground with a live figure and lists what it simulates.

import { writeFileSync } from "node:fs";
import path from "node:path";
import { ONE_FILE } from "./one-file/build.mjs";
import { page } from "./pages.mjs";

const SIMULATED = [
  "The protocols follow their papers. Every rule cites its source and can be switched off.",
  "Messages take time to arrive, and can be lost, duplicated, delayed or reordered. Links can fail in one or both directions.",
  "Servers can crash, restart or pause, and their clocks can run fast or slow. A crash loses whatever wasn't saved to disk.",
  "Clients wait for a reply, retry, and may never find out whether their command succeeded.",
  "Every guarantee is checked after each event, and the clients' results are checked for linearizability.",
];
const NOT_SIMULATED = [
  "Real-world performance. The timings are chosen to be easy to watch.",
  "Bandwidth. A large message travels as fast as a small one.",
  `Servers that lie (Byzantine faults). These protocols aren't designed to tolerate them, but <a href="./write.html#lesson/pbft-lying-primary">PBFT</a> is.`,
];

/** @param {string[]} lines */
const list = (lines) => `<ul>${lines.map((line) => `<li>${line}</li>`).join("")}</ul>`;

/**
 * @param {import("./make.mjs").Site} site
 * @param {number} bytes the size of the single-file build
 */
export function writeAbout(site, bytes) {
  const size = (bytes / 1e6).toFixed(1);
  const about = {
    title: "About",
    description: "Raft, Paxos, Multi-Paxos and ZAB, running in your browser. You decide what goes wrong.",
    file: "about.html",
    picture: "preview.png",
  };
  const body = `    <main>
      <h1>The servers have to agree. You decide what goes wrong.</h1>
      <p class="lead">Run Raft, Paxos, Multi-Paxos and ZAB in your browser. Crash the leader, partition the network and
        find out why the servers still agree.</p>
      <consensus-playground link="three-servers-agree-on-one-command" height="480">
        <a href="./">Open the playground</a>
      </consensus-playground>
      <p class="open"><a class="go" href="./">Open the playground</a>
        <a href="./course.html">Start with the first lesson</a></p>
      <div class="both">
        <section><h2>What is simulated</h2>${list(SIMULATED)}</section>
        <section><h2>What isn't</h2>${list(NOT_SIMULATED)}</section>
      </div>
      <p class="small">To use the playground offline, download it as <a href="./${ONE_FILE}" download>one file</a> (${size} MB).</p>
      <p class="small">Nothing you do here leaves your browser. A link replays the same run on every machine.
        <a href="./licences.md">Third-party licences</a></p>
    </main>`;
  writeFileSync(path.join(site.out, about.file), page(about, body, "./", site));
}
