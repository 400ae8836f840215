// Measures the time from clicking *What breaks?* until the counterexample's pictures are on screen. This
// includes starting the workers, searching, and shrinking the run.

import { atMost } from "./measure.mjs";

/** Slow cases for each protocol: rules whose counterexample takes a long time to find. */
const RULES = [
  ["raft", "compare-term-first"],
  ["raft", "use-latest-configuration"],
  ["paxos", "fresh-ballot"],
  ["multi-paxos", "yield-to-higher-ballot"],
  ["zab", "serve-after-uptodate"],
];

/**
 * @param {import("./measure.mjs").Table} table
 * @param {import("@playwright/test").Page} page
 * @param {string} address
 */
export async function measureBreaks(table, page, address) {
  await page.goto(address);
  await page.waitForFunction(() => document.querySelector("consensus-app")?.player?.frame);
  const rules = process.env.RULES === "all" ? await safetyRules(page) : RULES;
  const times = [];
  for (const [protocol, rule] of rules) {
    times.push(await secondsToPictures(page, protocol, rule));
    if (rules !== RULES) console.log(protocol, rule, times.at(-1).toFixed(1));
  }
  times.sort((a, b) => a - b);
  table.row(
    `from What breaks? to the pictures, slowest of ${rules.length} rules`,
    times.at(-1),
    "s",
    atMost(5),
  );
  table.row("  median", times[times.length >> 1], "s");
}

/**
 * Returns a [protocol, rule] pair for every safety rule.
 * @param {import("@playwright/test").Page} page
 */
function safetyRules(page) {
  return page.evaluate(async () => {
    const app = document.querySelector("consensus-app");
    const pairs = [];
    for (const protocol of ["raft", "paxos", "multi-paxos", "zab"]) {
      await app.openText(`consensus 1\nprotocol ${protocol}\n`, false);
      const rules = await app.engine.do("rules");
      pairs.push(...rules.filter(({ kind }) => kind === "safety").map(({ key }) => [protocol, key]));
    }
    return pairs;
  });
}

/**
 * Starts the search, and returns the seconds until its pictures appear. Throws if they never do.
 * @param {import("@playwright/test").Page} page
 * @param {string} protocol
 * @param {string} rule
 */
async function secondsToPictures(page, protocol, rule) {
  const app = page.locator("consensus-app");
  await app.evaluate((app, text) => app.openText(text, false), `consensus 1\nprotocol ${protocol}\n`);
  await page.locator("playground-pictures").waitFor({ state: "detached" });
  const start = performance.now();
  await app.evaluate((app, keys) => app.page.modes.open("counterexample", { keys }), [rule]);
  // This polls at every frame, whereas a locator would back off to half a second.
  await page.waitForFunction(() =>
    document.querySelector("consensus-app").renderRoot.querySelector("playground-pictures"),
  );
  return (performance.now() - start) / 1e3;
}
