// A local server that previews lessons as figures, along with their errors, and reloads them whenever they
// are saved.

import { readdirSync, readFileSync, statSync, watch } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { debounce } from "node:util";
import { isFolder } from "./cli/files.js";

/** The directory that contains the packaged element. */
const ELEMENT = fileURLToPath(new URL("../element/", import.meta.url));
/** The default port. It is fixed so that an open page reconnects after a restart. */
const PORT = 4174;
/** The debounce delay in milliseconds. Editors save a file in several steps. */
const DEBOUNCE_MS = 60;
/** Matches the `Host` header of a request for this computer. Another site could point its own name at 127.0.0.1. */
const LOOPBACK_HOST = /^(([\w-]+\.)*localhost|127(\.\d{1,3}){3}|\[::1\])(:\d+)?$/i;
const TYPES = {
  ".css": "text/css",
  ".js": "text/javascript",
  ".json": "application/json",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};

const PAGE = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="darkreader-lock">
<title>Lessons</title>
<style>
  :root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif; }
  body { max-width: 760px; margin: 0 auto; padding: 16px; }
  section { margin-bottom: 48px; }
  h2 { font-size: 1rem; margin: 0 0 8px; }
  ul { list-style: none; padding: 0; margin: 8px 0; }
</style>
<script type="module">
  import "/element/embed.js";

  function describe({ line, kind, text }) {
    return (line ? "Line " + line + ": " : "") + (kind === "hint" ? "hint: " : "") + text;
  }

  function sectionOf(name) {
    const section = document.createElement("section");
    section.id = name;
    section.append(...["h2", "consensus-playground", "ul"].map((tag) => document.createElement(tag)));
    section.firstChild.textContent = name;
    document.body.append(section);
    return section;
  }

  /** Loads a new text and returns to the step that was showing. */
  async function renew(figure, text) {
    if (!figure.getAttribute("text")) return figure.setAttribute("text", text);
    const { line } = await figure.frame();
    await figure.fromText(text);
    await figure.seekLine(Math.max(0, line - 1));
  }

  const shown = new Map();
  async function show() {
    const lessons = await (await fetch("/lessons")).json();
    for (const section of document.querySelectorAll("section"))
      if (!lessons.some(({ name }) => name === section.id)) section.remove();

    for (const { name, text, remarks } of lessons) {
      const [, figure, list] = (document.getElementById(name) ?? sectionOf(name)).children;
      const isPlayable = !remarks.some(({ kind }) => kind === "error");
      // The figure displays the error.
      if (isPlayable && shown.get(name) !== text) renew(figure, text).catch(() => {});
      if (isPlayable) shown.set(name, text);

      const messages = remarks.length ? remarks.map(describe) : ["All expectations are met."];
      const items = messages.map((textContent) => Object.assign(document.createElement("li"), { textContent }));
      list.replaceChildren(...items);
    }
  }

  const changes = new EventSource("/changes");
  changes.onopen = changes.onmessage = show;
</script>
`;

/**
 * Lists the lesson files in the given files and folders, sorted by name within each folder.
 * @param {string[]} paths
 */
function filesOf(paths) {
  return paths.flatMap((entry) => {
    if (!isFolder(entry)) return [entry];
    const inside = readdirSync(entry).filter((name) => name.endsWith(".scenario") && !name.startsWith("."));
    return inside.sort().map((name) => path.join(entry, name));
  });
}

/**
 * Serves one of the element's files.
 * @param {import("node:http").ServerResponse} response
 * @param {string} name
 */
function sendElement(response, name) {
  const file = path.join(ELEMENT, name);
  const type = TYPES[path.extname(file)];
  if (!file.startsWith(ELEMENT) || !type) return response.writeHead(404).end();

  try {
    const bytes = readFileSync(file);
    response.writeHead(200, { "content-type": type }).end(bytes);
  } catch {
    response.writeHead(404).end();
  }
}

/**
 * Serves the lessons on the loopback interface only.
 * @param {string[]} paths files and folders
 * @param {(file: string) => { text: string, remarks: object[] }} check
 * @param {number} [port]
 * @returns {Promise<{ address: string, close: () => void }>}
 */
export async function preview(paths, check, port = PORT) {
  for (const entry of paths) statSync(entry); // fail immediately if a path doesn't exist

  /** @type {Set<import("node:http").ServerResponse>} */
  const pages = new Set();

  const server = createServer((request, response) => {
    if (!LOOPBACK_HOST.test(request.headers.host ?? ""))
      return response.writeHead(403).end("The preview only answers at localhost or 127.0.0.1.\n");

    const [pathname] = (request.url ?? "/").split("?");
    if (pathname.startsWith("/element/")) return sendElement(response, pathname.slice("/element/".length));

    if (pathname === "/changes") {
      response.writeHead(200, { "content-type": "text/event-stream", "cache-control": "no-store" });
      response.write("\n");
      pages.add(response);
      return request.on("close", () => pages.delete(response));
    }

    if (pathname === "/lessons") {
      const lessons = filesOf(paths).map((file) => ({ name: file, ...check(file) }));
      return response.writeHead(200, { "content-type": TYPES[".json"] }).end(JSON.stringify(lessons));
    }

    if (pathname !== "/") return response.writeHead(404).end();
    response.writeHead(200, { "content-type": "text/html" }).end(PAGE);
  });

  const notify = debounce(() => {
    for (const page of pages) page.write("data: changed\n\n");
  }, DEBOUNCE_MS);

  // Watch each file's folder, because many editors save by replacing the file.
  const folders = new Set(
    paths.map((entry) => (statSync(entry).isDirectory() ? entry : path.dirname(entry))),
  );
  const watchers = [...folders].map((folder) => watch(folder, notify));

  const listen = (at) =>
    new Promise((resolve, reject) => {
      server.once("error", reject);
      server.listen(at, "127.0.0.1", () => resolve(undefined));
    });
  await listen(port).catch(() => listen(0)); // if the port is in use, pick a free one
  const address = `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}/`;

  const close = () => {
    for (const watcher of watchers) watcher.close();
    server.closeAllConnections();
    server.close();
  };
  return { address, close };
}
