import { STALE_LEADER } from "../../../www/testing/stale-leader.js";
import { open } from "../support/cluster.js";
import { expect, test } from "../support/playground.js";

test("a shared link strikes out the entries that were truncated before its moment", async ({ page }) => {
  await open(page, `#text=${encodeURIComponent(STALE_LEADER)}`);
  const link = await page.evaluate(async () => {
    const app = document.querySelector("consensus-app");
    await app.player.go(["seekTime", [3_600_000]]);
    return app.page.lesson.linkHere();
  });
  await page.goto("about:blank");
  await open(page, `#${link}`);
  await expect(page.locator("playground-log-grid s")).toHaveText(["x=2", "x=2"]);
  await expect(page.getByRole("slider", { name: /^Playhead/ })).toHaveAttribute("aria-valuenow", "3600000");
});
