// Tests the single-file build, opened from disk without a network.

import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { expect } from "@playwright/test";
import { ONE_FILE, oneFile } from "../../../scripts/site/one-file/build.mjs";
import {
  openFirstStory,
  openSandboxTab,
  playToOffer,
  proceed,
  ruleLine,
  server,
  servers,
  step,
} from "../support/cluster.js";
import { loadedFonts } from "../support/fonts.js";
import { controlledContext, playUntil } from "../support/playback.js";
import { freshTest as test } from "../support/reused-page.js";

const LESSON = "a-split-vote-elects-nobody";

let address = "";

test.describe.configure({ mode: "default" }); // build the file once, not once per worker

test.beforeAll(async ({ browserName }) => {
  const folder = fileURLToPath(new URL(`../../../target/one-file/${browserName}/`, import.meta.url));
  const text = await oneFile("");
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, ONE_FILE), text);
  address = pathToFileURL(path.join(folder, ONE_FILE)).href;
});

/** Opens the file offline, and records any network requests and errors. */
async function openFile(browser, browserName, fragment = "") {
  const offline = browserName === "chromium"; // Firefox isn't put offline, so there we only count requests
  const page = await (await controlledContext(browser, { offline })).newPage();
  const problems = [];
  page.on("request", (request) => /^(file|blob|data):/.test(request.url()) || problems.push(request.url()));
  page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
  await page.goto(address + fragment);
  return { page, problems };
}

test("a lesson plays to the end and is marked as done in the course", async ({ browser, browserName }) => {
  const { page, problems } = await openFile(browser, browserName, `#${LESSON}`);
  await expect(servers(page)).toHaveCount(4);
  await expect.poll(() => loadedFonts(page)).toContain("Inter");
  await proceed(page);
  await playUntil(page, step(page), /^Step 2 /);
  await page.getByLabel("Story step").selectOption({ index: 5 });
  await expect(step(page)).toHaveText(/^Step 6 /);
  await proceed(page);
  await playToOffer(page, "Next lesson");
  await page.setViewportSize({ width: 1600, height: 900 }); // room for the chapter in the breadcrumb
  await page.getByRole("link", { name: "Leader election" }).click();
  await expect(page.getByRole("heading", { name: "All lessons" })).toBeVisible();
  const done = page.getByRole("link", { name: /A split vote/ });
  await expect(done).toHaveAttribute("data-state", "done");
  await page.getByRole("link", { name: "Three servers tolerate one crash" }).click();
  await expect(servers(page)).toHaveCount(3);
  await page.getByRole("link", { name: "Write your own" }).click();
  await expect(page.getByRole("heading", { name: "Write your own needs the full site" })).toBeVisible();
  await page.goto(`${address}?licences`);
  await expect(page.getByText("Permission is hereby granted").first()).toBeVisible();
  expect(problems).toEqual([]);
  await page.context().close();
});

test("the single file can run a search and switch protocols", { tag: "@full" }, async ({
  browser,
  browserName,
}) => {
  const text = encodeURIComponent("consensus 1\nprotocol raft\n");
  const { page, problems } = await openFile(browser, browserName, `#text2=${text}`);
  await expect(server(page, "n1")).toBeVisible();
  await openSandboxTab(page, "Rules");
  await ruleLine(page, "up-to-date-log").click();
  await page.getByRole("tabpanel").getByRole("button", { name: "Show what breaks" }).click();
  await page.getByRole("button", { name: "Answer", exact: true }).click();
  await page.getByRole("button", { name: "Search for another run" }).click();
  await playUntil(page, page.getByRole("region", { name: "Question" }), "Raft without");
  await openFirstStory(page, "ZAB");
  await playUntil(page, page.getByRole("button", { name: /^n\d (.*, )?leading[,.]/ }));
  expect(problems).toEqual([]);
  await page.context().close();
});

test("Share warns that the file's links only work locally", async ({ browser, browserName }) => {
  const { page, problems } = await openFile(browser, browserName, `#${LESSON}`);
  await page.getByRole("button", { name: "Share" }).click();
  const share = page.getByRole("dialog", { name: "Share", exact: true });
  await expect(share).toContainText("its links only work on this computer");
  await share.getByRole("button", { name: "More" }).click();
  await expect(share).toContainText("a phone can't open it from a QR code");
  await expect(share.getByRole("button", { name: "Present" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Copy embed code" })).toHaveCount(0);
  expect(problems).toEqual([]);
  await page.context().close();
});
