// Opens and draws runs in Node, without a browser, using the page's own drawing code in www/views/pictures.

import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { resolveRuleLink } from "../../www/content/rule-link.js";
import { fragmentOf } from "../../www/content/story-address.js";
import { read } from "../../www/package/cli/files.js";
import { animationOf, pictureOf } from "../../www/package/cli/picture.js";
import { FACES, fileOf, Rasteriser } from "../../www/package/cli/raster.js";
import { loadEngine } from "../build/engine.mjs";
import * as stories from "../build/rule-stories.mjs";
import { at, UserError } from "../tools.mjs";

export { momentOf } from "../../www/package/cli/picture.js";

const FONTS = at("node_modules", "@expo-google-fonts", "inter");

/** The paths of the font faces in node_modules. */
export const fontFiles = FACES.map((face) => path.join(FONTS, face, fileOf(face)));
/** The font's licence, which must be distributed with it. */
export const fontLicence = path.join(FONTS, "LICENSE_FONT");

const LESSONS = at("www", "lessons");

/**
 * Resolves a path against the user's working directory, since npm runs scripts from the repository root.
 * @param {string} file
 */
export const resolveUserPath = (file) => path.resolve(process.env.INIT_CWD ?? ".", file);

/**
 * Interprets an argument as a file, a lesson's name or address, a rule's address or any other link, in that order.
 * @param {string} what
 * @returns {({ text: string } | { link: string }) & { step?: number }}
 */
export function sourceOf(what) {
  if (existsSync(resolveUserPath(what))) return { text: read(resolveUserPath(what)) };

  const link = fragmentOf(what);
  const [key, step] = link.split("/");
  const lesson = readdirSync(LESSONS, { recursive: true }).find(
    (file) => path.basename(String(file)) === `${key}.scenario`,
  );
  if (lesson) {
    const text = read(path.join(LESSONS, String(lesson)));
    return Number(step) > 0 ? { text, step: Number(step) } : { text };
  }

  try {
    return link.startsWith("rules/") ? resolveRuleLink(link, stories) : { link };
  } catch ({ message }) {
    throw new UserError(`${what}: ${message}`);
  }
}

/**
 * Opens a scenario. The engine must have been built.
 * @param {{ text: string } | { link: string }} source
 * @returns {Promise<import("../../www/engine/types").Run>}
 */
export async function openRun(source) {
  const { Run } = await loadEngine();
  try {
    return "text" in source ? Run.fromText(source.text) : Run.fromLink(source.link);
  } catch (error) {
    throw new UserError(error.message ?? String(error));
  }
}

/**
 * Renders a step or a moment of a run as SVG.
 * @param {import("../../www/engine/types").Run} run
 * @param {string | undefined} where
 * @param {import("../../www/views/pictures/story.js").Appearance} appearance
 */
export async function svgOf(run, where, appearance) {
  return pictureOf(await loadEngine(), run, where, appearance);
}

/**
 * Renders an SVG as PNG.
 * @param {string} svg
 * @param {number} [scale] PNG pixels per SVG pixel
 * @returns {Promise<Buffer>}
 */
export async function pngOf(svg, scale) {
  const { Resvg } = await import("@resvg/resvg-js");
  return new Rasteriser(Resvg, fontFiles).png(svg, scale);
}

/**
 * Renders a run's story as a GIF.
 * @param {import("../../www/engine/types").Run} run
 * @param {import("../../www/views/pictures/story.js").Appearance} appearance
 */
export async function gifOf(run, appearance) {
  const [{ Run }, { Resvg }] = await Promise.all([loadEngine(), import("@resvg/resvg-js")]);
  const rasteriser = new Rasteriser(Resvg, fontFiles);
  return animationOf(Run, run, appearance, (svg) => rasteriser.bitmap(svg));
}
