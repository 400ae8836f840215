// Computes the route of each message. A route avoids the servers' terms and logs, and
// a message that the partition drops ends on the red line.

import {
  curveBetween,
  distance,
  lerp,
  overlap,
  pointAt,
  pointsAlong,
  squareAround,
} from "../draw/geometry.js";
import { boxAt, isFree } from "../draw/labels.js";
import { crossingAt } from "./border.js";
import { boxOf, headOf, isServer, positionOf } from "./layout.js";
import { discOf, drawnMessages, isAside, isLookedAt } from "./spotlight.js";

/** @import { MessageFrame } from "../../engine/types" */
/** @import { Terms } from "../../engine/terms.js" */
/** @import { Curve, Point } from "../draw/geometry.js" */
/** @import { Layout } from "./layout.js" */
/** @import { Scene } from "./scene.js" */

/**
 * @typedef {object} Route
 * @property {MessageFrame} message
 * @property {Curve} path
 * @property {number} end the fraction of the path that the message will cover
 * @property {string} tone the class for its colour
 * @property {"looked" | "aside" | ""} emphasis whether the step names the message, or is about something else
 * @property {"yes" | "no" | null} disc what the message answers, if it is a reply
 */

/** The number of straight pieces that approximate a path. */
const PIECES = 32;
/** How far to pull a path towards the centre of the ring, straightest first. */
const BENDS = [0, 0.3, 0.6, 0.9, 1.2];

/** The curvatures to try for a path to or from a client, straightest first. */
const BOWS = [0, 40, -40, 80, -80, 125, -125, 180, -180, 240, -240];
/** How far along its path a lost message disappears, on a cut link and on a lossy one. */
const LOST_AT = { cut: 0.5, loss: 0.74 };
/** How far a message gets if the border is right next to its sender. A shorter arrow would have no direction. */
const MIN_FLIGHT = 0.15;
/** The space between a server's halo and an arrow, in pixels. */
const CLEARANCE = 4;

/**
 * Caches each link's path, and how far along it the border is.
 * @type {WeakMap<Layout, Map<string, { path: Curve, border: number | null }>>}
 */
const linksByLayout = new WeakMap();

/**
 * @param {Scene} scene
 * @param {Terms} terms
 * @returns {Route[]}
 */
export function routesOf({ frame, layout }, terms) {
  const cut = new Set(frame.cuts.map(({ from, to }) => `${from}-${to}`));
  // A picture without clients has no place for the past messages that they sent or received.
  const isPlaced = (/** @type {MessageFrame} */ { isPast, from, to }) =>
    !isPast || (layout.positions.has(from) && layout.positions.has(to));

  return drawnMessages(frame)
    .filter(isPlaced)
    .map((message) => {
      const { from, to, lost, family, term } = message;
      const { path, border } = linkOf(from, to, layout);
      const lostAt = lost && cut.has(`${from}-${to}`) ? (border ?? LOST_AT.cut) : LOST_AT.loss;
      const tone = family === "client" ? "request" : terms.current.has(term) ? "current" : "old";
      const emphasis = isLookedAt(message, frame) ? "looked" : isAside(message, frame) ? "aside" : "";
      return { message, path, end: lost ? lostAt : 1, tone, emphasis, disc: discOf(message, frame) };
    });
}

/**
 * Returns the path between two servers or clients, and how far along it the border is.
 * @param {string} from
 * @param {string} to
 * @param {Layout} layout
 */
export function linkOf(from, to, layout) {
  const links = linksByLayout.get(layout) ?? new Map();
  if (links.size === 0) linksByLayout.set(layout, links);

  const key = `${from}-${to}`;
  /** @type {ReturnType<typeof newLink>} */
  const link = links.get(key) ?? newLink(from, to, layout);
  links.set(key, link);
  return link;
}

/**
 * @param {string} from
 * @param {string} to
 * @param {Layout} layout
 */
