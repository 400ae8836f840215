import { expect, test } from "vitest";
import { contrast, HUES, mix, PALETTE } from "./colour.js";

test.each(["light", "dark"])(
  "in the %s theme, text and term colours contrast with their backgrounds",
  (theme) => {
    const colours = PALETTE[theme];
    for (const ground of [colours.ground, colours.raised]) {
      for (const name of ["ink", "dim", "red", "now", "past"])
        expect(contrast(colours[name], ground), `${name} on ${ground}`).toBeGreaterThanOrEqual(4.5);
      for (let n = 0; n <= HUES; n++)
        expect(contrast(colours[`t${n}`], ground), `t${n}`).toBeGreaterThanOrEqual(3);
    }
    expect(contrast(colours.dim, colours.press)).toBeGreaterThanOrEqual(4.5);
    for (let n = 1; n <= HUES; n++) {
      expect(contrast(colours["on-now"], colours[`t${n}`]), `on t${n}`).toBeGreaterThanOrEqual(4.5);
      expect(
        contrast(colours.ink, mix(colours[`t${n}`], colours.ground, 0.15)),
        `pale t${n}`,
      ).toBeGreaterThanOrEqual(4.5);
    }
    for (const [name, ground] of [
      ["on-data", "data"],
      ["ink", "band"],
      ["ink", "votes"],
      ["red", "red-ground"],
      ...[1, 2, 3, 4].map((n) => ["ink", `tint-${n}`]),
    ])
      expect(contrast(colours[name], colours[ground]), `${name} on ${ground}`).toBeGreaterThanOrEqual(4.5);
    for (const name of ["edge", "data-edge"])
      expect(contrast(colours[name], colours.ground), name).toBeGreaterThanOrEqual(3);
  },
);
