// Counts the gzipped bytes that a default figure downloads, including what it loads later so that it can be printed.

import { countingServer } from "../../tests/browser/support/static-server.js";
import { at } from "../tools.mjs";
import { atMost } from "./measure.mjs";

const CAPTION = "A leader is elected.";
const STORY = `consensus 1\nprotocol raft\nservers 5\nat 1s\ncaption "${CAPTION}"\nstop\ncrash leader\nrun 1s\n`;
/** The element loads only these. The iframe's page adds its markup, styles and typeface. */
const ELEMENT_FILES = /\.(js|wasm)$/;

/**
 * @param {import("./measure.mjs").Table} table
 * @param {import("@playwright/test").Page} page
 */
export async function measureFigure(table, page, folder = at("www", "dist")) {
  const site = await countingServer(folder);
  await page.goto(`${site.address}embed.html#text7=${encodeURIComponent(STORY)}`);
  await page.getByText(CAPTION).first().waitFor({ state: "attached" });
  await page.waitForLoadState("networkidle");
  await site.close();

  const files = [...new Map(site.served.map(({ path, zipped }) => [path, zipped]))];
  const matching = (/** @type {RegExp} */ pattern) => files.filter(([path]) => pattern.test(path));
  const kilobytes = (/** @type {RegExp} */ pattern) =>
    matching(pattern).reduce((sum, [, zipped]) => sum + zipped, 0) / 1e3;

  table.row("the element", kilobytes(ELEMENT_FILES), "kB", atMost(1050));
  table.row("  engine", kilobytes(/\.wasm$/), "kB");
  table.row(`  ${matching(/\.js$/).length} scripts`, kilobytes(/\.js$/), "kB");
  table.row("an iframe", kilobytes(/./), "kB");
}
