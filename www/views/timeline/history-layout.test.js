import { expect, test } from "vitest";
import { layOut } from "./history-layout.js";

const bar = (/** @type {object} */ more) => ({
  client: 0,
  from: 1,
  to: 2,
  text: "",
  told: "",
  role: "",
  effect: null,
  ...more,
});
const picture = {
  why: "…",
  clients: ["Ann", "Ben", "Cleo"],
  bars: [
    bar({ from: 1, to: 2, effect: 150 }),
    bar({ client: 1, from: 3, to: 4, effect: 350, role: "witness" }),
    bar({ client: 2, from: 5, to: 6, role: "misfit" }),
    bar({ client: 1, from: 7, to: null, role: "open" }),
  ],
  values: [
    { from: 0, value: null },
    { from: 150, value: "red" },
    { from: 350, value: "blue" },
  ],
  places: 8,
  before: 0,
  after: 0,
};

test("puts the clients in a contradiction next to the values, and colours values like their bars", () => {
  const { clients, bars, dots, stretches, width } = layOut(picture, 640);
  expect(clients).toEqual(["Cleo", "Ben", "Ann"]);
  expect(bars.map(({ row }) => row)).toEqual([2, 1, 0, 1]);
  expect(bars.map(({ hue }) => hue)).toEqual([1, 2, 0, 0]);
  expect(stretches.map(({ value, hue }) => [value, hue])).toEqual([
    ["nothing", 0],
    ["red", 1],
    ["blue", 2],
  ]);
  const columnWidth = width / 8;
  expect(stretches[2].x + stretches[2].width).toBe(6 * columnWidth);
  expect(bars[3].x + bars[3].width).toBeLessThanOrEqual(width);
  expect(dots.map(({ bar }) => bar.row)).toEqual([2, 1]);
});

test("a long history overflows the page, and a short one isn't stretched to fill it", () => {
  expect(layOut({ ...picture, places: 120 }, 400).width).toBe(120 * 34);
  expect(layOut(picture, 1600).bars[0].width).toBe(92);
});
