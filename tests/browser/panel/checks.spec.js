import { clock, open, openSandboxTab } from "../support/cluster.js";
import { expect, test } from "../support/playground.js";

/**
 * With a rule off, a deposed leader gives c3 a stale read. The scenario is
 * `tests/data/counterexamples/raft/an-old-leader-that-answers-at-once-shows-an-old-value`.
 */
const STALE =
  "#an-old-leader-that-answers-at-once-shows-an-old-value.114f7T6K_1nyRp-FYRwUi9QXDjIbWhoqDtuWyItcDSreRZV_WUVN9-WzyHa0l1XKdjqJJeBQ8N2fm7todFdQKtK4AeKKlEx97AzDlj5CU7qnIxVWGRK7ohLrwNdK7nR7MrfXfSl_iuy0_HzgwrZx5EomtRjefpHA";

const panel = (page) => page.getByRole("tabpanel", { name: "Invariants" });

test("a violated invariant links to its witnesses, and a property that isn't guaranteed is explained", async ({
  page,
}) => {
  await open(page, STALE);
  await page.keyboard.press("End");
  await openSandboxTab(page, "Invariants");
  const broken = panel(page).locator(".check.broken").filter({ hasText: "Fresh reads" });
  await expect(broken.getByText(/c3 was told 1 for get x, an old value/)).toBeVisible();
  const witnesses = broken.getByRole("group").locator(".witness");
  await expect(witnesses).toHaveText([/c2 · set x=2/, /c3 · get x/]);
  const [left, right] = [await witnesses.first().boundingBox(), await witnesses.last().boundingBox()];
  expect(left.y).toBe(right.y);
  expect(left.x + left.width).toBeLessThan(right.x);

  const declined = panel(page).locator(".check.declined");
  await expect(declined.filter({ hasText: "Progress" })).toContainText("No protocol can guarantee");

  const end = await clock(page).textContent();
  await broken.getByRole("button", { name: /go to witness 1/ }).click();
  await expect(clock(page)).not.toHaveText(end);
  // Nothing is violated yet at this point, and the invariant has been checked since c1 got its response.
  await expect(panel(page).locator(".check.broken")).toHaveCount(0);
  await expect(panel(page).locator(".check", { hasText: "Fresh reads" })).toContainText("not tested yet");
  await expect(
    panel(page).getByRole("button", { name: /^tested since .*go to the first test of Linearizability/ }),
  ).toBeVisible();
});
