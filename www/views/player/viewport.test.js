import { expect, test } from "vitest";
import { Viewport } from "./viewport.js";

test("the timeline scrolls only as far as needed to follow the cursor", () => {
  const view = new Viewport(1000, 10, 100_000);
  view.follow(900);
  expect(view.from).toBe(0);
  view.follow(1930);
  expect(view.from).toBeCloseTo(1000);
  view.follow(1200);
  expect(view.from).toBeCloseTo(1000);
  view.zoom(0.5, 1500);
  expect([view.from, view.span]).toEqual([1250, 500]);
});

test("a new run starts zoomed in and zooms out as it grows, until the user zooms", () => {
  const view = new Viewport(1000, 10, 100_000);
  const spans = [200, 240, 500, 930, 1500].map((at) => {
    view.follow(at);
    return view.span;
  });
  expect(spans).toEqual([250, 375, 562.5, 1000, 1000]);

  const zoomed = new Viewport(1000, 10, 100_000);
  zoomed.zoom(2, 0);
  zoomed.follow(600);
  expect([zoomed.from > 0, zoomed.span]).toEqual([true, 500]);
});
