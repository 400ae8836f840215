// Places the servers on an ellipse.

import { distance } from "../draw/geometry.js";

/** @import { Box, Point } from "../draw/geometry.js" */

/** The number of straight pieces that approximate the ellipse when measuring it. */
const PIECES = 180;

/**
 * Returns evenly spaced points on an ellipse that fills a box, clockwise from the top. Four points take its
 * corners.
 * @param {number} count
 * @param {Box} box
 * @returns {Point[]}
 */
export function ringPoints(count, { x, y, w, h }) {
  /** @type {(across: number, down: number) => Point} */
  const at = (across, down) => ({ x: x + w * across, y: y + h * down });
  if (count === 1) return [at(0.5, 0.5)];
  if (count === 2) return [at(0.06, 0.56), at(0.94, 0.56)];
  if (count === 4) return [at(0.06, 0), at(0.94, 0), at(0.94, 1), at(0.06, 1)];

  // Equal angles would crowd the ends of a wide ellipse, so the points are spaced by arc length.
  const outline = Array.from({ length: PIECES + 1 }, (_, n) => {
    const angle = (2 * Math.PI * n) / PIECES;
    return { x: Math.sin(angle) * w, y: -Math.cos(angle) * h };
  });
  const lengths = [0];
  for (let n = 1; n <= PIECES; n += 1) lengths.push(lengths[n - 1] + distance(outline[n - 1], outline[n]));

  const points = Array.from({ length: count }, (_, n) => {
    // The left half mirrors the right half, so that rounding can't make the ring lopsided.
    const steps = Math.min(n, count - n);
    const point = outline[lengths.findIndex((length) => length >= (lengths[PIECES] * steps) / count - 1e-6)];
    return { x: steps === n ? point.x : -point.x, y: point.y };
  });

  const right = Math.max(...points.map((point) => point.x)) || 1;
  const bottom = Math.max(...points.map((point) => point.y));
  return points.map((point) => at(0.5 + point.x / right / 2, (point.y + h) / (bottom + h || 1)));
}
