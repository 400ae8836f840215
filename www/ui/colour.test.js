import { expect, test } from "vitest";
import { contrast, HUES, hueOf, mix, PALETTE, termColoursOf } from "./colour.js";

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

test("term colours repeat, and term 0 has none", () => {
  expect([0, 1, HUES, HUES + 1].map(hueOf)).toEqual([0, 1, HUES, 1]);
});

test("the newest term is blue, and so is a leader until another is elected", () => {
  const server = (term, kind = "idle", up = true) => ({ term, hue: Number.parseInt(term, 10), kind, up });
  const blue = (...nodes) => termColoursOf(nodes).flatMap(([name, colour]) => (colour === "now" ? name : []));
  expect(blue(server("0"))).toEqual([]);
  expect(blue(server("1", "leading"), server("2", "seeking"))).toEqual(["t1", "t2"]);
  expect(blue(server("1", "leading", false), server("2", "seeking"))).toEqual(["t2"]);
  expect(blue(server("1", "leading"), server("2", "leading"), server("2"))).toEqual(["t2"]);
  expect(blue(server("9.9"), server("10.1")), "numbers, not letters").toEqual(["t2"]); // the colours repeat after eight
});
