// Plays ZAB scenarios on real ZooKeeper servers, and checks their `expect` lines there. Each scenario gets a new
// cluster on this machine, in an isolated network namespace, with its data in memory.
//
//   sudo node tests/benches/servers/zookeeper.mjs tests/data/behaviours/zab/zookeeper/*.scenario
//
// A busy machine can make the servers miss a deadline, so repeat a failure on an idle one.

import { readFileSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { restartInNamespace } from "./network.mjs";
import { Cluster } from "./zookeeper/cluster.mjs";
import { clockRatesOf, Player } from "./zookeeper/player.mjs";

const { values, positionals: files } = parseArgs({
  allowPositionals: true,
  options: {
    /** The default is where Debian's package installs ZooKeeper. */
    classpath: { type: "string", default: "/usr/share/java/zookeeper.jar" },
    /** Set when this script restarts itself inside the network namespace. */
    inside: { type: "boolean", default: false },
  },
});

/**
 * Plays a scenario and prints the result. Resolves to true if its expectations hold.
 * @param {string} file
 */
async function check(file) {
  const text = readFileSync(file, "utf8");
  const name = path.basename(file, ".scenario");
  const cluster = new Cluster(values.classpath, clockRatesOf(text));

  const interrupt = () => cluster.close().then(() => process.exit(1));
  process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
  try {
    await new Player(cluster).play(text);
    console.log(`ok    ${name}`);
    return true;
  } catch (error) {
    console.log(`FAIL  ${name}: ${error.message}`);
    return false;
  } finally {
    process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
    await cluster.close();
  }
}

if (files.length === 0) {
  console.error("usage: zookeeper.mjs [--classpath CLASSPATH] SCENARIO...");
  process.exitCode = 2;
} else if (values.inside) {
  let passed = 0;
  for (const file of files) if (await check(file)) passed += 1;

  console.log(`${passed} of ${files.length} scenarios hold on ZooKeeper`);
  process.exitCode = passed === files.length ? 0 : 1;
} else {
  restartInNamespace();
}
