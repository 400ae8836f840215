// Vite collects the licence notices of the packages in the pages' bundles, but it bundles workers separately
// and skips them. These plugins add the packages that only a worker uses, such as QuickJS.

import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { normalizePath } from "vite";

/** Matches a module's path up to the folder of the npm package that contains it. */
const PACKAGE = /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/;

/**
 * Returns a package's heading and licence text, in the format of Vite's own notices.
 * @param {string} folder
 */
export function noticeOf(folder) {
  const read = (/** @type {string} */ file) => readFileSync(path.join(folder, file), "utf8").trim();
  const { name, version, license } = JSON.parse(read("package.json"));
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|copying)/i.test(file))
    .map(read);
  return { heading: `## ${name} - ${version} (${license})`, text: texts.join("\n\n") };
}

/**
 * Returns one plugin for the workers' builds and one for the pages' build.
 * @param {string} fileName the file that Vite writes its notices to
 * @returns {Record<"worker" | "page", import("vite").Plugin>}
 */
export function workerLicencesPlugins(fileName) {
  /** @type {Set<string>} */
  const folders = new Set();
  return {
    worker: {
      name: "collect-worker-licences",
      renderChunk(_code, { moduleIds }) {
        for (const id of moduleIds) {
          const [folder] = (!id.startsWith("\0") && PACKAGE.exec(normalizePath(id))) || [];
          if (folder) folders.add(folder);
        }
      },
    },
    page: {
      name: "add-worker-licences",
      generateBundle: {
        order: "post", // after Vite has written its own notices
        handler(_options, bundle) {
          const file = bundle[fileName];
          if (file?.type !== "asset") return;
          const missing = [...folders]
            .sort()
            .map(noticeOf)
            .filter(({ heading }) => !String(file.source).includes(heading));
          file.source += missing.map(({ heading, text }) => `\n${heading}\n\n${text}\n`).join("");
        },
      },
    },
  };
}
