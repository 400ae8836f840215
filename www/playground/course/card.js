// Draws the picture on a course card: a simplified, unlabelled moment from the lesson, in the style of the
// stage. The pictures are generated at build time.

import { usualOrder } from "../../engine/seats.js";
import { termsOf } from "../../engine/terms.js";
import { stateOfEntry } from "../../views/draw/entry.js";
import { distance, hull, lerp, outline, round } from "../../views/draw/geometry.js";
import { svgImage } from "../../views/pictures/image.js";
import { asOnStage } from "../../views/pictures/stage.js";
import { bandClass } from "../../views/stage/groups.js";
import { isRead } from "../../views/stage/log-end.js";
import { ringPoints } from "../../views/stage/ring.js";
import { group, part } from "../../views/stage/scene.js";

/** @import { Point } from "../../views/draw/geometry.js" */
/** @import { Frame, NodeFrame } from "../../engine/types" */
/** @import { Shape } from "../../views/stage/scene.js" */

/** The maximum number of messages to draw. Any more would hide the servers. */
const MAX_MESSAGES = 3;
/**
 * The dimensions of the comparison bars, in pixels. `longest` is the width of the longest leaderless period.
 */
const BAR = { height: 17, apart: 32, left: 8, before: 26, longest: 76, radius: 4.5 };
const NO_LEADER = { fill: "var(--red-ground)", stroke: "var(--red)", "stroke-dasharray": "3 3" };

/** @typedef {{ frame: Frame, at: Record<string, Point>, r: number }} Sketch */

const WIDTH = 140;
const HEIGHT = 128;
/** A server's radius, indexed by the number of servers. */
const RADII = [0, 26, 24, 23, 20, 17];
/** The area in which the servers' centres lie. */
const RING = { x: 28, y: 25, w: 84, h: 72 };
const TOKEN = 15;

/**
 * @param {Frame} frame
 * @param {string} name
 * @param {boolean} hasClient true to show a client that never gets an answer from the first server
 */
export function card(frame, name, hasClient) {
  const sketch = { frame, at: positionsOf(frame.nodes), r: RADII[frame.nodes.length] ?? 15 };
  const shapes = [
    ...bands(sketch),
    ...links(sketch),
    ...messages(sketch),
    ...frame.nodes.map((node) => server(node, sketch)),
    ...frame.nodes.flatMap((node) => token(node, sketch)),
    ...(hasClient ? unansweredClient(sketch) : []),
  ];
  return svgImage(WIDTH, HEIGHT, name, asOnStage(shapes, frame), "auto");
}

/**
 * Draws a leader crash with one bar per protocol: the old leader, the leaderless period and the new leader.
 * @param {number[]} gaps the leaderless periods, in microseconds
 * @param {string} name
 */
export function gapsCard(gaps, name) {
  const { height, apart, left, before, longest, radius } = BAR;
  const bars = gaps.flatMap((gap, n) => {
    const y = HEIGHT / 2 + (n - (gaps.length - 1) / 2) * apart - height / 2;
    const wide = round((longest * gap) / Math.max(...gaps));
    const bar = { y, height, rx: radius };
    const next = left + before + wide + 4;
    return [
      part(`old ${n}`, "rect", { ...bar, x: left, width: before, fill: "var(--past)" }),
      part(`none ${n}`, "rect", { ...bar, ...NO_LEADER, x: left + before + 2, width: wide }),
      part(`new ${n}`, "rect", { ...bar, x: next, width: WIDTH - left - next, fill: "var(--now)" }),
    ];
  });
  return svgImage(WIDTH, HEIGHT, name, asOnStage(bars), "auto");
}

/**
 * Positions the servers as on the stage.
 * @param {NodeFrame[]} nodes
 * @returns {Sketch["at"]}
 */
function positionsOf(nodes) {
  const points = ringPoints(nodes.length, RING);
  return Object.fromEntries(usualOrder(nodes).map((name, n) => [name, points[n]]));
}

/**
 * Returns the class for a term's colour.
 * @param {string} term
 * @param {Frame} frame
 */
const toneOf = (term, frame) => (termsOf(frame).current.has(term) ? "current" : "old");

/**
 * Groups shapes under some of the stage's CSS classes.
 * @param {string} key
 * @param {string} className
 * @param {Shape[]} shapes
 */
const classedGroup = (key, className, ...shapes) => group(key, { class: className }, shapes);

/**
 * Outlines the groups that the story highlights, or else the current majority.
 * @param {Sketch} sketch
 * @returns {Shape[]}
 */
