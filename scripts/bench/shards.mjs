// Measures the overhead of sharding a search. It runs the shards one after another, merges their results, and
// compares the total time with that of an unsharded search.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { buildCli } from "../cargo.mjs";
import { locked, output } from "../tools.mjs";
import { atMost, bestOf } from "./measure.mjs";

const PARTS = 8;
const SEARCH = ["explore", "raft", "--runs", "16000"];
const TURNS = 5;

/** @param {import("./measure.mjs").Table} table */
export async function measureShards(table) {
  const program = await buildCli(["cargo", "build", "--release", ...locked, "-p", "cli"]);
  const folder = mkdtempSync(path.join(tmpdir(), "shards-"));
  const part = (_, n) => {
    const file = path.join(folder, `${n + 1}.json`);
    writeFileSync(file, output([program, ...SEARCH, "--shard", `${n + 1}/${PARTS}`]) ?? "");
    return file;
  };
  const inParts = () => output([program, "explore", "--merge", ...Array.from({ length: PARTS }, part)]);
  const [whole, parts] = bestOf([() => output([program, ...SEARCH]), inParts], TURNS);
  rmSync(folder, { recursive: true });
  table.row(
    `search in ${PARTS} shards plus merge, relative to an unsharded search`,
    parts / whole,
    "",
    atMost(1.1),
  );
}
