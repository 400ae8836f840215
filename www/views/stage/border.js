// Computes the red line between the sides of a partition. It is straight if there is room. Otherwise it comes
// in between two servers, curves round the smaller side and leaves between two others. If a side's servers
// aren't neighbours, it closes around every side but the largest.

import { distance, distanceOutside, distanceToLines, hull, lerp, segmentsCross } from "../draw/geometry.js";
import { boxAt } from "../draw/labels.js";
import { enclosure } from "./enclosure.js";

/** @import { Box, Point } from "../draw/geometry.js" */
/** @import { Layout } from "./layout.js" */

/** @typedef {Point[][]} Border the lines that separate the sides, each as a list of points */
/**
 * @typedef {object} Side
 * @property {string[]} servers clockwise
 * @property {Point[] | null} enclosure the closed line around them, if there is one
 */
/** @typedef {{ home: Point, sides: number[] }} Client a client's position, and the sides that it can reach */
/** @typedef {Pick<Layout, "centre" | "radius" | "halo" | "shore" | "client" | "width" | "height" | "inset" | "taken">} RingLayout */

/** Where a straight line may pass through a gap between two servers, as a fraction of the gap. */
const THROUGH = [0.5, 0.58, 0.42, 0.65, 0.35];
/** @param {number[]} tilt */
const offCentre = ([s, t]) => Math.hypot(s - 0.5, t - 0.5);
/** Every pair of such positions for the line's two gaps, most central first. */
const TILTS = THROUGH.flatMap((s) => THROUGH.map((t) => [s, t])).sort((a, b) => offCentre(a) - offCentre(b));
/** How far to pull a curve towards the centre of the ring, shallowest first. */
const DEPTHS = [0.3, 0.45, 0.6, 0.75, 0.9, 1];
/** The number of straight pieces in a curve. It is odd, so that no joint lies on an axis of symmetry. */
const PIECES = 21;
/** The space between the end of a line and the edge of the stage, in pixels. */
const INSET = 4;

/**
 * Arranges the sides of a partition on the ring.
 * @param {string[][]} groups
 * @param {string[]} order the servers, clockwise
 * @param {Point[]} points their positions
 * @param {RingLayout} layout
 * @returns {Side[]}
 */
export function sidesOf(groups, order, points, layout) {
  const starts = groups.map((group) =>
    order.flatMap((name, n) => (group.includes(name) && !group.includes(order.at(n - 1) ?? "") ? [n] : [])),
  );
  const isScattered = starts.some(({ length }) => length > 1);
  const largest = Math.max(...groups.map(({ length }) => length));
  const open = groups.find(({ length }) => length === largest);

  return groups.map((group, side) => {
    const [start = 0] = starts[side];
    const servers = [...order.slice(start), ...order.slice(0, start)].filter((name) => group.includes(name));
    const isInside = order.map((name) => group.includes(name));
    return { servers, enclosure: isScattered && group !== open ? enclosure(points, isInside, layout) : null };
  });
}

/**
 * Returns the possible borders, best first.
 * @param {Side[]} sides
 * @param {string[]} order the servers, clockwise
 * @param {Point[]} points their positions
 * @param {Client[]} clients
 * @param {RingLayout} layout
 * @returns {Border[]}
 */
export function bordersOf(sides, order, points, clients, layout) {
  const enclosures = sides.flatMap((side) => (side.enclosure ? [side.enclosure] : []));
  if (sides.length < 2 || enclosures.length > 0) return [enclosures];

  const count = points.length;
  const starts = sides.map(({ servers }) => order.indexOf(servers[0]));
  const members = sides.map(({ servers }) => servers.map((name) => points[order.indexOf(name)]));
  /**
   * @param {number} seat
   * @param {number} t
   */
  const inGap = (seat, t) => lerp(points[(seat + count - 1) % count], points[seat % count], t);

  if (sides.length === 2) {
    const lines = TILTS.map(([s, t]) => {
      const a = inGap(starts[0], s);
      const b = count === 2 ? { x: a.x, y: a.y + 1 } : inGap(starts[1], t);
      return [toEdge(b, a, layout), toEdge(a, b, layout)];
    }).filter((line) => points.every((point) => distanceToLines([line], point) >= layout.halo + 2));
    const turned = lines.flatMap((line) => turnedAtClient(line, layout));
    lines.push(...turned.filter((line) => !members[0].some((point) => isOnSide([line], point, members[1]))));
    const rated = lines.map((line) => ({ border: [line], cost: costOf([line], clients, members, layout) }));
    if (lines.length > 0) return rated.sort((a, b) => a.cost - b.cost).map(({ border }) => border);
  }

  // A joint that lay exactly on the link between two neighbours wouldn't count as crossing it.
  const gapBefore = (/** @type {number} */ seat) => lerp(inGap(seat, 0.5), layout.centre, 0.01);
  const rays = starts.map(gapBefore).map((gap) => [gap, toEdge(layout.centre, gap, layout)]);
  const largest = members.reduce((a, b) => (b.length > a.length ? b : a));
  const curves = members.flatMap((group, n) =>
    group === largest
      ? []
      : [curveRound(hull(group), gapBefore(starts[n]), gapBefore(starts[n] + group.length), layout)],
  );
  return [[...rays, ...curves]];
}

