import { open, openSandboxTab, ruleLine } from "../support/cluster.js";
import { expect, test } from "../support/playground.js";

const ask = "\nrun 1s\nsubmit c1 set x=1\nrun 9s\n";
const text = (/** @type {string} */ settings) =>
  `#text=${encodeURIComponent(`consensus 1\nprotocol raft\n${settings}\n${ask}`)}`;

/** Four servers with a fixed latency, so that equal timeouts keep splitting the vote. */
const EVEN = "servers 4\nnetwork latency 20ms";
const progress = (page) => page.getByRole("tabpanel").getByRole("region", { name: "Progress" });
const gauge = (page) => progress(page).getByRole("meter");
const seek = (page, seconds) =>
  page.evaluate(
    (at) => document.querySelector("consensus-app").player.move((cursor) => cursor.seekTime(at)),
    seconds * 1_000_000,
  );

test("the stall meter rises while a liveness rule is off and resets when it is back on", async ({ page }) => {
  await open(page, text(`${EVEN}\nwithout random-timeout`));
  await openSandboxTab(page, "Invariants");
  await seek(page, 3);
  await expect(progress(page)).toContainText("A majority is connected: n1, n2, n3 and n4 are up");
  await expect(progress(page)).toContainText(/No progress for [12],\d{3} ms\. They have no leader\./);
  const early = Number(await gauge(page).getAttribute("aria-valuenow"));
  await seek(page, 8);
  await expect(progress(page)).toContainText(/No progress for [67],\d{3} ms/);
  expect(Number(await gauge(page).getAttribute("aria-valuenow"))).toBeGreaterThan(2 * early);

  // The meter also appears in the Rules tab. Safety isn't affected, but the cluster makes no progress.
  await openSandboxTab(page, "Rules");
  await expect(progress(page)).toContainText("No progress for");
  await ruleLine(page, "random-timeout").click();
  await openSandboxTab(page, "Invariants");
  await seek(page, 8);
  await expect(progress(page)).toContainText("Nothing is stalled.");
});
