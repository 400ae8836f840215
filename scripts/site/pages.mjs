// The parts that the site's pages share: the HTML skeleton, the style sheet, and link preview tags and
// images.

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { colourRules, sizeRules } from "../../www/ui/colour.js";
import { escaped } from "../../www/ui/escape.js";
import { bandShapes } from "../../www/views/pictures/band.js";
import { placed, svgImage } from "../../www/views/pictures/image.js";
import { pictureFile } from "../../www/views/pictures/markup.js";
import { stageShapes } from "../../www/views/pictures/stage.js";
import { firstStoryFile } from "../build/course.mjs";
import { metaPolicy } from "../build/csp.mjs";
import { BUILT_FONT, FONT_FOLDER, fontPreload } from "../build/font.mjs";
import { headerOf } from "../build/header.mjs";
import { SECTION_PAGES } from "../build/landing-pages.mjs";
import { withQuestionPages } from "../build/question-list.mjs";
import { momentOf, openRun, pngOf } from "../picture/draw.mjs";
import { at, readText } from "../tools.mjs";

/** @import { Site } from "./make.mjs" */

export const NAME = "Consensus Playground";
/** The layout size of a link preview image, in pixels. The PNG is rendered at twice this size. */
const PREVIEW = { width: 600, height: 315 };
/** Search engines truncate descriptions at about this many characters. */
const MAX_DESCRIPTION = 160;

/**
 * A page's title, description and preview.
 * @typedef {object} PageMetadata
 * @property {string} title
 * @property {string} description
 * @property {string} file the page's path, relative to the site root
 * @property {string} picture the preview image's path, relative to the site root
 * @property {string} [section] the section to mark in the header
 */

/**
 * Returns a page's canonical link tag, or no tags if the site's URL is unknown.
 * @param {string} address
 * @param {string} file
 */
export function canonicalLink(address, file) {
  return address ? [`<link rel="canonical" href="${escaped(address + file)}">`] : [];
}

/** Tells the playground where to find the standalone lesson pages. See www/playground/share/site-address.js. */
export const LESSON_PAGES = `<meta name="lesson-pages" content="./lessons/">`;

/**
 * Returns the tags that search engines and link previews use.
 * @param {PageMetadata} about
 * @param {Site} site
 */
export function previewTags({ title, description, file, picture }, { address }) {
  const tags = [
    ["og:type", "article"],
    ["og:site_name", NAME],
    ["og:title", title],
    ["og:description", description],
    ...(address
      ? [
          ["og:url", address + file],
          ["og:image", address + picture],
          ["og:image:width", PREVIEW.width * 2],
          ["og:image:height", PREVIEW.height * 2],
          ["og:image:alt", title],
        ]
      : []),
  ].map(([name, value]) => `<meta property="${name}" content="${escaped(String(value))}">`);
  const card = `<meta name="twitter:card" content="summary_large_image">`;
  return [...canonicalLink(address, file), ...tags, card].join("\n    ");
}

/** Returns the path of the playground's font, relative to the site root. */
function fontPath() {
  return `assets/${readdirSync(at("www", "dist", "assets")).find((file) => BUILT_FONT.test(file))}`;
}

/**
 * Wraps a body in a complete HTML page.
 * @param {PageMetadata} about
 * @param {string} body
 * @param {string} up the path from the page to the site root
 * @param {Site} site
 * @param {string[]} scripts additional scripts, relative to the site root
 */
