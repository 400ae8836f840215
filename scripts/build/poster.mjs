// The poster is the first scene as static HTML, which the front page shows until the engine has loaded.
//
// Its markup, www/playground/app/poster.html, needs the engine to draw, so it is checked in as a golden file. Its styles are derived
// from the live elements' own styles at build time, so the live scene appears exactly where the poster was.

import { readFileSync } from "node:fs";
import { appStyles } from "../../www/playground/app/app-styles.js";
import { HINT, INTRODUCTION } from "../../www/playground/app/first-screen-text.js";
import { colourRules, pageSizeRules, SIZES } from "../../www/ui/colour.js";
import { escaped } from "../../www/ui/escape.js";
import { base, controls } from "../../www/ui/styles.js";
import { pictureFile } from "../../www/views/pictures/markup.js";
import { asOnStage } from "../../www/views/pictures/stage.js";
import { chipClasses } from "../../www/views/player/chips.js";
import { commandStates, partsOf } from "../../www/views/player/commands.js";
import { stepsOf } from "../../www/views/player/story/story.js";
import { barStyles } from "../../www/views/player/story/story-bar-styles.js";
import { boxOf, computeLayout } from "../../www/views/stage/layout.js";
import { picture } from "../../www/views/stage/picture.js";
import { WITHOUT_TERMS } from "../../www/views/stage/presets.js";
import { at } from "../tools.mjs";
import { headerOf } from "./header.mjs";

/** @import { Frame, Info, RunConstructor } from "../../www/engine/types" */

export const POSTER_FILE = at("www", "playground", "app", "poster.html");

/**
 * The stage's layout depends on its size, so the poster holds a drawing for each common size. The last one whose container
 * query matches is shown, scaled to fit.
 * @type {{ query: string, width: number, height: number, type: keyof typeof SIZES }[]}
 */
const DRAWINGS = [
  { query: "width > 0", width: 390, height: 408, type: "small" },
  { query: "(width < 560px) and (aspect-ratio > 1.2)", width: 390, height: 292, type: "small" },
  { query: "(width < 560px) and (aspect-ratio < 0.95)", width: 412, height: 447, type: "small" },
  { query: "480px < width < 560px", width: 498, height: 346, type: "small" },
  { query: "width >= 560px", width: 704, height: 596, type: "small" },
  { query: "(width >= 740px) and (aspect-ratio < 1.3)", width: 768, height: 632, type: "small" },
  { query: "(width >= 560px) and (aspect-ratio < 1.1)", width: 820, height: 788, type: "small" },
  { query: "(width >= 560px) and (aspect-ratio > 1.3)", width: 1008, height: 728, type: "page" },
  {
    query: "(width >= 560px) and (aspect-ratio > 1.3) and (height < 672px)",
    width: 1008,
    height: 618,
    type: "page",
  },
  {
    query: "(width >= 560px) and (aspect-ratio > 1.3) and (height < 582px)",
    width: 896,
    height: 548,
    type: "page",
  },
  {
    query: "(width >= 560px) and (aspect-ratio > 1.3) and (height < 512px)",
    width: 956,
    height: 478,
    type: "page",
  },
  { query: "(width >= 1280px) and (aspect-ratio > 1.3)", width: 1400, height: 778, type: "large" },
  {
    query: "(width >= 1280px) and (aspect-ratio > 1.3) and (height > 830px)",
    width: 1400,
    height: 896,
    type: "large",
  },
];

/**
 * Plays the first story up to its first caption and returns the poster's markup.
 * @param {RunConstructor} Run
 * @param {string} scenario
 */
export function drawPoster(Run, scenario) {
  const run = Run.fromText(scenario);
  const info = run.info();
  const [first] = stepsOf(info);
  run.seekLine(first.line);
  const frame = run.frame();
  run.free();
  const headline = partsOf(first.text, commandStates(frame))
    .map((part) =>
      part.kind === "entry"
        ? `<span class="${chipClasses(part.state, part.term)}">${escaped(part.text)}</span>`
        : escaped(part.text),
    )
    .join("");
  const invitation = info.story.find(({ kind }) => kind === "invite")?.text ?? "";
  return `<div class="poster" quiet>
${headerOf({ isHeading: true })}
<poster-story role="region" aria-label="Story">
<div class="narration"><p class="text"><b>${headline}</b> <small>${escaped(INTRODUCTION)}</small><span> </span></p></div>
<div class="controls">
<button class="go first" data-press="go">${escaped(invitation)}<svg viewBox="0 0 16 16" aria-hidden="true"><path d="M6 3l5 5-5 5"></path></svg></button>
<hr><div class="links"><p class="note">${escaped(HINT.text)} <a href="${HINT.href}">${escaped(HINT.link)}</a>.</p></div>
</div>
</poster-story>
<main>
${DRAWINGS.map((drawing, n) => drawStage(frame, info, drawing, n)).join("")}</main>
<div class="run"><playground-loading role="status"></playground-loading></div>
</div>
`;
}

