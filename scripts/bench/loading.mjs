// Measures cold visits to the front page and to an article over a slow connection: when a picture is painted, and when
// it comes alive. The server does the throttling, because the browser's own throttling doesn't cover workers.

import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { headersOf } from "../build/headers.mjs";
import { at, urlPath } from "../tools.mjs";
import { atMost } from "./measure.mjs";

/** @typedef {{ megabits: number, roundTripMs: number }} Connection */

const VISITS = 3;
const CHUNK_BYTES = 4_000;
const SLOW = { megabits: 1.6, roundTripMs: 150 };
const FAST = { megabits: 10, roundTripMs: 40 };
/** An author's page, which doesn't get the site's headers. */
const ARTICLE = "/post.html";
const PHONE = { width: 390, height: 664 };
/** @type {Record<string, string>} */
const TYPES = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
  ".woff2": "font/woff2",
};

/**
 * @param {import("./measure.mjs").Table} table
 * @param {import("@playwright/test").Browser} browser
 */
export async function measureLoading(table, browser, folder = at("www", "dist")) {
  const files = gzipAll(folder);
  const slow = await medianVisit(files, SLOW, (site) => visitFrontPage(browser, site));
  table.row("1.6 Mbit/s, 150 ms: first paint", slow.paintedAt, "ms", atMost(1_000));
  table.row("  live scene", slow.liveAt, "ms");
  const fast = await medianVisit(files, FAST, (site) => visitFrontPage(browser, site));
  table.row("10 Mbit/s, 40 ms: first paint", fast.paintedAt, "ms");
  table.row("  live scene", fast.liveAt, "ms", atMost(1_200));

  const code = await withServer(files, FAST, (site) => embedCode(browser, site));
  const article = `<!doctype html><meta name="viewport" content="width=device-width"><h1>Raft</h1>${code}<p>The end.</p>`;
  files.set(ARTICLE, gzipSync(article));
  const figure = await medianVisit(files, SLOW, (site) => visitArticle(browser, site));
  table.row("A figure on a phone, 1.6 Mbit/s, 150 ms: picture", figure.paintedAt, "ms", atMost(1_500));
  table.row("  live figure", figure.liveAt, "ms");
  table.row("  movement of the text below it", figure.moved, "px", atMost(0));
}

/** @param {string} folder */
function gzipAll(folder) {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name));
  return new Map(files.map((file) => [`/${urlPath(folder, file)}`, gzipSync(readFileSync(file))]));
}

/**
 * @template T
 * @param {Map<string, Buffer>} files
 * @param {Connection} connection
 * @param {(site: string) => Promise<T>} work
 */
async function withServer(files, connection, work) {
  const server = throttledServer(files, connection);
  await new Promise((resolve) => server.listen(0, "127.0.0.1", () => resolve(null)));
  try {
    return await work(`http://127.0.0.1:${server.address().port}`);
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

/**
 * Returns the median of each measurement.
 * @param {Map<string, Buffer>} files
 * @param {Connection} connection
 * @param {(site: string) => Promise<Record<string, number>>} visit
 */
async function medianVisit(files, connection, visit) {
  const visits = [];
  for (let n = 0; n < VISITS; n += 1) visits.push(await withServer(files, connection, visit));

  const median = (/** @type {string} */ key) =>
    visits.map((one) => one[key]).sort((a, b) => a - b)[VISITS >> 1];
  return Object.fromEntries(Object.keys(visits[0]).map((key) => [key, median(key)]));
}

/**
 * @param {import("@playwright/test").Browser} browser
 * @param {string} site
 */
async function visitFrontPage(browser, site) {
  await using page = await browser.newPage();
  await page.goto(site, { waitUntil: "commit" });
  const live = await page.waitForFunction(
    () => document.querySelector("consensus-app")?.stage?.view && performance.now(),
  );
  const paint = await page.waitForFunction(
    () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime,
  );
  return { liveAt: await live.jsonValue(), paintedAt: await paint.jsonValue() };
}

/**
 * Returns the code that Share writes for a lesson.
 * @param {import("@playwright/test").Browser} browser
 * @param {string} site
 */
async function embedCode(browser, site) {
  await using page = await browser.newPage();
  await page.goto(`${site}/#a-majority-is-not-enough-for-an-entry-of-an-older-term/2`);
  await page.locator("playground-story .text").first().waitFor();
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("button", { name: "Show the embed code" }).click();
  const code = await page.getByLabel("Paste this into your page").inputValue();
  return code.replace("/consensus/embed.js", "/embed.js");
}

/**
 * @param {import("@playwright/test").Browser} browser
 * @param {string} site
 */
async function visitArticle(browser, site) {
  await using page = await browser.newPage({ viewport: PHONE });
  await page.goto(site + ARTICLE, { waitUntil: "commit" });
  const painted = await page.waitForFunction(() => {
    const isPainted =
      document.images[0]?.naturalWidth && performance.getEntriesByName("first-contentful-paint")[0];
    const top = document.querySelector("body > p")?.offsetTop;
    return isPainted && top && { at: performance.now(), top };
  });
  const live = await page.waitForFunction(
    () => document.querySelector("consensus-playground").figure?.isWaiting === false && performance.now(),
  );

  const { at, top } = await painted.jsonValue();
  const moved = Math.abs((await page.locator("body > p").evaluate(({ offsetTop }) => offsetTop)) - top);
  return { paintedAt: at, liveAt: await live.jsonValue(), moved };
}

/**
 * Delays each response by one round trip, and shares the bandwidth equally between the responses in progress.
 * @param {Map<string, Buffer>} files
 * @param {Connection} connection
 */
function throttledServer(files, { megabits, roundTripMs }) {
  let freeAt = 0;
  return createServer(async ({ url = "/" }, response) => {
    const file = url === "/" ? "/index.html" : url;
    const body = files.get(file);
    await sleep(roundTripMs);
    if (!body) return response.writeHead(404).end();
    const type = TYPES[path.extname(file)] ?? "application/octet-stream";
    const headers = file === ARTICLE ? {} : headersOf(file);
    response.writeHead(200, { ...headers, "Content-Type": type, "Content-Encoding": "gzip" });
    for (let start = 0; start < body.length && !response.destroyed; start += CHUNK_BYTES) {
      const chunk = body.subarray(start, start + CHUNK_BYTES);
      // Timers fire late, so the link may catch up by a few milliseconds.
      freeAt = Math.max(freeAt, performance.now() - 5) + (chunk.length * 8) / (megabits * 1000);
      if (freeAt > performance.now()) await sleep(freeAt - performance.now());
      response.write(chunk);
    }
    response.end();
  });
}
