// Plane geometry: hulls, curves, distances, intersections.

/** @typedef {{ x: number, y: number }} Point */
/** @typedef {{ x: number, y: number, w: number, h: number }} Box the top-left corner and the size */
/** @typedef {{ a: Point, c: Point, b: Point }} Curve a quadratic curve from a to b */

/** @param {number} value */
export function round(value) {
  return Math.round(value * 10) / 10;
}

/**
 * @param {Point} a
 * @param {Point} b
 */
export function distance(a, b) {
  return Math.sqrt((b.x - a.x) ** 2 + (b.y - a.y) ** 2);
}

/**
 * @param {Point} a
 * @param {Point} b
 * @param {number} t
 */
export function lerp(a, b, t) {
  return { x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t };
}

/**
 * Returns the convex hull, in clockwise order on screen.
 * @param {Point[]} points
 */
export function hull(points) {
  const sorted = [...points].sort((p, q) => p.x - q.x || p.y - q.y);
  if (sorted.length < 3) return sorted;

  /** @param {Point[]} list */
  const half = (list) => {
    /** @type {Point[]} */
    const chain = [];
    for (const point of list) {
      while (chain.length > 1 && turn(chain[chain.length - 2], chain[chain.length - 1], point) <= 0)
        chain.pop();
      chain.push(point);
    }
    return chain.slice(0, -1);
  };

  return [...half(sorted), ...half(sorted.reverse())];
}

/**
 * Returns a positive number if a → b → c turns right on screen.
 * @param {Point} a
 * @param {Point} b
 * @param {Point} c
 */
function turn(a, b, c) {
  return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}

/**
 * Returns an SVG path that surrounds a convex hull at a distance of `pad`, with rounded corners.
 * @param {Point[]} corners in clockwise order, as returned by `hull`
 * @param {number} pad
 */
export function outline(corners, pad) {
  if (corners.length === 1) {
    const [{ x, y }] = corners;
    const halfCircle = `a${pad} ${pad} 0 1 1`;
    return `M${round(x - pad)} ${round(y)}${halfCircle} ${2 * pad} 0${halfCircle} ${-2 * pad} 0Z`;
  }

  const parts = corners.map((a, n) => {
    const b = corners[(n + 1) % corners.length];
    const length = distance(a, b) || 1;
    const dx = ((b.y - a.y) / length) * pad;
    const dy = (-(b.x - a.x) / length) * pad;
    const start = `${round(a.x + dx)} ${round(a.y + dy)}`;
    const arc = n === 0 ? `M${start}` : `A${pad} ${pad} 0 0 1 ${start}`;
    return `${arc}L${round(b.x + dx)} ${round(b.y + dy)}`;
  });

  const [, first] = /^M([^L]+)L/.exec(parts[0]) ?? [];
  return `${parts.join("")}A${pad} ${pad} 0 0 1 ${first}Z`;
}

/**
 * Returns the distance from a point to a line segment.
 * @param {Point} p
 * @param {Point} a
 * @param {Point} b
 */
export function distanceToSegment(p, a, b) {
  const squaredLength = distance(a, b) ** 2 || 1;
  const t = Math.max(0, Math.min(1, ((p.x - a.x) * (b.x - a.x) + (p.y - a.y) * (b.y - a.y)) / squaredLength));
  return distance(p, lerp(a, b, t));
}

/**
 * Returns the distance from a point to the nearest of some polylines.
 * @param {Point[][]} lines
 * @param {Point} point
 */
export function distanceToLines(lines, point) {
  const gaps = lines.flatMap((line) => line.slice(1).map((end, n) => distanceToSegment(point, line[n], end)));
  return Math.min(...gaps);
}

/**
 * Returns the distance from a point to a hull, or 0 if the point is inside it.
 * @param {Point} p
 * @param {Point[]} corners
 */
export function distanceOutside(p, corners) {
  const edges = corners.map((a, n) => ({ a, b: corners[(n + 1) % corners.length] }));
  if (corners.length > 2 && edges.every(({ a, b }) => turn(a, b, p) >= 0)) return 0;
  return Math.min(...edges.map(({ a, b }) => distanceToSegment(p, a, b)));
}