function newLink(from, to, layout) {
  const attached = [from, to].filter(isServer).flatMap((name) => {
    const { x, y } = positionOf(layout, name);
    const spaces = [layout.term, layout.log].flatMap((space) => space ?? []);
    return spaces.map((space) =>
      boxAt({ w: Math.min(space.w * 0.8, space.size * 5), h: space.h }, { x, y: y + space.y }),
    );
  });

  const whole =
    isServer(from) && isServer(to) ? pathPastServers(from, to, layout) : pathOfClient(from, to, layout);
  const steps = Array.from({ length: PIECES + 1 }, (_, n) => n / PIECES);
  const clear = steps.filter(
    (t) => !attached.some((box) => overlap(squareAround(pointAt(whole, t), CLEARANCE), box)),
  );
  const path = clear.length > PIECES / 3 ? section(whole, clear[0], clear[clear.length - 1]) : whole;

  for (const t of steps.slice(1)) {
    const share = crossingAt(layout.border, pointAt(path, t - 1 / PIECES), pointAt(path, t));
    if (share !== null) return { path, border: Math.max(t - (1 - share) / PIECES, MIN_FLIGHT) };
  }
  return { path, border: null };
}

/**
 * Returns the path between two servers. On a crowded ring it bends inwards, to get past the servers between.
 * @param {string} from
 * @param {string} to
 * @param {Layout} layout
 */
function pathPastServers(from, to, layout) {
  const gap = layout.halo + CLEARANCE;
  const straight = curveBetween(positionOf(layout, from), positionOf(layout, to), gap, gap);
  const others = [...layout.positions].filter(([name]) => isServer(name) && name !== from && name !== to);
  /** @param {Curve} path */
  const isClear = (path) =>
    pointsAlong(path).every((point) => others.every(([, server]) => distance(point, server) > layout.halo));

  const bent = BENDS.map((bend) => ({ ...straight, c: lerp(straight.c, layout.centre, bend) }));
  return bent.find(isClear) ?? straight;
}

/**
 * Returns the path to or from a client. It curves around the other servers and clients.
 * @param {string} from
 * @param {string} to
 * @param {Layout} layout
 */
function pathOfClient(from, to, layout) {
  const head = headOf(layout);
  const others = [...layout.positions.keys()].filter((name) => name !== from && name !== to);
  const obstacles = others.map((name) => boxOf(layout, name));
  const isHit = (/** @type {Point} */ point) => !isFree(squareAround(point, head), obstacles, layout);

  const start = positionOf(layout, from);
  const end = positionOf(layout, to);
  const paths = BOWS.map((bow) =>
    curveBetween(start, end, gapAt(from, to, layout), gapAt(to, from, layout), bow),
  );

  const hits = paths.map((path) => pointsAlong(path).filter(isHit).length);
  return paths[hits.indexOf(Math.min(...hits))];
}

/**
 * Returns the distance from the centre of a server or client to where a path starts or ends.
 * @param {string} place
 * @param {string} other
 * @param {Layout} layout
 */
function gapAt(place, other, layout) {
  if (isServer(place)) return layout.halo + CLEARANCE;
  const here = positionOf(layout, place);
  const there = positionOf(layout, other);
  const length = distance(here, there) || 1;
  const across = ((layout.client.w / 2 + 6) * length) / Math.abs(there.x - here.x);
  const down = ((layout.client.h / 2 + 6) * length) / Math.abs(there.y - here.y);
  return Math.min(across, down, length / 2.5);
}

/**
 * Returns the part of a curve from t0 to t1.
 * @param {Curve} curve
 * @param {number} t0
 * @param {number} t1
 * @returns {Curve}
 */
function section(curve, t0, t1) {
  const c = lerp(lerp(curve.a, curve.c, t0), lerp(curve.c, curve.b, t0), t1);
  return { a: pointAt(curve, t0), c, b: pointAt(curve, t1) };
}
