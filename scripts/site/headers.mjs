// Writes the configuration files for static hosts: `_headers` for Netlify, Cloudflare Pages and similar
// hosts, and `.nojekyll` for GitHub Pages.

import { writeFileSync } from "node:fs";
import path from "node:path";
import { SECTION_PAGES } from "../build/landing-pages.mjs";

/**
 * The pages that must not be framed, with and without `.html`. The rest of their policy is in a <meta> tag.
 */
const UNFRAMED = ["/", "/index.html", ...SECTION_PAGES.flatMap((name) => [`/${name}.html`, `/${name}`])];

/**
 * Assets have a content hash in their names, so a cached copy is always valid. They can't be marked
 * immutable, though: hosts send the same header with a 404, which can happen briefly during a deployment.
 * Browsers therefore use their cached copy and revalidate it in the background.
 */
const ASSET_CACHING = "public, max-age=600, stale-while-revalidate=31536000";

const HEADERS = `/*
  Access-Control-Allow-Origin: *
  Cross-Origin-Resource-Policy: cross-origin
  Referrer-Policy: no-referrer
  X-Content-Type-Options: nosniff
/assets/*
  Cache-Control: ${ASSET_CACHING}
${UNFRAMED.map((file) => `${file}\n  Content-Security-Policy: frame-ancestors 'none'`).join("\n")}
`;

/** @param {import("./make.mjs").Site} site */
export function writeHeaders({ out }) {
  writeFileSync(path.join(out, "_headers"), HEADERS);
  writeFileSync(path.join(out, ".nojekyll"), ""); // otherwise GitHub Pages skips some files
}
