import { expect, test } from "vitest";
import { Pacing, SLOW } from "./pacing.js";

const MS = 1000;

function paced(beats, to = 20_000 * MS) {
  const pacing = new Pacing();
  pacing.setBeats(0, to, Float64Array.from(beats.flat().map((ms) => ms * MS)));
  return pacing;
}

test("a 30 ms message takes 0.8 s on screen", () => {
  expect(paced([[0, 100]]).advance(10 * MS, 800)).toBeCloseTo(40 * MS);
});

test("a quiet period takes 1.2 s regardless of its length", () => {
  const pacing = paced([
    [0, 10],
    [410, 500],
    [2500, 2600],
  ]);
  expect(pacing.advance(10 * MS, 1200)).toBeCloseTo(410 * MS, -1);
  expect(pacing.advance(500 * MS, 1200)).toBeCloseTo(2500 * MS, -1);
  expect(pacing.rateAt(450 * MS).rate).toBe(SLOW);
});

test("a short pause is not stretched", () => {
  expect(
    paced([
      [0, 10],
      [20, 30],
    ]).rateAt(15 * MS).rate,
  ).toBe(SLOW);
});

test("screen time is monotonic in simulated time and independent of the step size", () => {
  const pacing = paced([
    [100, 180],
    [170, 220],
    [900, 1000],
  ]);
  let small = 0;
  for (let n = 0; n < 600; n++) {
    const next = pacing.advance(small, 10);
    expect(next).toBeGreaterThan(small);
    small = next;
  }
  expect(small).toBeCloseTo(pacing.advance(0, 6000), 0);
});

test("an idle cluster plays at a constant rate", () => {
  const pacing = paced([[0, 10]]);
  expect(pacing.advance(3000 * MS, 1200)).toBeCloseTo(3600 * MS);
});

test("at a constant rate, quiet periods aren't shortened", () => {
  const pacing = paced([
    [0, 10],
    [410, 500],
  ]);
  pacing.even = true;
  const busy = pacing.advance(0, 100);
  const quiet = pacing.advance(200 * MS, 100) - 200 * MS;
  expect(quiet).toBeCloseTo(busy);
  expect(busy).toBeGreaterThan(0);
});

test("beats around the cursor are requested before they are needed", () => {
  const pacing = new Pacing();
  expect(pacing.rangeToFetch(0)).toEqual({ from: 0, to: 10_000 * MS });
  pacing.setBeats(0, 10_000 * MS, new Float64Array());
  expect(pacing.rangeToFetch(4_000 * MS)).toBeNull();
  expect(pacing.rangeToFetch(6_000 * MS)).toEqual({ from: 1_000 * MS, to: 15_000 * MS });
});
