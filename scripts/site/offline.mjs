// Adds offline support to the site: a service worker with a list of files to precache, and a script in each
// page that registers it after the first click or key press.

import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { filesIn } from "../files.mjs";
import { at, hashOf } from "../tools.mjs";
import { STORY_OF_PAGE } from "./story-of-page.mjs";

const WORKER = "offline-worker.js";
const STARTER = "offline.js";
/**
 * Pages that don't register the worker: one is embedded in other sites, and the other is served at any URL.
 */
const WITHOUT_WORKER = ["embed.html", "404.html"];
/** Files that are cached only once they have been requested. */
const CACHED_ON_DEMAND =
  /^404\.html$|^rules\/|\/preview\.png$|^preview\.png$|\/\d+\.svg$|\.md$|^_headers$|^\./;

/** @param {import("./make.mjs").Site} site */
export function addOfflineSupport({ out }) {
  const source = (name) => readFileSync(at("scripts", "site", "files", name), "utf8");
  writeFileSync(path.join(out, STARTER), source(STARTER));
  const files = filesIn(out);
  for (const file of files.filter((name) => name.endsWith(".html") && !WITHOUT_WORKER.includes(name))) {
    const up = "../".repeat(file.split("/").length - 1) || "./";
    const html = readFileSync(path.join(out, file), "utf8");
    const script = `<script type="module" src="${up}${STARTER}"></script>`;
    writeFileSync(path.join(out, file), html.replace("</head>", `  ${script}\n  </head>`));
  }
  const precached = files.filter((file) => !CACHED_ON_DEMAND.test(file));
  const onDemand = files.filter((file) => CACHED_ON_DEMAND.test(file));
  const contents = precached.map((file) => readFileSync(path.join(out, file)));
  const worker = STORY_OF_PAGE + source(WORKER);
  // A changed worker starts with a new cache too, so that it doesn't inherit an earlier one's mistakes.
  const version = hashOf(worker, ...contents).slice(0, 12);
  const list = `globalThis.precache = ${JSON.stringify({ version, files: ["./", ...precached], onDemand }, null, 2)};\n\n`;
  writeFileSync(path.join(out, WORKER), list + worker);
}
