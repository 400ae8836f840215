// A third-party site on its own port, which serves the pages and headers that a test gives it.

import { createServer } from "node:http";
import { stop } from "../support/static-server.js";

/**
 * A page, whose body may depend on the request.
 * @typedef {{ body: string | Buffer | ((request: import("node:http").IncomingMessage) => string), headers?: Record<string, string>, status?: number }} Page
 */

/** Starts the site. Its `put` method adds a page and returns the page's URL. */
export async function startThirdPartySite() {
  /** @type {Map<string, Page>} */
  const pages = new Map();
  const server = createServer((request, response) => {
    const page = pages.get(new URL(request.url, "http://localhost").pathname);
    if (!page) return response.writeHead(404).end();
    const { body, headers = {}, status = 200 } = page;
    response.writeHead(status, { "Content-Type": "text/html; charset=utf-8", ...headers });
    return response.end(typeof body === "function" ? body(request) : body);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  const origin = `http://127.0.0.1:${server.address().port}`;
  const put = (path, body, headers, status) => {
    pages.set(path, { body, headers, status });
    return origin + path;
  };
  put("/favicon.ico", "", { "Content-Type": "image/x-icon" });
  return { origin, put, close: () => stop(server) };
}
