import { encodeProgramLink } from "../../www/workshop/program/link.js";
import { violationsInAnyLight } from "./support/axe.js";
import { settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const button = (page, name) => page.getByRole("button", { name, exact: true });
const headline = (page) => page.getByRole("heading", { level: 1 });
const code = (page) => page.getByRole("textbox", { name: "Program" });
const strip = (page) => page.getByRole("status", { name: "What the program did" });
const cluster = (page) => page.getByRole("region", { name: "Cluster" });

test("deleting a line leads to a failing run, which can be stepped through and fixed", async ({ page }) => {
  await page.goto("./write.html");
  await page.getByRole("group", { name: "Lines to delete" }).getByRole("button").last().click();
  await button(page, "Attack").click();
  await settled(page);
  await expect(headline(page)).toHaveText(/^Broken at event \d+/);

  await button(page, "Start").click();
  await expect(strip(page)).toContainText("Event 1 of");
  await button(page, "Step").click();
  await expect(strip(page)).toContainText("Event 2 of");
  await button(page, "Failure").click();
  await expect(code(page).locator(".ran").first()).toBeVisible();
  expect(await violationsInAnyLight(page, page.locator("program-editor"))).toEqual([]);

  await button(page, "Put the line back").click();
  await expect(headline(page)).toHaveText("This run no longer fails.");
});

test("the workshop shows twenty lines of code and the playback controls on a small laptop", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto("./write.html#workshop/replicate");
  await expect(page.getByRole("region", { name: "Instructions" })).toBeVisible();
  await expect(code(page).locator(".cm-line").nth(19)).toBeInViewport({ ratio: 1 });
  await expect(button(page, "Step")).toBeInViewport({ ratio: 1 });
  expect((await page.locator("playground-stage").boundingBox()).height).toBeGreaterThan(250);

  await button(page, "API").click();
  await expect(page.getByText("Role: role · Term: term")).toBeVisible();
});

test("the examples' longest lines fit the editor on a small laptop", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto("./write.html#example/pbft");
  const lines = await code(page)
    .locator(".cm-line")
    .evaluateAll((all) => all.map(({ textContent, offsetHeight }) => [textContent.length, offsetHeight]));

  expect(Math.max(...lines.map(([length]) => length))).toBe(76);
  expect(Math.max(...lines.map(([, height]) => height))).toBeLessThan(1.5 * lines[0][1]);
});

test("nothing moves when the user attacks, steps or opens a tab", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto("./write.html");
  await page.getByLabel("What the attack tries").selectOption("byzantine");
  await settled(page);

  const parts = [
    ".cm-scroller",
    "playground-stage",
    "playground-log-grid",
    "playground-panel",
    ".actions .go",
  ];
  const boxes = () =>
    Promise.all(
      [...parts.map((part) => page.locator(part)), button(page, "Step")].map((one) => one.boundingBox()),
    );
  const before = await boxes();

  const tab = (name) => page.getByRole("tab", { name });
  const presses = ["Attack", "Start", "Step", "Failure", "Why?"].map((name) => button(page, name));
  for (const control of [...presses, ...["Events", "Step", "Inspect", "Task"].map(tab)]) {
    await control.click();
    await settled(page);
    expect(await boxes(), String(control)).toEqual(before);
  }
  await expect(headline(page)).toHaveText(/^Broken/);
});

test("on a phone, the code and the cluster take turns, and the task is shown with both", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto("./write.html");
  await expect(headline(page)).toBeInViewport();
  await expect(code(page)).toBeVisible();
  await expect(page.locator("playground-stage")).toBeHidden();

  await page.getByRole("banner").getByRole("button", { name: "3 servers" }).click();
  await page.getByRole("menuitemradio", { name: "5" }).click();
  await expect(page.locator("playground-stage .server:visible")).toHaveCount(5);
  await expect(headline(page)).toBeInViewport();
  await expect(code(page)).toBeHidden();
});

test("a link waits for Run and leaves the user's draft alone", async ({ page }) => {
  await page.goto("./write.html#workshop/elect");
  await code(page).focus();
  await page.keyboard.type("let mine = ;");
  await expect(strip(page)).toContainText("Line 1");

  const source = 'let role = "follower", term = 0;\nsetTimer("tick", 10);\nonTimer("tick", () => {});\n';
  const link = encodeProgramLink({ source, stage: "elect", run: "", passed: { seed: 1, schedules: 500 } });
  await page.goto("about:blank");
  await page.goto(`./write.html#${link}`);
  await expect(headline(page)).toHaveText("The sender says this program passed 500 schedules.");
  expect(await page.locator("write-page").evaluate(({ engine }) => engine.host)).toBeNull();
  await button(page, "Run").click();
  await expect(cluster(page).getByRole("button", { name: "Partition", exact: true })).toBeVisible();
  await button(page, "Repeat this attack").click();
  await settled(page);
  await expect(headline(page)).toContainText("no leader");
  expect(await violationsInAnyLight(page)).toEqual([]);

  await page.goto(`./write.html#${link.slice(0, -9)}`);
  await expect(page.getByRole("alert")).toContainText("truncated");
  await button(page, "Drafts").click();
  await page.getByRole("menuitem", { name: /^Workshop/ }).click();
  await expect(code(page)).toContainText("let mine = ;");
});
