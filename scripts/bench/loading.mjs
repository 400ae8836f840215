// Measures a cold visit to the front page over a slow connection: when the poster is painted, and when the live scene
// starts. The server does the throttling, because the browser's own throttling doesn't cover workers.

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
  const slow = await medianVisit(browser, files, { megabits: 1.6, roundTripMs: 150 });
  table.row("1.6 Mbit/s, 150 ms: first paint", slow.paintedAt, "ms", atMost(1_000));
  table.row("  live scene", slow.liveAt, "ms");
  const fast = await medianVisit(browser, files, { megabits: 10, roundTripMs: 40 });
  table.row("10 Mbit/s, 40 ms: first paint", fast.paintedAt, "ms");
  table.row("  live scene", fast.liveAt, "ms", atMost(1_200));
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
 * @param {import("@playwright/test").Browser} browser
 * @param {Map<string, Buffer>} files
 * @param {Connection} connection
 */
async function medianVisit(browser, files, connection) {
  const server = throttledServer(files, connection);
  await new Promise((resolve) => server.listen(0, "127.0.0.1", () => resolve(null)));
  const visits = [];
  for (let n = 0; n < VISITS; n += 1) {
    const page = await browser.newPage();
    await page.goto(`http://127.0.0.1:${server.address().port}/`, { waitUntil: "commit" });
    const live = await page.waitForFunction(
      () => document.querySelector("consensus-app")?.stage?.view && performance.now(),
    );
    const paint = await page.waitForFunction(
      () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime,
    );
    visits.push({ liveAt: await live.jsonValue(), paintedAt: await paint.jsonValue() });
    await page.close();
  }
  server.close();
  server.closeAllConnections();
  const median = (/** @type {"liveAt" | "paintedAt"} */ key) =>
    visits.map((visit) => visit[key]).sort((a, b) => a - b)[VISITS >> 1];
  return { liveAt: median("liveAt"), paintedAt: median("paintedAt") };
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
    response.writeHead(200, { ...headersOf(file), "Content-Type": type, "Content-Encoding": "gzip" });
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
