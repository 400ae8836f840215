import { readFile } from "node:fs/promises";
import { open, share } from "../support/cluster.js";
import { settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const LESSON = "#a-majority-is-not-enough-for-an-entry-of-an-older-term/5";

test("Share exports the current moment as a picture with a custom caption", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, LESSON);
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByLabel("Caption").fill("Three of five have it. Is it safe?");
  await page.getByRole("button", { name: "Save picture" }).click();
  const picture = page.getByRole("img", { name: "A picture of this moment" });
  await expect(picture).toBeVisible();
  await page.getByRole("button", { name: "Copy picture" }).click();
  await expect(page.getByText("Copied.")).toBeVisible();
  const copied = await page.evaluate(async () => {
    const [item] = await navigator.clipboard.read();
    const { width } = await createImageBitmap(await item.getType("image/png"));
    return width;
  });
  expect(copied).toBe(1280);
  const saving = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save the picture as SVG" }).click();
  const file = await saving;
  expect(file.suggestedFilename()).toBe("figure-8-the-commit-rule.svg");
  const svg = await readFile(await file.path(), "utf8");
  expect(svg).toMatch(/^<svg .*Three of five have it\. Is it safe\?.*<\/svg>\n$/s);
  expect(svg).toContain(">b=2</text>");
  expect(svg).not.toMatch(/var\(|undefined/);
});

test("Share still offers the link if the picture can't be drawn", async ({ page }) => {
  await open(page, LESSON);
  await page.getByRole("button", { name: "Share" }).click();
  await expect(page.getByLabel("Opens at this moment", { exact: true })).toHaveValue(
    new RegExp(`${LESSON}$`),
  );
  await page.getByRole("checkbox", { name: "Diagram" }).check();
  await settled(page);
  await page.locator("playground-figure").evaluate(({ run }) => {
    const { all } = run;
    run.all = (calls) =>
      calls[0]?.[0] === "diagramEvents" ? Promise.reject(new Error("no messages")) : all.call(run, calls);
  });
  await page.getByRole("button", { name: "Save picture" }).click();
  await expect(page.getByText("This moment can't be drawn as a picture.")).toBeVisible();
});

test("Share exports a transcript as Markdown or JSON Lines", async ({ page }) => {
  await open(page, LESSON);
  const dialog = await share(page, "More");
  await page.getByText("Transcript").click();
  const written = page.getByRole("textbox", { name: "Transcript text" });
  await expect(written).toHaveValue(
    /^\*\*.+\*\*\n.*```mermaid\nsequenceDiagram\n.*```sh\nconsensus run ".*" --trace\n```\n$/s,
  );
  await expect(written).toHaveValue(new RegExp(`\\[Open this run\\]\\(<http[^>]+${LESSON}>\\)`));
  await page.getByLabel("Caption").fill("Is it safe?");
  await dialog.getByRole("button", { name: "More" }).click();
  await page.getByText("Transcript").click();
  await expect(written).toHaveValue(/^\*\*Is it safe\?\*\*/);
  await page.getByLabel("Transcript format").selectOption("jsonl");
  await expect(written).toHaveValue(/^\{"format":"consensus-playground events"/);
});

test("Share exports a comparison as one picture and a transcript for each protocol", async ({ page }) => {
  await page.goto("./#same-failure-three-protocols-the-entry-dies/4");
  await expect(page.locator("playground-story .text")).toContainText("x=2");
  const dialog = await share(page, "Save picture");
  await expect(page.getByRole("img", { name: "A picture of this moment" })).toBeVisible();
  const saving = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save the picture as SVG" }).click();
  const svg = await readFile(await (await saving).path(), "utf8");
  for (const name of ["Raft", "Multi-Paxos", "ZAB"]) expect(svg).toContain(`>${name}</text>`);
  expect(svg).not.toMatch(/var\(|undefined|NaN/);
  await dialog.getByRole("button", { name: "More" }).click();
  await page.getByText("Transcript").click();
  const written = page.getByRole("textbox", { name: "Transcript text" });
  await expect(written).toHaveValue(/### ZAB\n.*consensus compare "/s);
  await expect(page.getByLabel("Transcript format").locator("option")).toHaveCount(2);
});
