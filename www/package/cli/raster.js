// Turns SVG pictures into pixels. The repository's scripts use this module too, with their own copies of resvg and
// of the font, so it doesn't load either.

import { setImmediate } from "node:timers/promises";
import { printError } from "./output.js";

/** @typedef {typeof import("@resvg/resvg-js").Resvg} ResvgClass */
/** @typedef {{ loadSystemFonts: boolean, fontFiles: string[], defaultFontFamily: string }} Fonts */

/** A bundled font makes PNGs identical on every machine, including machines with no fonts installed. */
const FONT = "Inter";
export const FACES = ["400Regular", "600SemiBold", "700Bold"];

/** Matches the characters that the bundled font may lack. Marks and joiners draw nothing by themselves. */
const UNUSUAL = /[^\p{ASCII}\p{Z}\p{M}\p{Cf}]/gu;
/** No font has this character, so it shows what a missing one looks like. */
const NONCHARACTER = "\ufdd0";
/** The height of a row in which one character is tried, in pixels. */
const ROW = 32;

/**
 * Returns the file name of a font face.
 * @param {string} face
 */
export const fileOf = (face) => `${FONT}_${face}.ttf`;

export class Rasteriser {
  /**
   * Which font has each character that was tried.
   * @type {Map<string, "bundled" | "system" | "none">}
   */
  sources = new Map();

  /**
   * @param {ResvgClass} Resvg
   * @param {string[]} fontFiles the paths of all the font faces
   */
  constructor(Resvg, fontFiles) {
    this.Resvg = Resvg;
    /** @type {Fonts} */
    this.bundled = { loadSystemFonts: false, fontFiles, defaultFontFamily: FONT };
    this.system = { ...this.bundled, loadSystemFonts: true };
  }

  /**
   * @param {string} svg
   * @param {number} [scale] pixels per SVG pixel
   */
  png(svg, scale) {
    return this.render(svg, scale).asPng();
  }

  /** @param {string} svg */
  async bitmap(svg) {
    await setImmediate(); // resvg only frees the previous frame's pixels when the event loop turns
    const { pixels, width, height } = this.render(svg);
    return { data: pixels, width, height };
  }

  /** @param {string} svg */
  render(svg, scale = 2) {
    const characters = [...new Set(svg.match(UNUSUAL))];
    this.findFonts(characters.filter((character) => !this.sources.has(character)));

    const needsSystem = characters.some((character) => this.sources.get(character) === "system");
    const font = needsSystem ? this.system : this.bundled;
    return new this.Resvg(svg, { fitTo: { mode: "zoom", value: scale }, font }).render();
  }

  /**
   * Notes which font has each character, and warns about those that none has.
   * @param {string[]} characters
   */
  findFonts(characters) {
    const notBundled = this.missingFrom(this.bundled, characters);
    const missing = this.missingFrom(this.system, notBundled);

    for (const character of characters) this.sources.set(character, "bundled");
    for (const character of notBundled) this.sources.set(character, "system");
    for (const character of missing) this.sources.set(character, "none");
    if (missing.length > 0)
      printError(
        `warning: no installed font can draw ${missing.join(" ")}. Install one, or write an SVG instead.`,
      );
  }

  /**
   * Returns the characters that come out blank, or as the box that stands in for a missing one. resvg has no other
   * way to tell.
   * @param {Fonts} font
   * @param {string[]} characters
   */
  missingFrom(font, characters) {
    if (characters.length === 0) return [];

    const tried = ["", NONCHARACTER, ...characters];
    const rows = tried.map((character, n) => `<text y="${n * ROW + ROW / 2}">${character}</text>`);
    const size = `width="${ROW}" height="${ROW * tried.length}"`;
    const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${size} font-family="${FONT}">${rows.join("")}</svg>`;
    const { pixels } = new this.Resvg(svg, { font }).render();

    const bytes = pixels.length / tried.length;
    const [blank, box, ...drawn] = tried.map((_, n) => pixels.subarray(n * bytes, (n + 1) * bytes));
    return characters.filter((_, n) => drawn[n].equals(blank) || drawn[n].equals(box));
  }
}
