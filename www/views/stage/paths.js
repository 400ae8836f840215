// Finds the paths between servers and clients. Each direction has its own lane, and a pair of lanes curves if it
// would otherwise be too short to read or run into something. Paths depend only on the layout, so they never move.

import { distance, lerp, padded, pointAt, pointsAlong, section } from "../draw/geometry.js";
import { crossingAt } from "./border.js";
import { boxOf, discRadius, headOf, isServer, positionOf } from "./layout.js";

/** @import { Box, Curve, Point } from "../draw/geometry.js" */
/** @import { Layout } from "./layout.js" */

/** @typedef {Point & { dx: number, dy: number, r: number }} Body the area within `r` of the box x ± dx, y ± dy */
/**
 * @typedef {object} Link
 * @property {Curve} path
 * @property {Point[]} points some points on the part of the path before the border
 * @property {{ path: Curve, end: number } | null} toBorder the path of a message that the border stops, and how far
 *   along it that happens
 */
/**
 * A curve between two centres, and the part of it that is drawn, as fractions of the curve.
 * @typedef {{ curve: Curve, start: number, end: number }} Lane
 */

/** How far to pull a pair of lanes towards the centre of the ring, in server radii, straightest first. */
const BOWS = [0, ...[0.5, 1, 1.5, 2.2, 3, 4, 5.5].flatMap((bow) => [bow, -bow])];
/** A lane's distance from the middle of its pair, at its ends and at its control point, in arrowheads. */
const LANE = { end: 0.75, control: 2 };
/** The length that an arrow needs for a disc, a head and some line between them, in disc radii. */
const READABLE = 4;
/** The width of a long term or entry, such as `ballot 2.3`, in ems. */
const ATTACHMENT_WIDTH = 5.5;
/** An arrow that the border stops within this fraction of its path is too short to have a direction. */
const MIN_FLIGHT = 0.15;
/** The space between an arrow and a server's halo or a client's card, in pixels. */
const CLEARANCE = 4;

/** @type {WeakMap<Layout, Map<string, Link>>} */
const linksByLayout = new WeakMap();

/**
 * @param {string} from
 * @param {string} to
 * @param {Layout} layout
 * @returns {Link}
 */
export function linkOf(from, to, layout) {
  const links = linksByLayout.get(layout) ?? new Map();
  const key = `${from}-${to}`;
  if (!links.has(key)) {
    const [a, b] = [from, to].sort();
    const [there, back] = lanesBetween(a, b, layout);
    links.set(`${a}-${b}`, linkAlong(there, layout)).set(`${b}-${a}`, linkAlong(back, layout));
    linksByLayout.set(layout, links);
  }
  return links.get(key);
}

/** @param {Lane} lane */
const pathOf = ({ curve, start, end }) => section(curve, start, end);

/**
 * @param {Lane} lane
 * @param {Layout} layout
 * @returns {Link}
 */
function linkAlong(lane, layout) {
  const path = pathOf(lane);
  const points = pointsAlong(path);
  const end = borderOn(path, layout);
  if (end === null) return { path, points, toBorder: stretchedToBorder(lane, layout) };

  return {
    path,
    points: points.slice(0, Math.ceil(end * (points.length - 1)) + 1),
    toBorder: end < MIN_FLIGHT ? stretchedToBorder(lane, layout) : { path, end },
  };
}

/**
 * Lengthens a lane's path to reach a border that hugs its sender or its recipient.
 * @param {Lane} lane
 * @param {Layout} layout
 * @returns {Link["toBorder"]} null if the lane doesn't cross the border
 */
function stretchedToBorder({ curve, start, end }, layout) {
  const border = borderOn(curve, layout);
  if (border === null) return null;

  // The sender's edge, estimated from the curve's initial speed: twice the distance to its control point.
  const rim = layout.radius / (2 * distance(curve.a, curve.c));
  const first = border > end ? start : Math.min(start, rim, border);
  const last = Math.max(end, border);
  return { path: section(curve, first, last), end: (border - first) / (last - first) };
}

/**
 * Returns how far along a curve it first crosses the border, or null if it doesn't.
 * @param {Curve} curve
 * @param {Layout} layout
 */
function borderOn(curve, { border }) {
  const points = pointsAlong(curve);
  for (let n = 1; n < points.length; n += 1) {
    const share = crossingAt(border, points[n - 1], points[n]);
    if (share !== null) return (n - 1 + share) / (points.length - 1);
  }
  return null;
}

/**
 * Returns the first box that no message to or from some servers can cross, or else the one that the fewest can.
 * @param {Box[]} boxes
 * @param {string[]} servers
 * @param {Layout} layout
 * @returns {Box | undefined}
 */
export function leastCrossed(boxes, servers, layout) {
  const traffic = servers.flatMap((a) =>
    [...layout.positions.keys()].flatMap((b) =>
      a === b ? [] : [linkOf(a, b, layout), linkOf(b, a, layout)],
    ),
  );
  return cheapest(boxes, (box) => {
    const { x, y, w, h } = padded(box, discRadius(layout));
    const isInside = (/** @type {Point} */ p) => p.x > x && p.x < x + w && p.y > y && p.y < y + h;
    return traffic.filter(({ points }) => points.some(isInside)).length;
  });
}

/**
 * Returns the first choice with the lowest cost, and stops looking at one that is free.
 * @template T
 * @param {T[]} choices
 * @param {(choice: T) => number} costOf
 */
function cheapest(choices, costOf) {
  const costs = [];
  for (const choice of choices) {
    costs.push(costOf(choice));
    if (costs.at(-1) === 0) break;
  }
  return choices[costs.indexOf(Math.min(...costs))];
}

