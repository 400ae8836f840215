import { bar, caption, open } from "../support/cluster.js";
import { drop } from "../support/drop.js";
import { expect, test } from "../support/playground.js";

const view = (page) => page.getByRole("main", { name: "A client history" });

/** Returns the invoke and ok lines of a client operation that doesn't overlap any other. */
const lines = (process, f, asked, heard = asked) =>
  ["invoke", "ok"]
    .map((type) => JSON.stringify({ type, process, f, value: type === "ok" ? heard : asked }))
    .join("\n");

test("a non-linearizable response is highlighted and explained", async ({ page }) => {
  await open(page);
  const text = [lines("Ann", "write", 7), lines("Ann", "write", 8), lines("Ben", "read", null, 7)].join("\n");
  await drop(page, [{ name: "history.jsonl", text }]);
  const history = view(page);
  await expect(caption(page)).toHaveText(
    "Not linearizable. Ben read 7 after Ann had successfully written 8; nobody wrote 7 again.",
  );
  await expect(history.locator(".misfit text")).toHaveText("read 7");
  await expect(history.locator(".witness text")).toHaveText("write 8");
  await bar(page).getByRole("button", { name: "Back to your run" }).click();
  await expect(history).toHaveCount(0);
});

test("the user can set the initial value, and each key is shown with its order", async ({ page }) => {
  await page.goto("./?play=history"); // the history view opens before the run has loaded
  const history = view(page);
  await expect(bar(page).getByRole("button", { name: /Show an example/ })).toBeVisible();
  const text = [lines(0, "read", [1, null], [1, 5]), lines(0, "write", [2, 6])].join("\n");
  await drop(page, [{ name: "history.jsonl", text }]);
  await bar(page).getByRole("button", { name: "Yes, start with 5" }).click();
  await expect(caption(page)).toContainText("Linearizable.");
  await expect(history.locator(".bar text")).toHaveText("read 5");
  await history.getByRole("combobox", { name: "Key" }).selectOption({ label: "2 (1)" });
  await expect(history.locator(".bar text")).toHaveText("write 6");
  await expect(history.locator(".value text")).toHaveText(["5", "6"]);
});

test("a history that is only partly understood is inconclusive, and has no order to show", async ({
  page,
}) => {
  await open(page);
  await drop(page, [{ name: "history.jsonl", text: `${lines("Ann", "write", 7)}\n{"type":"inv` }]);
  await expect(caption(page)).toContainText("Inconclusive. Line 3 couldn't be checked");
  await expect(bar(page).getByRole("button", { name: "Show the order" })).toHaveCount(0);
  await expect(bar(page).getByRole("button", { name: "Check another history" })).toHaveCount(1);
});

test("several histories get the advice to join them", async ({ page }) => {
  await open(page);
  const files = ["Ann", "Ben"].map((name) => ({ name: `${name}.jsonl`, text: lines(name, "write", 7) }));
  await drop(page, files);
  await expect(page.getByRole("alert")).toContainText("join them into one file");
});

test("an unsupported history is rejected with a line number", async ({ page }) => {
  await open(page);
  const text = [lines(0, "add", 5), lines(1, "read", null, 5)].join("\n");
  await drop(page, [{ name: "counter.json", text }]);
  await expect(page.getByRole("alert")).toContainText("Line 1: this operation involves a set or a counter");
});

test("a file that can't be checked doesn't leave the previous verdict on screen", async ({ page }) => {
  await open(page);
  for (const [text, error] of [
    ["", "contains no client operations"],
    ["%PDF-1.7", "this is a PDF"],
  ]) {
    await drop(page, [{ name: "history.jsonl", text: lines("Ann", "write", 7) }]);
    await expect(caption(page)).toContainText("Linearizable.");
    await drop(page, [{ name: "next.jsonl", text }]);
    await expect(page.getByRole("alert")).toContainText(error);
    await expect(bar(page).getByRole("button", { name: "Choose a file" })).toBeVisible();
    await expect(bar(page).getByRole("button", { name: "Back to your run" })).toBeVisible();
  }
});
