// Generates 404.html, which static hosts serve for unknown URLs. Without it, some hosts return index.html
// instead, even when the request is for a script.

import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { at } from "../tools.mjs";
import { page } from "./pages.mjs";
import { STORY_OF_PAGE } from "./story-of-page.mjs";

/** The script that forwards an altered address of a lesson or a rule. */
const FORWARDER = "not-found.js";

/** @param {import("./make.mjs").Site} site */
export function writeNotFound(site) {
  const root = site.address || "/"; // the page is served at any depth, so its links can't be relative
  const about = {
    title: "Page not found",
    description: "The link may have been truncated or changed.",
    file: "404.html",
    picture: "preview.png",
  };
  const body = `    <main>
      <h1>${about.title}</h1>
      <p class="lead">${about.description} If it contains <code>%23</code>, try replacing that with <code>#</code>.</p>
      <p class="open"><a class="go" href="${root}">Open the playground</a></p>
    </main>`;
  writeFileSync(path.join(site.out, about.file), page(about, body, root, site, [FORWARDER]));

  const forwarder = readFileSync(at("scripts", "site", "files", FORWARDER), "utf8");
  writeFileSync(path.join(site.out, FORWARDER), STORY_OF_PAGE + forwarder);
}
