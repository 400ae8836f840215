// What the build does for the site's typeface, besides bundling it: preloading it, and distributing its licence.

import { readFileSync } from "node:fs";
import { at } from "../tools.mjs";

/** The folder with the font, its style sheet and its licence. */
export const FONT_FOLDER = at("www", "ui", "font");

/** Matches the font's file name in a build. */
export const BUILT_FONT = /\binter-[\w-]+\.woff2$/;

/**
 * Returns the tag that downloads the font in parallel with the style sheet that names it.
 * @param {string} href
 */
export const fontPreload = (href) =>
  `<link rel="preload" as="font" type="font/woff2" href="${href}" crossorigin>`;

/**
 * @param {string} licences the file that Vite writes its licence notices to
 * @returns {import("vite").Plugin}
 */
export function fontPlugin(licences) {
  return {
    name: "font",
    transformIndexHtml: {
      order: "post",
      handler(html, { path, bundle = {} }) {
        // The front page's poster shares a slow connection with the engine, and a preload would make it paint later.
        if (path === "/index.html") return html;

        const font = Object.keys(bundle).find((file) => BUILT_FONT.test(file));
        return font ? html.replace('<link rel="stylesheet"', `${fontPreload(`./${font}`)}\n    $&`) : html;
      },
    },
    generateBundle: {
      order: "post", // after Vite has written its own notices
      handler(_options, bundle) {
        const notices = bundle[licences];
        const text = readFileSync(`${FONT_FOLDER}/LICENSE.txt`, "utf8").trim();
        if (notices?.type === "asset") notices.source += `\n## Inter (OFL-1.1)\n\n${text}\n`;
      },
    },
  };
}
