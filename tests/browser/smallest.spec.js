import { expect } from "@playwright/test";
import { test } from "./support/watch.js";

test("the minimal front end elects a leader and shows a client's write", { tag: "@everyday" }, async ({
  page,
}) => {
  await page.goto("smallest.html");
  const step = page.getByRole("button", { name: "Step" });
  const leader = page.getByText("Leader", { exact: true });
  while (!(await leader.isVisible())) await step.click();
  await page.getByRole("button", { name: "Submit" }).click();
  await page.getByRole("button", { name: "Partition" }).click();
  await expect(page.getByRole("button", { name: "Heal" })).toBeVisible();
  await page.getByRole("button", { name: "Heal" }).click();
  const saved = page.getByText(/x=1/).last();
  while (!(await saved.isVisible())) await step.click();
});

test("the minimal front end's buttons wait for the engine", async ({ page }) => {
  const { promise: released, resolve: release } = Promise.withResolvers();
  await page.route("**/*.wasm*", (route) => released.then(() => route.continue()));
  await page.goto("smallest.html");
  await expect(page.getByRole("button", { disabled: true })).toHaveCount(3);

  release();
  await expect(page.getByRole("button", { disabled: false })).toHaveText(["Step", "Submit"]);
});