/**
 * Returns the distance between two hulls, or 0 if they overlap.
 * @param {Point[]} a
 * @param {Point[]} b
 */
export function distanceBetween(a, b) {
  /** @param {Point[]} corners */
  const edges = (corners) =>
    corners.map((p, n) => /** @type {const} */ ([p, corners[(n + 1) % corners.length]]));
  const isCrossed = edges(a).some(([p, q]) => edges(b).some(([r, s]) => segmentsCross(p, q, r, s)));
  if (isCrossed) return 0;
  return Math.min(...a.map((p) => distanceOutside(p, b)), ...b.map((p) => distanceOutside(p, a)));
}

/**
 * True if two line segments cross.
 * @param {Point} a
 * @param {Point} b
 * @param {Point} c
 * @param {Point} d
 */
export function segmentsCross(a, b, c, d) {
  return turn(a, b, c) * turn(a, b, d) < 0 && turn(c, d, a) * turn(c, d, b) < 0;
}

/**
 * Returns the point at t on a curve.
 * @param {Curve} curve
 * @param {number} t
 */
export function pointAt({ a, c, b }, t) {
  return lerp(lerp(a, c, t), lerp(c, b, t), t);
}

/**
 * Returns the direction of a curve at t, as a unit vector.
 * @param {Curve} curve
 * @param {number} t
 * @returns {Point}
 */
export function directionAt({ a, c, b }, t) {
  const p = lerp(a, c, t);
  const q = lerp(c, b, t);
  const length = distance(p, q);
  return length ? { x: (q.x - p.x) / length, y: (q.y - p.y) / length } : { x: 1, y: 0 };
}

/**
 * Returns the part of a curve from t0 to t1.
 * @param {Curve} curve
 * @param {number} t0
 * @param {number} t1
 * @returns {Curve}
 */
export function section(curve, t0, t1) {
  const c = lerp(lerp(curve.a, curve.c, t0), lerp(curve.c, curve.b, t0), t1);
  return { a: pointAt(curve, t0), c, b: pointAt(curve, t1) };
}

/**
 * Returns a curve as an SVG path.
 * @param {Curve} curve
 */
export function curvePath({ a, c, b }) {
  return `M${round(a.x)} ${round(a.y)}Q${round(c.x)} ${round(c.y)} ${round(b.x)} ${round(b.y)}`;
}

/**
 * Returns an SVG path for an arc around the origin, running clockwise from the top.
 * @param {number} radius
 * @param {number} share the fraction of a full circle
 */
export function arc(radius, share) {
  /**
   * Continues the path to a fraction of the circle, at most half a turn further on.
   * @param {number} end
   */
  const arcTo = (end) => {
    const angle = end * 2 * Math.PI;
    const [x, y] = [radius * Math.sin(angle), -radius * Math.cos(angle)];
    return `A${radius} ${radius} 0 0 1 ${round(x)} ${round(y)}`;
  };

  // SVG omits an arc that ends where it starts, so a long one is drawn in two parts.
  const end = Math.min(share, 1);
  return `M0 ${-radius}${end > 0.5 ? arcTo(0.5) : ""}${arcTo(end)}`;
}

/**
 * True if two boxes overlap.
 * @param {Box} a
 * @param {Box} b
 */
export function overlap(a, b) {
  return a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
}

/** The number of segments used when sampling a curve. */
const SAMPLES = 16;

/**
 * Returns evenly spaced points on a curve.
 * @param {Curve} curve
 */
export function pointsAlong(curve) {
  return Array.from({ length: SAMPLES + 1 }, (_, n) => pointAt(curve, n / SAMPLES));
}

/**
 * Returns the square centred on a point.
 * @param {Point} point
 * @param {number} r half the side length
 * @returns {Box}
 */
export function squareAround({ x, y }, r) {
  return { x: x - r, y: y - r, w: 2 * r, h: 2 * r };
}

/** @type {(box: Box, margin: number) => Box} */
export const padded = ({ x, y, w, h }, margin) => ({
  x: x - margin,
  y: y - margin,
  w: w + 2 * margin,
  h: h + 2 * margin,
});
