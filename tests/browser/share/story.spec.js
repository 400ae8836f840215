// The path from a run to a figure on the author's own site.

import { readFile } from "node:fs/promises";
import { unzipSync } from "fflate";
import { startThirdPartySite } from "../figures/third-party-site.js";
import { violations } from "../support/axe.js";
import { open, ruleLine, share } from "../support/cluster.js";
import { playToStop, runElement, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";
import { typeOf } from "../support/static-server.js";

test.use({ asksOthers: true });

const PARTITION = `consensus 1
protocol raft
servers 5
clients 2
seed 16
option election-timeout-max 1200ms
auto-retry off
open at 4s
at 1s partition n4 n5 c1 | n1 n2 n3 c2
submit c1 -> n5 set x=1
at 2400ms submit c2 -> n3 set x=2
at 2900ms heal
`;
/** GitHub Pages runs Jekyll by default, which leaves these files and folders out of the site. */
const SKIPPED_BY_JEKYLL = /(^|\/)[_.#~]|~$/;

const steps = (dialog) => dialog.getByRole("list", { name: "Steps" }).locator(".step");

async function sharePartition(page) {
  await open(page, `#text=${encodeURIComponent(PARTITION)}`);
  const dialog = await share(page);
  await expect(steps(dialog)).toHaveCount(12);
  return dialog;
}

async function reword(dialog, step, caption) {
  await steps(dialog)
    .nth(step - 1)
    .getByTitle("Show and reword this step")
    .click();
  await dialog.getByLabel(`Caption of step ${step}`).fill(caption);
}

/** Presses a button that saves a file, and returns the file's name and contents. */
async function save(page, name) {
  const saving = page.waitForEvent("download");
  await page.getByRole("button", { name }).click();
  const file = await saving;
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

test("a run becomes a captioned figure on a static site that hosts the player itself", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const dialog = await sharePartition(page);
  await reword(dialog, 4, "Now there are two leaders.");
  await settled(page);
  await expect(dialog.locator("consensus-playground playground-story")).toContainText(
    "Now there are two leaders.",
  );
  expect(await violations(page)).toEqual([]);

  await dialog.getByRole("button", { name: "Copy embed code" }).click();
  await expect(dialog).toContainText("Copied.");
  const snippet = await page.evaluate(() => navigator.clipboard.readText());
  await expect(dialog.getByLabel("Paste this into your page")).toHaveValue(snippet);
  const { bytes } = await save(page, "Download the player");
  console.log(`the player is ${Math.round(bytes.length / 1000)} kB`);

  const site = await startThirdPartySite();
  const files = unzipSync(bytes);
  expect(Object.keys(files).filter((name) => SKIPPED_BY_JEKYLL.test(name))).toEqual([]);
  for (const [name, file] of Object.entries(files))
    site.put(`/${name}`, Buffer.from(file), { "Content-Type": typeOf(name) });
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));
  await page.goto(site.put("/posts/raft.html", `<!doctype html><title>Raft</title>${snippet}`));

  const figure = page.locator("consensus-playground");
  for (const [step, caption] of [
    [4, "Now there are two leaders."],
    [12, "x=2 survives."],
  ]) {
    await figure.evaluate((element, step) => element.goToStep(step), step);
    await expect(figure.locator("playground-story")).toContainText(caption);
  }
  await figure.evaluate((element) => element.removeAttribute("show"));
  await settled(figure);
  await expect(figure.getByRole("link")).toHaveCount(0);

  await page.goto(`${site.origin}/consensus/embed.html${/link="(.*?)"/.exec(snippet)[1]}`);
  await expect(figure.locator("playground-story")).toContainText("1 of 12");
  await settled(figure);
  await expect(figure.getByRole("link")).toHaveCount(0);
  expect(requests.filter((url) => !url.startsWith(site.origin))).toEqual([]);
  await page.goto("about:blank");
  await site.close();
});

test("a story's list of events goes on after its last step", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, `#text=${encodeURIComponent(PARTITION.replace("open at 4s", "open at 6s"))}`);
  const dialog = await share(page, "More");
  await expect(steps(dialog).first()).toBeVisible();
  await dialog.getByText("Transcript", { exact: true }).click();
  await dialog.getByLabel("Transcript format").selectOption("jsonl");
  await dialog.getByRole("button", { name: "Copy the transcript" }).click();
  await expect(dialog).toContainText("Copied the transcript.");

  const copied = await page.evaluate(() => navigator.clipboard.readText());
  const { position } = await runElement(page).evaluate(({ player }) => player.frame);
  expect(JSON.parse(copied.trim().split("\n").at(-1)).position).toBe(position);
});

test("Share says so if the story ends before the last action", async ({ page }) => {
  await open(page, `#text=${encodeURIComponent(PARTITION.replace("open at 4s", "open at 2s"))}`);
  const dialog = await share(page);
  await expect(dialog).toContainText("This story ends before your last action.");

  await dialog.getByRole("button", { name: "This moment", exact: true }).click();
  await expect(dialog).not.toContainText("This story ends");
});

