// Turns SVG pictures into pixels. The repository's scripts use this module too, with their own copies of resvg and
// of the font, so it doesn't load either.

import { setImmediate } from "node:timers/promises";
import { printError } from "./output.js";

/** @typedef {typeof import("@resvg/resvg-js").Resvg} ResvgClass */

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
  /** The characters that have been tried. */
  known = new Set();

  /**
   * @param {ResvgClass} Resvg
   * @param {string[]} fontFiles the paths of all the font faces
   */
  constructor(Resvg, fontFiles) {
    this.Resvg = Resvg;
    this.font = { loadSystemFonts: false, fontFiles, defaultFontFamily: FONT };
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
    const { font, known } = this;
    const untried = [...new Set(svg.match(UNUSUAL))].filter((character) => !known.has(character));
    const [missing] = font.loadSystemFonts ? [] : this.missingFrom(untried);
    for (const character of untried) known.add(character);

    // Even if an installed font has the character, resvg fails to use it in some lines, such as those with a ligature.
    if (missing) {
      font.loadSystemFonts = true;
      printError(
        `warning: the bundled font lacks characters such as ${missing}, which may come out as boxes. ` +
          "If they do, write an SVG, or save the picture from the page's Share dialog.",
      );
    }
    return new this.Resvg(svg, { fitTo: { mode: "zoom", value: scale }, font }).render();
  }

  /**
   * Returns the characters that come out blank, or as the box that stands in for a missing one. resvg has no other
   * way to tell.
   * @param {string[]} characters
   */
  missingFrom(characters) {
    if (characters.length === 0) return [];

    const tried = ["", NONCHARACTER, ...characters];
    const rows = tried.map((character, n) => `<text y="${n * ROW + ROW / 2}">${character}</text>`);
    const size = `width="${ROW}" height="${ROW * tried.length}"`;
    const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${size} font-family="${FONT}">${rows.join("")}</svg>`;
    const { pixels } = new this.Resvg(svg, { font: this.font }).render();

    const bytes = pixels.length / tried.length;
    const [blank, box, ...drawn] = tried.map((_, n) => pixels.subarray(n * bytes, (n + 1) * bytes));
    return characters.filter((_, n) => drawn[n].equals(blank) || drawn[n].equals(box));
  }
}
