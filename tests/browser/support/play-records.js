// Replays recorded runs (tests/javascript/records.js) in a page, alongside the run on the stage.

import { checksumOf } from "../../javascript/records.js";

/** Matches the `compare` line and protocol names in conditions, which only comparisons have. */
const OF_SEVERAL = /^compare .*\n|\b(multi-paxos|paxos|raft|zab)(?=\()/gm;

/** Runs in the page. */
async function playInPage(source, events) {
  const { host } = document.querySelector("consensus-app").connection;
  const asked = [source, ["differs"], ["seek", [events]], ["lines", [0, events]], ["fingerprint"], ["free"]];
  const unusedRunId = 0; // the page numbers its runs from 1
  const [, differs, , lines, fingerprint] = await host.call(unusedRunId, asked);
  return { differs: differs ?? "", lines: lines.map((line) => line.trimEnd()), fingerprint };
}

/**
 * Returns the runs that behave differently in the browser than in the native engine.
 * @param {(work: Function, ...args: unknown[]) => Promise<any>} run evaluates a function in the page
 * @param {import("../../javascript/records.js").Recorded[]} records
 */
export async function findMismatchedRuns(run, records) {
  const found = [];
  for (const { name, source, events, summary } of records) {
    const [method, [text]] = source; // only the first protocol's run is recorded
    const alone = [method, [text.replace(OF_SEVERAL, "")]];
    const { differs, lines, fingerprint } = await run(playInPage, alone, events);
    const now = `${fingerprint} ${lines.length} ${checksumOf(lines)}`;
    if (differs || now !== summary) found.push(`${name}: ${now}, not ${summary} ${differs}`);
  }
  return found;
}
