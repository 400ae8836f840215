// Measures the time from switching off a rule on the Rules page until the first step of its story is on screen.

import { atMost } from "./measure.mjs";

const PROTOCOLS = ["raft", "paxos", "multi-paxos", "zab"];
const MAX_SECONDS = 0.3;

/**
 * @param {import("./measure.mjs").Table} table
 * @param {import("@playwright/test").Page} page
 * @param {string} address
 */
export async function measureRules(table, page, address) {
  await page.setViewportSize({ width: 1440, height: 900 });

  const times = [];
  for (const protocol of PROTOCOLS) {
    await page.goto("about:blank");
    await page.goto(`${address}#rules/${protocol}`);
    await page.locator("playground-sheet button.line").first().waitFor();
    await page.locator("consensus-app").evaluate((app) => app.settled());
    times.push(...(await page.locator("consensus-app").evaluate(switchEveryRule)));
  }

  times.sort((a, b) => a.seconds - b.seconds);
  const { rule, seconds } = times.at(-1);
  table.row(
    `from switching off a rule to its story, slowest of ${times.length} (${rule})`,
    seconds,
    "s",
    atMost(MAX_SECONDS),
  );
  table.row("  median", times[times.length >> 1].seconds, "s");
}

/**
 * Runs in the page. Presses each switch in turn, and waits for a frame that shows its story's first step.
 * @param {*} app
 */
async function switchEveryRule(app) {
  const lines = app.renderRoot.querySelector("playground-sheet").renderRoot.querySelectorAll("[role=switch]");
  const showsStoryOf = (rule) =>
    app.player.info?.struck?.lines[0].rule === rule && app.story.now === 0 && app.story.pause;

  const times = [];
  for (const line of lines) {
    const { rule } = line.dataset;
    const start = performance.now();
    line.click();
    do await new Promise(requestAnimationFrame);
    while (!showsStoryOf(rule));
    times.push({ rule, seconds: (performance.now() - start) / 1e3 });
    await app.settled();
    await app.page.modes.open("rules");
    await app.settled();
  }
  return times;
}
