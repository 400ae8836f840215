// Regenerates the site's subset of Inter with HarfBuzz. The result is checked in because it rarely changes, so its
// tools aren't among the dependencies:
//
//   npm install --no-save inter-ui@4.1.1 subset-font@2.9.0
//   node scripts/font.mjs

import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import subsetFont from "subset-font";
import { at } from "./tools.mjs";

/**
 * Returns the characters from `first` to `last`, inclusive.
 * @param {number} first
 * @param {number} last
 */
const range = (first, last) =>
  String.fromCodePoint(...Array.from({ length: last - first + 1 }, (_, n) => first + n));

/** Latin-1, and the punctuation and symbols that the page uses. Browsers take other characters from a system font. */
const CHARACTERS = `${range(0x20, 0x7e)}${range(0xa0, 0xff)}\u2009\u202f‑–—‘’‚“”„•…‹›€←↑→↓↔−≈≠≤≥○●✓✗`;

/** The entries of the font's name table that hold its licence and the licence's URL. */
const LICENCE_NAMES = [13, 14];

const source = at("node_modules", "inter-ui");
const target = at("www", "ui", "font");

const subset = await subsetFont(readFileSync(`${source}/variable/InterVariable.woff2`), CHARACTERS, {
  targetFormat: "woff2",
  // Contextual alternates are left out, because they would draw the `->` of a scenario line as an arrow.
  keepFeatures: ["kern", "tnum"],
  // A fixed optical size keeps a text's width proportional to its font size, as the stage's estimates assume.
  variationAxes: { opsz: 14, wght: { min: 400, max: 700, default: 400 } },
  preserveNameIds: LICENCE_NAMES,
});

writeFileSync(`${target}/inter.woff2`, subset);
copyFileSync(`${source}/LICENSE.txt`, `${target}/LICENSE.txt`);
