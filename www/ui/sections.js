// The site's sections and the header's icons. The live page renders its header with Lit
// (playground/app/top-bar.js), and the static pages get theirs at build time (scripts/build/header.mjs).
// Both are made from this data and styled by header.css.

import { courseUrl, landingUrl, playgroundUrl, writePageUrl } from "./urls.js";

/** @typedef {"learn" | "play" | "rules" | "sandbox" | "write" | "cluster"} SectionKey */

export const SITE_NAME = "Consensus Playground";
export const SANDBOX_HREF = playgroundUrl("?play=sandbox");

/** @type {{ key: SectionKey, name: string, href: string }[]} */
export const SECTIONS = [
  { key: "learn", name: "Learn", href: courseUrl() },
  { key: "play", name: "Play", href: landingUrl("play") },
  { key: "rules", name: "Rules", href: playgroundUrl("?play=rules") },
  { key: "sandbox", name: "Sandbox", href: SANDBOX_HREF },
  { key: "write", name: "Write your own", href: writePageUrl() },
  { key: "cluster", name: "Your cluster", href: landingUrl("cluster") },
];

/** Opens the list of questions, with the focus in the search field. */
export const SEARCH_HREF = courseUrl("search");

/** SVG paths on a 16 × 16 grid. */
export const ICONS = {
  menu: "M1 3.5h14M1 8h14M1 12.5h14",
  theme: "M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1zm0 1.5v11a5.5 5.5 0 0 1 0-11z",
  search: "M11.5 6.5a5 5 0 1 1-10 0a5 5 0 0 1 10 0M10.2 10.2l4.3 4.3",
  open: "M3.5 6l4.5 4.5L12.5 6",
};