test("an untouched cluster is shared as a live figure, unless it gets a caption", async ({ page }) => {
  await open(page, "?play=sandbox");
  const dialog = await share(page, "Show the embed code");
  const submit = dialog.locator("consensus-playground").getByRole("button", { name: "Submit x=1" });
  await expect(submit).toBeAttached();
  await expect(dialog.getByLabel("Paste this into your page")).toHaveValue(/caption transport actions"/);

  await dialog.getByLabel("Caption").fill("Nobody leads yet.");
  await expect(dialog.locator("consensus-playground")).toContainText("Nobody leads yet.");
});

test("edits survive a reload and a fresh proposal, and a shared story can be edited again", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const dialog = await sharePartition(page);
  await reword(dialog, 2, "The network splits.");
  await dialog.getByRole("button", { name: "Remove step 1", exact: true }).click();
  await dialog.getByRole("button", { name: "more event" }).last().click();
  await dialog.getByRole("button", { name: /^n4 truncates/ }).click();
  await expect(dialog.getByLabel("Caption of step 11")).toHaveValue(/^n4 truncates/);
  await dialog.getByRole("button", { name: "Propose afresh" }).click();
  await expect(steps(dialog).first()).not.toContainText("The network splits.");
  await dialog.getByRole("button", { name: "Restore previous steps" }).click();
  await settled(page);
  await page.reload();
  await settled(page);

  await share(page, "Copy link");
  await expect(dialog.getByRole("status").first()).toContainText("only work on this computer");
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.goto("about:blank");
  await open(page, new URL(link).hash);
  await expect(page.locator("playground-story")).toContainText("The network splits.");

  await share(page);
  await expect(steps(dialog)).toHaveCount(12);
  await expect(steps(dialog).first()).toContainText("The network splits.");
});

test("the story is saved as a strip and as a GIF, which can be cancelled", async ({ page }) => {
  const dialog = await sharePartition(page);
  await dialog.getByLabel("Title").fill("Split brain");
  for (const name of ["Save picture", "All steps"]) await dialog.getByRole("button", { name }).click();
  await expect(dialog.getByRole("img", { name: "A picture of all steps" })).toBeVisible();
  const strip = await save(page, "Save the picture as SVG");
  expect(String(strip.bytes)).toMatch(/Split brain.*Two leaders.*12 of 12/s);

  await dialog.getByRole("button", { name: "Save animation" }).click();
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await expect(dialog.getByRole("progressbar")).toBeHidden();

  for (let left = 12; left > 2; left -= 1)
    await dialog.getByRole("button", { name: "Remove step 1", exact: true }).click();
  const gif = await save(page, "Save animation");
  expect(gif.name).toBe("split-brain.gif");
  expect([gif.bytes.toString("latin1", 0, 6), gif.bytes.readUInt16LE(6)]).toEqual(["GIF89a", 1280]);
});

test("on a public address, two clicks copy the embed code for a story", async ({
  page,
  context,
  baseURL,
}) => {
  // Browsers resolve *.localhost to this machine.
  const site = baseURL.replace("127.0.0.1", "blog.localhost");
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto(`${site}#text=${encodeURIComponent(PARTITION)}`);
  await settled(page);

  const dialog = await share(page, "Copy embed code");
  await expect(dialog).toContainText("Copied.");
  const snippet = await page.evaluate(() => navigator.clipboard.readText());
  expect(snippet).toContain(`<iframe src="${site}embed.html?show=servers+logs+`);
  expect(snippet).toContain("#raft-a-partition-two-leaders");

  await page.goto(/src="(.+?)"/.exec(snippet)[1]);
  await expect(page.locator("playground-figure")).toContainText("1 of 12");
});

test("acting on a shared story keeps its captions, and a replay asks before it drops them", async ({
  page,
}) => {
  const story = `${PARTITION.replace("open at 4s\n", "")}caption "My own words."\nstop\n`;
  await open(page, `?sandbox#text=${encodeURIComponent(story)}`);
  await playToStop(page);
  await page.getByRole("button", { name: /^Submit( to leader)?$/ }).click();

  const dialog = await share(page);
  await expect(steps(dialog).first()).toContainText("My own words.");
  await dialog.getByRole("button", { name: "Close" }).click();

  await page.getByRole("tab", { name: "Rules" }).click();
  const rule = ruleLine(page, "term-survives-crash");
  for (const [choice, isOn] of [
    ["Cancel", true],
    ["Replay", false],
  ]) {
    await rule.click();
    await page.getByRole("dialog").getByRole("button", { name: choice }).click();
    await settled(page);
    await expect(rule).toBeChecked({ checked: isOn });
  }
});
