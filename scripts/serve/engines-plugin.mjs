// The Vite plugin that builds and serves the engines, for both `npm start` (a preview server) and `npm run dev`.
//
// The page polls `/wasm/NAME.state` until an engine is built, and only then requests its files. Holding those requests
// open instead would use up the few connections that a browser makes to one server.

import { createReadStream } from "node:fs";
import path from "node:path";
import { debounce } from "node:util";
import compression from "compression";
import { ENGINE_NAMES } from "../build/engine.mjs";
import { pictures } from "../build/pictures.mjs";
import { substitutePlugin } from "../build/substitute.mjs";
import { isStray } from "../files.mjs";
import { at } from "../tools.mjs";
import { Builds } from "./builds.mjs";

/** @import { Connect, Plugin } from "vite" */
/** @import { EngineName } from "../build/engine.mjs" */

/** A change to any of these makes the engines out of date. */
const SOURCES = [at("crates"), at("Cargo.toml"), at("www", "engine", "bindings")];
/** How long to wait after a change, because an editor may save several files at once. */
const DEBOUNCE_MS = 100;
/** Stands in for a course picture until there is an engine to draw it. */
const EMPTY_PICTURE = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 264 160"/>';

/** Replaces the modules that expect finished engines with ones that wait for this server. */
export const substitutes = () =>
  substitutePlugin(
    new Map([
      [at("www", "engine", "wasm-files.js"), at("scripts", "serve", "wasm-files.js")],
      [at("www", "playground", "course", "card-pictures.js"), at("scripts", "serve", "card-pictures.js")],
    ]),
  );

/** @returns {Plugin} */
export function enginesPlugin() {
  return {
    name: "engines",
    configurePreviewServer({ middlewares, httpServer }) {
      const builds = new Builds("wasm");
      middlewares.use(compression());
      middlewares.use(serveStates(builds)).use(servePictures(builds)).use(serveFiles);
      httpServer.once("listening", () => builds.buildAll());
    },
    configureServer({ middlewares, httpServer, watcher, ws }) {
      const builds = new Builds("dev-wasm");
      middlewares.use(serveStates(builds)).use(servePictures(builds)).use(serveFiles);
      httpServer?.once("listening", () => builds.rebuild());
      const reload = debounce(
        () => builds.rebuild().then(() => ws.send({ type: "full-reload" })),
        DEBOUNCE_MS,
      );
      watcher.add(SOURCES).on("all", (_event, file) => {
        if (isStray(file)) return;
        if (SOURCES.some((source) => file === source || file.startsWith(source + path.sep))) reload();
      });
    },
  };
}

/**
 * @param {Builds} builds
 * @returns {Connect.NextHandleFunction}
 */
function serveStates(builds) {
  return ({ url = "" }, response, next) => {
    const name = /** @type {EngineName} */ (/^\/wasm\/(\w+)\.state$/.exec(url)?.[1]);
    if (!ENGINE_NAMES.includes(name)) return next();
    response.writeHead(200, { "Content-Type": "application/json", "Cache-Control": "no-store" });
    response.end(JSON.stringify(builds.request(name)));
  };
}

/** @type {Connect.NextHandleFunction} */
function serveFiles({ url = "" }, response, next) {
  const [, file] = /^\/wasm\/(\w+\.(?:js|wasm))(?:\?|$)/.exec(url) ?? [];
  if (!file) return next();
  createReadStream(at("www", "wasm", file))
    .on("error", () => next())
    .on("open", () =>
      response.setHeader("Content-Type", file.endsWith(".js") ? "text/javascript" : "application/wasm"),
    )
    .pipe(response);
}

/**
 * Draws the course's pictures when the first one is requested.
 * @param {Builds} builds
 * @returns {Connect.NextHandleFunction}
 */
function servePictures(builds) {
  /** @type {ReturnType<typeof pictures> | undefined} */
  let drawing;
  return async ({ url = "" }, response, next) => {
    const [, file] = /^\/(course\/[\w-]+\.svg)(?:\?|$)/.exec(url) ?? [];
    if (!file) return next();
    if (builds.request("engine").isBuilt) drawing ??= pictures();
    try {
      const picture = (await drawing)?.get(file) ?? EMPTY_PICTURE;
      response.writeHead(200, { "Content-Type": "image/svg+xml", "Cache-Control": "no-store" }).end(picture);
    } catch (error) {
      next(error);
    }
  };
}