function bands({ frame: { majority, looks, nodes }, at, r }) {
  const named = looks.flatMap((look) => (look.kind === "group" ? [look.places] : []));
  const counted = majority && majority.nodes.length > 1 ? [majority.nodes.map((id) => `n${id}`)] : [];
  const className = majority && !named.length ? bandClass(majority, nodes) : "named";
  return (named.length ? named : counted).map((members, n) => {
    const d = outline(hull(members.map((name) => at[name])), r * 1.22);
    return classedGroup(`band ${n}`, className, part("band", "path", { d }));
  });
}

/**
 * @param {Sketch} sketch
 * @returns {Shape[]}
 */
function links({ frame, at, r }) {
  const names = frame.nodes.map(({ name }) => name);
  return names.flatMap((a, n) =>
    names.slice(n + 1).map((b) => {
      const isCut = frame.cuts.some(({ from, to }) => [`${a} ${b}`, `${b} ${a}`].includes(`${from} ${to}`));
      const d = between(at[a], at[b], r + 4, r + 4);
      return classedGroup(`${a}-${b}`, "link", part(isCut ? "cut" : "open", "path", { d }));
    }),
  );
}

/**
 * Returns a line from `a` to `b`, shortened by `from` at the start and by `to` at the end.
 * @param {Point} a
 * @param {Point} b
 * @param {number} from
 * @param {number} to
 */
function between(a, b, from, to) {
  const long = distance(a, b);
  const p = lerp(a, b, from / long);
  const q = lerp(a, b, 1 - to / long);
  return `M${round(p.x)} ${round(p.y)}L${round(q.x)} ${round(q.y)}`;
}

/**
 * Draws each message between servers as an arrow, with a cross if it's lost or is a refusal.
 * @param {Sketch} sketch
 * @returns {Shape[]}
 */
function messages({ frame, at, r }) {
  const visible = frame.messages.filter(({ from, to, routine }) => !routine && from in at && to in at);
  if (visible.length > MAX_MESSAGES) return [];

  return visible.map(({ id, from, to, term, lost, refusal }) => {
    const a = at[from];
    const b = at[to];
    const tip = lerp(a, b, 1 - (r + 5) / distance(a, b));
    const angle = round((Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI);
    const transform = `translate(${round(tip.x)} ${round(tip.y)}) rotate(${angle})`;

    const head = part("head", "path", { d: "M0 0L-8 -5V5z", transform });
    const trail = part("trail", "path", { d: between(a, b, r + 4, r + 11) });
    return classedGroup(
      `m${id}`,
      `flight ${toneOf(term, frame)}`,
      trail,
      lost || refusal ? cross(lerp(a, b, 0.5)) : head,
    );
  });
}

/** @param {Point} at */
const cross = ({ x, y }) =>
  part("cross", "path", { d: `M${round(x - 5)} ${round(y - 5)}l10 10m0 -10l-10 10` });

/**
 * @param {NodeFrame} node
 * @param {Sketch} sketch
 */
function server({ name, up, kind, term }, { frame, at, r }) {
  const body = part("body", "circle", { cx: round(at[name].x), cy: round(at[name].y), r: r - 1.5 });
  return classedGroup(name, `server ${up ? kind : "down"} ${toneOf(term, frame)}`, body);
}

/**
 * Draws the last write in a server's log.
 * @param {NodeFrame} node
 * @param {Sketch} sketch
 * @returns {Shape[]}
 */
function token({ name, cells }, { at, r }) {
  const cell = cells.findLast((one) => !one.plain && !isRead(one));
  if (!cell) return [];
  const x = round(at[name].x - TOKEN / 2);
  const y = round(at[name].y + r - TOKEN * 0.6);
  const box = { x, y, width: TOKEN, height: TOKEN, rx: 4.5 };
  return [
    part("moat", "rect", box),
    classedGroup(`${name} data`, `entry ${stateOfEntry(cell)}`, part("cell", "rect", box)),
  ];
}

/**
 * Draws a client next to the first server, with a cross for the answer it never gets.
 * @param {Sketch} sketch
 * @returns {Shape[]}
 */
function unansweredClient({ frame, at, r }) {
  const { x, y } = at[frame.nodes[0].name];
  const from = x + r + 4;
  const to = WIDTH - 16;
  const d = `M${to - 8} ${round(y + 10)}a8 9 0 0 1 16 0zM${to} ${round(y - 9)}a4.5 4.5 0 1 0 .1 0z`;
  return [cross({ x: (from + to - 10) / 2, y }), part("person", "path", { d, fill: "var(--dim)" })];
}
