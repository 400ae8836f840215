import {
  caption,
  choose,
  openAtStart,
  playhead,
  server,
  stepUntilLeader,
  stepUntilVisible,
} from "./support/cluster.js";
import { expectHeadline } from "./support/headline.js";
import { expect, test } from "./support/playground.js";

test("the page's built-in security policy blocks inline scripts", { tag: "@everyday" }, async ({
  page,
  watch,
}) => {
  // Chromium and Firefox word this differently.
  watch.expectError(/Content Security Policy|violates the following directive/);
  await page.goto("./");
  const policy = await page.locator("meta[http-equiv=Content-Security-Policy]").getAttribute("content");
  expect(policy).toContain("default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self';");
  const ran = await page.evaluate(() => {
    const script = document.createElement("script");
    script.textContent = "window.inlineScriptRan = true";
    document.body.append(script);
    return "inlineScriptRan" in window;
  });
  expect(ran).toBe(false);
});

test("a user crashes the leader, sees another server take over and restarts the old one", {
  tag: "@everyday",
}, async ({ page }) => {
  await openAtStart(page);
  const leader = await stepUntilLeader(page);
  await choose(page, server(page, leader), /^Crash/);
  await expect(server(page, leader)).toHaveAccessibleName(/down/);
  const { title } = await expectHeadline(page, caption(page), { kind: "election", servers: [leader] });
  await expect(page).toHaveTitle(new RegExp(`^${title.slice(0, -1)}.* · Consensus Playground$`));
  await stepUntilVisible(
    page,
    page.getByRole("button", { name: new RegExp(`^n[^${leader[1]}] (.*, )?leader[,.]`) }),
  );
  await choose(page, server(page, leader), /^Restart/);
  await expect(server(page, leader)).not.toHaveAccessibleName(/down/);
  await page.keyboard.press("Home");
  await expect(playhead(page)).toHaveAttribute("aria-valuenow", "0");
  await expect(server(page, leader)).not.toHaveAccessibleName(/down/);
});