export function page(about, body, up, site, scripts = []) {
  const modules = [...scripts, "embed.js", "header.js"].map(
    (file) => `<script type="module" src="${up}${file}"></script>`,
  );
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <meta http-equiv="Content-Security-Policy" content="${escaped(metaPolicy)}">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="darkreader-lock">
    <title>${escaped(about.title)} · ${NAME}</title>
    <meta name="description" content="${escaped(about.description)}">
    ${previewTags(about, site)}
    <link rel="icon" href="${up}icon.svg" type="image/svg+xml">
    ${fontPreload(up + fontPath())}
    <link rel="stylesheet" href="${up}site.css">
    ${modules.join("\n    ")}
  </head>
  <body>
${headerOf({ section: about.section, root: up })}
${body}
  </body>
</html>
`;
}

/**
 * Shortens a description at a word boundary.
 * @param {string} text
 */
export function truncate(text) {
  return text.length > MAX_DESCRIPTION ? `${text.slice(0, text.lastIndexOf(" ", MAX_DESCRIPTION))} …` : text;
}

/**
 * Describes a step's picture for screen readers.
 * @param {import("../../www/engine/types").Frame} frame
 */
export function altText({ nodes }) {
  return nodes
    .map(({ name, up, role, cells }) => {
      const log = cells.map(({ text }) => text).join(", ");
      return `${name}: ${up ? role : "down"}${log && `, log ${log}`}`;
    })
    .join("; ");
}

/**
 * Draws a link preview image, with a headline below the servers. Unlike a card, it has a fixed size.
 * @param {import("../../www/views/pictures/image.js").PictureInput} moment
 * @param {string} claim the headline
 */
export function previewOf(moment, claim) {
  const { width, height } = PREVIEW;
  const band = bandShapes({ caption: claim, notes: [{ text: NAME, colour: "dim" }], moment }, width);
  const stage = stageShapes(moment, width, height - band.height, false);

  const shapes = [...stage.shapes, placed("band", 0, stage.height, band.shapes)];
  return pngOf(pictureFile(svgImage(width, height, claim, shapes, "light")));
}

/**
 * Writes the style sheet for the generated pages, using the playground's colours and font.
 * @param {Site} site
 */
export function writeStyles({ out }) {
  const sheets = [
    at("www", "ui", "header.css"),
    at("scripts", "site", "site.css"),
    at("scripts", "site", "question.css"),
  ];
  const own = sheets.map((file) => readFileSync(file, "utf8")).join("\n");
  const font = readFileSync(path.join(FONT_FOLDER, "font.css"), "utf8").replace("inter.woff2", fontPath());
  const dark = `@media screen and (prefers-color-scheme: dark) { :root { ${colourRules("dark")} } }`;
  const small = `@media (max-width: 1099px) { :root { ${sizeRules("small")} } }`;
  writeFileSync(
    path.join(out, "site.css"),
    `:root { ${colourRules("light")}${sizeRules("page")} }\n${dark}\n${small}\n${font}\n${own}`,
  );
}

/**
 * Adds link previews to the playground and the sections' pages, and a <noscript> fallback to the playground.
 * Links to the rules' stories become links to their pages.
 * @param {Site} site
 */
export async function describeAppPages(site) {
  const moment = momentOf(await openRun({ text: readText(firstStoryFile()) }), "2");
  const picture = "preview.png";
  writeFileSync(
    path.join(site.out, picture),
    await previewOf(moment, "The servers have to agree. You decide what goes wrong."),
  );
  const noscript = `<noscript><p>Without JavaScript, you can still read <a href="./about.html">about the playground</a> and browse <a href="./course.html">the course</a>.</p></noscript>`;
  for (const file of ["index", ...SECTION_PAGES].map((name) => `${name}.html`)) {
    const name = path.join(site.out, file);
    const html = withQuestionPages(readFileSync(name, "utf8"));
    const [, title] = /<title>(.*?)<\/title>/.exec(html) ?? [];
    const [, description] = /<meta name="description" content="(.*?)">/.exec(html) ?? [];
    const tags = previewTags({ title, description, file: file === "index.html" ? "" : file, picture }, site);
    const withTags = html.replace("</head>", `  ${tags}\n    ${LESSON_PAGES}\n  </head>`);
    writeFileSync(
      name,
      file === "index.html" ? withTags.replace("</body>", `  ${noscript}\n  </body>`) : withTags,
    );
  }
}