/**
 * Returns the ways to turn a straight line's upper end so that it passes below or beside the client in that corner.
 * @param {Point[]} line
 * @param {RingLayout} layout
 * @returns {Point[][]}
 */
function turnedAtClient(line, { client, inset, width, taken }) {
  const [top, bottom] = [...line].sort((a, b) => a.y - b.y);
  const fromSide = (/** @type {number} */ offset) => (top.x < width / 2 ? offset : width - offset);
  const y = client.h + 3 * INSET;

  const turns = [
    { end: { x: fromSide(INSET), y }, t: (y - top.y) / (bottom.y - top.y) },
    // On a narrow stage, there is little room between the card and the top server.
    ...[3 * INSET, INSET + 1]
      .map((gap) => fromSide(inset + client.w + gap))
      .map((x) => ({ end: { x, y: INSET }, t: (x - top.x) / (bottom.x - top.x) })),
  ];
  return turns
    .filter(({ t }) => t > 0 && t < 0.5)
    .map(({ end, t }) => [end, lerp(top, bottom, t), bottom])
    .filter(([end, corner]) => !taken.some((box) => crosses([[end, corner]], box)));
}

/**
 * Rates a border by the clients that it cuts off from their own side or passes behind. Lower is better.
 * @param {Border} border
 * @param {Client[]} clients
 * @param {Point[][]} members the positions of each side's servers
 * @param {RingLayout} layout
 */
function costOf(border, clients, members, { client }) {
  const strays = clients.filter(
    ({ home, sides }) => sides.length === 1 && !isOnSide(border, home, members[sides[0]]),
  );
  const crossed = clients.filter(({ home }) =>
    crosses(border, boxAt({ w: client.w + 8, h: client.h + 8 }, home)),
  );
  return strays.length + crossed.length;
}

/**
 * Whether a point is on the same side of the border as some servers.
 * @param {Border} border
 * @param {Point} point
 * @param {Point[]} servers
 */
export function isOnSide(border, point, servers) {
  return servers.some((server) => !separates(border, point, server));
}

/**
 * Returns the shallowest curve between two gaps in the ring that clears the servers between them.
 * @param {Point[]} corners the hull of those servers
 * @param {Point} from
 * @param {Point} to
 * @param {{ centre: Point, halo: number }} layout
 */
function curveRound(corners, from, to, { centre, halo }) {
  const curves = DEPTHS.map((depth) => {
    const p = lerp(from, centre, depth);
    const q = lerp(to, centre, depth);
    return Array.from({ length: PIECES + 1 }, (_, n) => {
      const t = n / PIECES;
      const middle = lerp(p, q, t);
      return lerp(lerp(lerp(from, p, t), middle, t), lerp(middle, lerp(q, to, t), t), t);
    });
  });

  /** @param {Point[]} curve */
  const isClear = (curve) => distanceOutside(curve[(PIECES - 1) / 2], corners) >= halo * 1.5;
  return curves.find(isClear) ?? curves[curves.length - 1];
}

/**
 * Extends the line from one point through another to the edge of the stage.
 * @param {Point} from
 * @param {Point} through
 * @param {{ width: number, height: number }} stage
 */
function toEdge(from, through, { width, height }) {
  /**
   * @param {number} start
   * @param {number} next
   * @param {number} size
   */
  const reach = (start, next, size) =>
    next === start ? size : ((next > start ? size - INSET : INSET) - start) / (next - start);
  return lerp(from, through, Math.min(reach(from.x, through.x, width), reach(from.y, through.y, height)));
}

/**
 * Whether the border passes between two points.
 * @param {Border} border
 * @param {Point} a
 * @param {Point} b
 */
export function separates(border, a, b) {
  return border.some((line) => line.some((point, n) => n > 0 && segmentsCross(a, b, line[n - 1], point)));
}

/**
 * Whether the border passes through a box.
 * @param {Border} border
 * @param {Box} box
 */
export function crosses(border, { x, y, w, h }) {
  const corners = [
    { x, y },
    { x: x + w, y },
    { x: x + w, y: y + h },
    { x, y: y + h },
  ];
  return corners.some((corner, n) => separates(border, corner, corners[(n + 1) % corners.length]));
}

/**
 * Returns the fraction of the way from `a` to `b` at which the border is first crossed, or null if it isn't.
 * @param {Border} border
 * @param {Point} a
 * @param {Point} b
 */
export function crossingAt(border, a, b) {
  if (!separates(border, a, b)) return null;

  let before = 0;
  let after = 1;
  while ((after - before) * distance(a, b) > 0.5) {
    const middle = (before + after) / 2;
    if (separates(border, a, lerp(a, b, middle))) after = middle;
    else before = middle;
  }
  return after;
}
