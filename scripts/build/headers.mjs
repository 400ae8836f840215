// The HTTP headers that the preview server sends with the built site. See docs/host.md for the headers that
// other hosts need.

import { FRAMED_PAGE, framedPolicy, headerPolicy } from "./csp.mjs";

/** Matches files with a content hash in their names, which browsers can cache indefinitely. */
const HASHED = /^\/assets\//;

/**
 * Returns the response headers for a file.
 * @param {string} path relative to the site root, with a leading slash
 */
export function headersOf(path) {
  return {
    ...(HASHED.test(path) && { "Cache-Control": "public, max-age=31536000, immutable" }),
    "Content-Security-Policy": FRAMED_PAGE.test(path) ? framedPolicy : headerPolicy,
    // Other sites and sandboxed iframes need CORS to load the scripts and the engine.
    "Access-Control-Allow-Origin": "*",
    "Cross-Origin-Resource-Policy": "cross-origin",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
  };
}

/**
 * Adds the headers to Vite's preview server.
 * @satisfies {import("vite").Plugin}
 */
export const headersPlugin = {
  name: "headers",
  configurePreviewServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      const { pathname } = new URL(request.url, "http://localhost");
      for (const [name, value] of Object.entries(headersOf(pathname))) response.setHeader(name, value);
      next();
    });
  },
};