/**
 * Returns the lanes there and back.
 * @param {string} from a server or a client
 * @param {string} to a server
 * @param {Layout} layout
 */
function lanesBetween(from, to, layout) {
  const { width, height, centre, radius } = layout;
  const [home, b] = [from, to].map((name) => positionOf(layout, name));
  const others = [...layout.positions.keys()].filter((name) => name !== from && name !== to);
  const obstacles = others.flatMap((name) => bodiesOf(name, layout));
  const isHit = (/** @type {Point} */ { x, y }) =>
    Math.min(x, y, width - x, height - y) < CLEARANCE || gapTo(obstacles, { x, y }) < 0;

  // A client's arrow can also leave from either end of its card.
  const shifts = isServer(from) ? [0] : [0, 0.45, -0.45];
  const middles = BOWS.flatMap((bow) =>
    shifts.map((shift) => {
      const a = { x: home.x + shift * boxOf(layout, from).w, y: home.y };
      const sides = [1, -1].map((side) => toRight(lerp(a, b, 0.5), a, b, side * bow * radius));
      const [inner, outer] = sides.sort((p, q) => distance(p, centre) - distance(q, centre));
      return { a, c: bow > 0 ? inner : outer, b };
    }),
  );

  /** @param {Curve} middle */
  const lanesOf = ({ a, c, b }) => [
    laneOf({ a, c, b }, from, to, layout),
    laneOf({ a: b, c, b: a }, to, from, layout),
  ];
  /** @param {Curve} path */
  const costOf = (path) =>
    Math.max(0, READABLE * discRadius(layout) - distance(path.a, path.b)) +
    3 * pointsAlong(path).filter(isHit).length;
  return lanesOf(cheapest(middles, (middle) => Math.max(...lanesOf(middle).map(pathOf).map(costOf))));
}

/**
 * Returns the right-hand lane of a curve, which is drawn from where it leaves its sender to where it reaches its
 * recipient.
 * @param {Curve} middle
 * @param {string} from
 * @param {string} to
 * @param {Layout} layout
 * @returns {Lane}
 */
function laneOf({ a, c, b }, from, to, layout) {
  const head = headOf(layout);
  const curve = {
    a: toRight(a, a, c, head * LANE.end),
    c: toRight(c, a, b, head * LANE.control),
    b: toRight(b, c, b, head * LANE.end),
  };

  const ends = [...bodiesOf(from, layout, discRadius(layout)), ...bodiesOf(to, layout, CLEARANCE)];
  const lengthOf = (/** @type {Lane} */ { start, end }) =>
    distance(pointAt(curve, start), pointAt(curve, end));
  const [longest] = lanesOutside(curve, ends).sort((p, q) => lengthOf(q) - lengthOf(p));
  return longest ?? { curve, start: 0.49, end: 0.51 };
}

/**
 * Moves a point to the right of the direction from `a` to `b`.
 * @type {(point: Point, a: Point, b: Point, pixels: number) => Point}
 */
function toRight({ x, y }, a, b, pixels) {
  const scale = pixels / (distance(a, b) || 1);
  return { x: x - (b.y - a.y) * scale, y: y + (b.x - a.x) * scale };
}

/**
 * Returns the areas that a client covers, or a server with its term and log.
 * @param {string} name
 * @param {Layout} layout
 * @param {number} [margin] the space to leave around a term or a log
 * @returns {Body[]}
 */
export function bodiesOf(name, layout, margin = 0) {
  const { halo, term, log } = layout;
  const { x, y } = positionOf(layout, name);
  if (!isServer(name)) {
    const { w, h } = boxOf(layout, name);
    return [{ x, y, dx: w / 2, dy: h / 2, r: CLEARANCE }];
  }

  const attached = [term, log].flatMap((space) => {
    if (!space) return [];
    const w = Math.min(space.w + space.size * 0.8, space.size * ATTACHMENT_WIDTH);
    return { x, y: y + space.y, dx: (w - space.h) / 2, dy: 0, r: space.h / 2 + margin };
  });
  return [{ x, y, dx: 0, dy: 0, r: halo + Math.min(margin, CLEARANCE) }, ...attached];
}

/**
 * Returns the distance from a point to the nearest body. It's negative inside one.
 * @param {Body[]} bodies
 * @param {Point} point
 */
function gapTo(bodies, point) {
  let gap = Number.POSITIVE_INFINITY;
  for (const { x, y, dx, dy, r } of bodies) {
    const across = Math.max(0, Math.abs(point.x - x) - dx);
    const down = Math.max(0, Math.abs(point.y - y) - dy);
    gap = Math.min(gap, Math.sqrt(across ** 2 + down ** 2) - r);
  }
  return gap;
}

/**
 * Returns the parts of a curve that lie between bodies.
 * @param {Curve} curve
 * @param {Body[]} bodies
 */
export function partsOutside(curve, bodies) {
  return lanesOutside(curve, bodies).map(pathOf);
}

/**
 * @param {Curve} curve
 * @param {Body[]} bodies
 * @returns {Lane[]}
 */
function lanesOutside(curve, bodies) {
  const maxSpeed = 2 * Math.max(1, distance(curve.a, curve.c), distance(curve.c, curve.b));
  const parts = [];
  let start = null;

  for (let t = 0; t < 1;) {
    const gap = gapTo(bodies, pointAt(curve, t));
    if (gap < 0 && start !== null) parts.push({ curve, start, end: t });
    start = gap < 0 ? null : (start ?? t);
    // No edge is nearer than the gap, so a step of that length can't skip one.
    t += Math.max(1, Math.abs(gap)) / maxSpeed;
  }
  return parts;
}