/**
 * @param {Frame} frame
 * @param {Info} info
 * @param {(typeof DRAWINGS)[number]} drawing
 * @param {number} n
 */
function drawStage(frame, info, { width, height, type }, n) {
  const [servers, clients] = [frame.nodes, frame.clients].map((list) => list.map(({ name }) => name));
  const layout = computeLayout(frame, WITHOUT_TERMS, width, height, { type: SIZES[type] });
  const scene = { frame, info, at: frame.at, layout, still: true, pointedAt: null, hintsAtCuts: true };
  const targets = [...servers, ...clients].map((name) => {
    const { x, y, w, h } = boxOf(layout, name);
    const box = Object.entries({ x, y, width: w, height: h, rx: servers.includes(name) ? w / 2 : 12 });
    const attrs = Object.fromEntries(box.map(([key, value]) => [key, Math.round(value)]));
    return { key: name, tag: "rect", attrs: { ...attrs, "data-press": name } };
  });
  return pictureFile({
    key: "stage",
    tag: "svg",
    attrs: {
      class: `drawing-${n}`,
      viewBox: `0 0 ${width} ${height}`,
      role: "img",
      "aria-label": `A cluster of ${servers.length} servers`,
    },
    children: [...asOnStage(picture(scene), frame), ...targets],
  });
}

/**
 * Rewrites a shadow root's styles to apply inside an ordinary element.
 * @param {string} selector
 * @param {import("lit").CSSResult[]} sheets
 */
function scoped(selector, ...sheets) {
  const rules = sheets
    .map(({ cssText }) => cssText)
    .join("")
    .replace(/:host\((.+?)\)/g, "&$1")
    .replaceAll(":host", "&")
    .replaceAll("playground-story", "poster-story");
  // :where() adds no specificity, so the rules keep the order of precedence that they have in the live page.
  return `:where(${selector}) {${rules}}`;
}

function posterStyles() {
  const choices = DRAWINGS.map(
    ({ query }, n) =>
      `@container (${query}) { .poster main > svg { display: none; &:where(.drawing-${n}) { display: block; } } }`,
  );
  return [
    `:root { ${colourRules("light")} }`,
    `@media (prefers-color-scheme: dark) { :root { ${colourRules("dark")} } }`,
    `[data-theme="light"] .poster { ${colourRules("light")} }`,
    `[data-theme="dark"] .poster { ${colourRules("dark")} }`,
    pageSizeRules(),
    scoped("poster-story", base, controls, barStyles),
    scoped(".poster", base, controls, ...appStyles),
    ...choices,
  ].join("\n");
}

/**
 * Inserts the poster into the front page, and its generated rules into www/playground/app/poster.css.
 * @type {import("vite").Plugin}
 */
export const posterPlugin = {
  name: "poster",
  enforce: "pre",
  transform: (code, id) => (/\/app\/poster\.css(\?|$)/.test(id) ? `${posterStyles()}\n${code}` : undefined),
  transformIndexHtml: {
    order: "post",
    handler(html, { bundle = {} }) {
      if (!html.includes("<!-- poster -->")) return html;
      const engine = Object.keys(bundle).find((file) => /engine_bg.*\.wasm$/.test(file));
      // The engine takes the longest to arrive, so it mustn't queue behind the page's many small scripts. Its low
      // priority still lets the poster's style sheet go first.
      const attrs = {
        rel: "preload",
        as: "fetch",
        href: `./${engine}`,
        crossorigin: true,
        fetchpriority: "low",
      };
      return {
        html: html.replace("<!-- poster -->", () => readFileSync(POSTER_FILE, "utf8")),
        tags: engine ? [{ tag: "link", attrs, injectTo: "head-prepend" }] : [],
      };
    },
  },
};
