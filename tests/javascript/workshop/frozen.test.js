// Published links to programs must replay in every later version. To freeze another, add it to `RUNS` and run
// `FREEZE=1 npx vitest run workshop/frozen`. That only appends: existing entries are never changed.

import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { THREADS } from "../../../www/workshop/cli/threads.js";
import { encodeProgramLink } from "../../../www/workshop/program/link.js";
import { freshProgramCluster } from "../../../www/workshop/program/stages.js";
import { WatchedWorker } from "../../../www/workshop/program/watchdog.js";
import { changedLinks, FROZEN_FILE, fingerprintOf, frozenLinks } from "./frozen.js";

const example = (name) =>
  readFileSync(new URL(`../../../www/workshop/examples/${name}.js`, import.meta.url), "utf8");

/** Depends on the parts of JavaScript in which engines are most likely to differ, and finally throws. */
const QUIRKS = `const seen = new Map();
let sum = 0.1;
setTimer("tick", 20, 90);
onTimer("tick", () => {
  sum = Math.sin(sum) * 1e21 + 2 ** -0.5;
  broadcast("Tick", { sum, names: ["é", "Z", me].sort(), text: sum.toString(7) });
  setTimer("tick", 20, 90);
});
on("Tick", (m, from) => {
  seen.set(from, new Set([...(seen.get(from) ?? []), m.text]));
  if (seen.get(from).size > 20) m.missing.field = 1;
});
`;

const FAULTS = `submit c1 set x=1
run 1s
crash n1
partition n2 | n3
submit c2 append x 2
run 400ms
heal
restart n1
run 2s
`;

const RUNS = {
  "raft-with-faults": { source: example("raft"), stage: "retries", script: FAULTS },
  "viewstamped-with-faults": { source: example("viewstamped"), stage: "retries", script: FAULTS },
  "pbft-with-two-clients": {
    source: example("pbft"),
    stage: "byzantine",
    script: "submit c1 -> n1 set x=1\nsubmit c2 -> n1 incr y\nrun 1s\n",
  },
  "numbers-collections-and-an-exception": { source: QUIRKS, stage: "safety", script: "run 2s\n" },
  "a-term-with-another-name-and-a-leftover-role": {
    source: `let status = "backup";\n${example("raft")
      .replace(/disk\.term/g, "disk.current_term")
      .replace("{ term: 0, v", "{ current_term: 0, v")
      .replace(/\brole\b/g, "myRole")}`,
    stage: "retries",
    script: FAULTS,
  },
  "pbft-with-a-liar": {
    source: example("pbft"),
    stage: "byzantine",
    script: "submit c1 -> n1 set x=1\nsubmit c2 -> n5 set x=2\nrun 300ms\ncrash n5\nrestart n5\nrun 1s\n",
  },
};

const worker = new WatchedWorker(THREADS.connect);
const call = (calls) => worker.call(0, calls);
afterAll(() => worker.close());

async function freeze() {
  const frozen = frozenLinks();
  for (const [name, { script, ...program }] of Object.entries(RUNS)) {
    if (frozen.some((entry) => entry.name === name)) continue;
    const { edits } = freshProgramCluster(program.stage);
    const [fresh] = await call([["withProgram", [program, ["edited", ["", edits]]]]]);
    const text = fresh.text + script;
    const [, run] = await call([
      ["withProgram", [program, ["fromText", [text]]]],
      ["toLink", [false]],
    ]);
    const link = encodeProgramLink({ ...program, run, passed: null });
    frozen.push({ name, fingerprint: await fingerprintOf(call, link), link });
  }
  writeFileSync(FROZEN_FILE, `${JSON.stringify(frozen, null, 2)}\n`);
}

test("frozen links to programs replay as they did on their first day", async () => {
  if (process.env.FREEZE) await freeze();
  expect(frozenLinks().map(({ name }) => name)).toEqual(Object.keys(RUNS));
  expect(await changedLinks(call)).toEqual([]);
});
