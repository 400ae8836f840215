// Tests the course page, which tracks the user's progress and doesn't load the engine.

import { violations, violationsInBothThemes } from "../support/axe.js";
import { bar, clock, open, proceed, ruleLine, step, storyButton } from "../support/cluster.js";
import { expect, test } from "../support/playground.js";

const FIGURE_8 = "a-majority-is-not-enough-for-an-entry-of-an-older-term";

test("the course resumes an unfinished lesson and marks finished ones", { tag: "@everyday" }, async ({
  page,
}) => {
  await page.goto("./course.html");
  await expect(page.getByRole("link", { name: "Start here" })).toHaveAttribute(
    "href",
    "./#the-consensus-problem",
  );
  const lesson = page.getByRole("listitem").getByRole("link", { name: "A split vote elects nobody" });
  await lesson.click();
  await expect(step(page)).toHaveText(/^Step 1 /);
  await page.getByLabel("Story step").selectOption({ index: 2 });
  await expect(page).toHaveURL(/\/3$/);
  await page.goBack();
  await expect(lesson).toHaveAccessibleDescription(/^step 3 of /);
  await page.getByRole("link", { name: "Continue: A split vote elects nobody" }).click();
  await expect(step(page)).toHaveText(/^Step 3 /);
  await page.getByLabel("Story step").selectOption({ index: 6 });
  await expect(storyButton(page)).toHaveText("Next lesson");
  await expect(page).toHaveURL(/\/7$/);
  await page.goBack();
  await expect(lesson).toHaveAccessibleDescription("done");
});

test("a lecturer can select lessons and play them in sequence", async ({ page }) => {
  await page.goto("./course.html");
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("link", { name: "Plan a lecture" }).click();
  for (const name of ["A split vote elects nobody", "Who will lead?"])
    await page.getByRole("checkbox", { name, exact: true }).check();
  await page.reload();
  await expect(page.getByRole("checkbox", { checked: true })).toHaveCount(2);
  await expect(page.getByRole("status")).toHaveText(/^2 lessons, \d+ min to read$/);
  expect(await violations(page)).toEqual([]);
  await page.getByRole("link", { name: "Start", exact: true }).click();
  await expect(step(page)).toHaveText(/^Step 1 /);
  await page.getByLabel("Story step").selectOption({ index: 6 });
  await expect(storyButton(page)).toHaveText("Go to the question");
  await proceed(page);
  await expect(page).toHaveURL(/\?lessons=a-split-vote-elects-nobody,who-will-lead#who-will-lead/);
  await expect(page.getByText("Who will lead term 1?").first()).toBeVisible();
});

test("the course doesn't load the engine, fits every width and passes axe", async ({ page }) => {
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  await page.goto("./course.html");
  for (const width of [360, 800, 1440]) {
    await page.setViewportSize({ width, height: 664 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
  }
  expect(await violationsInBothThemes(page)).toEqual([]);
  for (const picture of await page.getByRole("listitem").locator("img").all())
    await expect.poll(() => picture.evaluate(({ naturalWidth }) => naturalWidth)).toBeGreaterThan(100);
  await expect(clock(page)).toHaveCount(0);
  await page.getByRole("searchbox").fill("figure 8");
  await expect(page.locator(`#found a[href$="#${FIGURE_8}"]`)).toBeVisible();
  expect(await violationsInBothThemes(page)).toEqual([]);
  expect(asked.filter((url) => /\.wasm$|\b(app|opening)\b/.test(url))).toEqual([]);
  await page.getByRole("link", { name: "True or false?" }).click();
  const claim = page
    .getByRole("listitem")
    .filter({ hasText: "A candidate asks for votes with AppendEntries." });
  await expect(claim.getByRole("link", { name: /^See it/ })).toBeHidden();
  await claim.getByRole("button", { name: "False" }).click();
  await expect(claim).toContainText("You're right. False.");
  const halfTruth = page.getByRole("listitem").filter({ hasText: "There is never more than one leader." });
  await halfTruth.getByRole("button", { name: "False" }).click();
  await expect(halfTruth).toContainText("You're right. Only partly true.");
  await page.goBack();
  await page.getByRole("link", { name: "Real bugs" }).click();
  expect(await violations(page)).toEqual([]);
  await page.getByRole("link", { name: /etcd, issue 7331/ }).click();
  await expect(page.getByText(/^etcd, February 2017, issue 7331/).first()).toBeVisible();
});

test("Search focuses its field, links to all questions if nothing matches, and opens a matching rule's story", async ({
  page,
}) => {
  await page.goto("./play.html");
  await page.getByRole("link", { name: "Search" }).click();
  await expect(page.getByRole("searchbox")).toBeFocused();
  await page.keyboard.type("kubernetes");
  await expect(page.getByRole("status")).toContainText("Nothing matches");
  await page.getByRole("link", { name: /^Browse all/ }).click();
  await expect(page.getByRole("heading", { name: /questions, answered/ })).toBeVisible();
  expect(await violationsInBothThemes(page)).toEqual([]);

  await page.getByRole("searchbox").fill("one-vote-per-term");
  await page
    .locator("#found")
    .getByRole("link", { name: /vote once per term/ })
    .click();
  await expect(ruleLine(page, "one-vote-per-term")).not.toBeChecked();
  await expect(bar(page)).toContainText("Without the rule");
});

test("a claim's result starts with its verdict, corrects it and opens the step that shows why", async ({
  page,
}) => {
  const claim = "A candidate asks for votes with AppendEntries.";
  await page.goto("./course.html");
  await page.getByRole("searchbox").fill(claim);
  const result = page.locator("#found li").first();
  await expect(result).toContainText("It uses RequestVote.");
  await result.getByRole("link", { name: `False: “${claim}”` }).click();
  await expect(step(page)).toHaveText(/^Step 2 /);
});

test("a lesson's ending links to related questions, and an open question is the page's title", async ({
  page,
}) => {
  await page.goto(`./#${FIGURE_8}/99`);
  await page.getByRole("button", { name: "Related questions" }).click();
  const question = (await page.getByRole("menuitem").innerText()).trim();
  await page.getByRole("menuitem").click();
  await expect(page).toHaveURL(/#rules\/raft\/commit-own-term-only$/);
  await expect(page).toHaveTitle(`${question} · Consensus Playground`);
});

test("progress from a newer version gets an error and stays as it is", async ({ page }) => {
  const [key, newer] = ["consensus-playground.lessons", '{"version":2,"chapters":[]}'];
  await page.goto("./course.html");
  await page.evaluate(([key, newer]) => localStorage.setItem(key, newer), [key, newer]);
  await open(page, `#${FIGURE_8}`);
  await expect(page.getByRole("alert")).toContainText("newer version");
  await page.goto("./course.html");
  await expect(page.getByRole("alert")).toContainText("newer version");
  expect(await page.evaluate((key) => localStorage.getItem(key), key)).toBe(newer);
});
