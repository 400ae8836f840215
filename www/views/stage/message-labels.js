// Labels the messages in flight. A label stays in one place next to its link, so that it can be
// read while the arrow moves. If the stage is crowded, a broadcast or the replies to one share a label.

import { knowsMessage, unseenClass } from "../../engine/point-of-view.js";
import { directionAt, pointAt, pointsAlong, squareAround } from "../draw/geometry.js";
import { boxAt, isFree, textWidth } from "../draw/labels.js";
import { arrowsOn, progress } from "./arrow-progress.js";
import { crosses } from "./border.js";
import { labelShape } from "./labels.js";
import { cargoOf, detailOf, plainTextOf } from "./message-text.js";
import { isFull, isSubject } from "./scene.js";

/** @import { Box, Point } from "../draw/geometry.js" */
/** @import { Scene, Shape } from "./scene.js" */
/** @import { Layout } from "./layout.js" */
/** @import { Route } from "./routes.js" */

/** With more servers or more links in use than this, labels are shared. */
const CROWD = { servers: { plain: 3, full: 5 }, links: 8 };
/** The maximum number of labels. More would hide the arrows. */
const MAX_LABELS = 8;
/** With more arrows than this, labels don't try to avoid them. */
const MAX_AVOIDED = 24;
/** The maximum number of arrows to try a shared label on. */
const MAX_TRIED = 4;
/** The maximum length of a label's second line, in characters. */
const MAX_LENGTH = 26;
/** The positions along an arrow to try for its label. */
const ALONG = [0.04, 0.12, 0.2, 0.3, 0.4, 0.5, 0.65, 0.8];
/** The plain picture has few labels, so they go where the arrow will be at this point of its flight. */
const MIDWAY = 0.66;
/** What it costs for a label to be ahead of its arrow or far behind, or to cover a head or part of a line. */
const COST = { ahead: 22, behind: 2, head: 5, line: 1, ownLine: 0.35, border: 2 };

/**
 * The previous position of each label, which it keeps for as long as that is free.
 * @type {WeakMap<Layout, Map<string, { id: number, spot: Point }>>}
 */
const lastSpots = new WeakMap();

/**
 * Places the labels. Their boxes are added to `taken`.
 * @param {Route[]} routes
 * @param {Scene} scene
 * @param {Box[]} taken
 * @returns {Shape[]}
 */
export function messageLabelShapes(routes, scene, taken) {
  const { plan, pointOfView = null } = scene;
  const last = lastSpots.get(plan);
  const spots = new Map();
  lastSpots.set(plan, spots);

  const crossMarks = routes.filter(({ message }) => message.lost).map(({ path, end }) => pointAt(path, end));
  const heads = scene.still ? arrowsOn(routes, scene).map(({ head }) => head) : [];
  const blocked = [
    ...taken,
    ...crossMarks.map((point) => squareAround(point, 10)),
    ...heads.map((point) => squareAround(point, 5)),
  ];
  const avoided = routes.length > MAX_AVOIDED ? [] : routes;

  return bundlesOf(routes, scene).flatMap(([key, bundle]) => {
    const { message } = bundle[0];
    for (const [text, more] of textsOf(bundle, scene)) {
      const { small } = plan.sizes;
      const w = Math.max(textWidth(text, small) * 1.04, textWidth(more, small)) + small * 0.9;
      const size = { w, h: small * (more ? 2.8 : 1.5) };

      const before = last?.get(key);
      const isKept = bundle.some((one) => one.message.id === before?.id);
      const place =
        before && isKept && isFree(boxAt(size, before.spot), blocked, plan)
          ? before
          : bestPlace(bundle, size, blocked, avoided, scene);
      if (!place) continue;

      const box = boxAt(size, place.spot);
      spots.set(key, place);
      for (const list of [taken, blocked]) list.push(box);
      const unseen = unseenClass(knowsMessage(pointOfView, message));
      const look = `message${message.routine ? " routine" : ""}${unseen}`;
      return [labelShape({ key: `label ${key}`, class: look, text, more, size: small, ...size }, box)];
    }
    return [];
  });
}

/**
 * Groups the messages that share a label, most important first.
 * @param {Route[]} routes
 * @param {Scene} scene
 */
function bundlesOf(routes, scene) {
  const { frame, plan, info } = scene;
  const links = new Set(routes.map(({ path }) => path)).size;
  const isCrowded =
    frame.nodes.length > CROWD.servers[plan.preset.detail] ||
    links > CROWD.links ||
    (plan.isCompact && isFull(scene));

  /** @type {Map<string, Route[]>} */
  const bundles = new Map();
  for (const route of routes) {
    const { message } = route;
    const { id, kind, from, to, reply, lost, routine } = message;
    if (!isLabelled(route, scene)) continue;

    const fullDetail = () => (plan.isCompact ? "" : detailOf(message, info));
    const detail = isFull(scene) ? fullDetail() : plainTextOf(message, info);

    const ends = isCrowded ? `${reply ? to : from} ${detail}` : `${from} ${to} ${lost}`;
    const key = isCrowded && isPicked(route, scene) ? `m${id}` : `${kind} ${ends} ${routine}`;
    const bundle = bundles.get(key);
    if (bundle) bundle.push(route);
    else bundles.set(key, [route]);
  }

  /** @param {Route[]} bundle */
  const rank = (bundle) => {
    if (bundle.some((route) => isPicked(route, scene))) return 0;
    const { routine, lost } = bundle[0].message;
    return 1 + 2 * Number(routine) + Number(lost);
  };
  return [...bundles].sort(([, a], [, b]) => rank(a) - rank(b)).slice(0, MAX_LABELS);
}

/**
 * Whether a message gets a label. Unless the user points at it, a heartbeat only does in the step that sends or
 * highlights it. In the plain picture it never does, and commands speak for themselves.
 * @param {Route} route
 * @param {Scene} scene
 */
function isLabelled(route, scene) {
  const { message } = route;
  if (isPicked(route, scene)) return true;
  if (!isFull(scene)) return !message.routine && cargoOf(message).length === 0;
  if (!message.routine) return true;

  const { at, looks } = scene.frame;
  const isJustSent = message.sentAt === at && isSubject(message.from, scene);
  return isJustSent || looks.some((look) => look.kind === "message" && look.id === message.id);
}

/**
 * Whether a message is under the pointer or has the focus.
 * @param {Route} route
 * @param {Scene} scene
 */
function isPicked({ message }, { focus, held }) {
  return focus === `m${message.id}` || held === `m${message.id}`;
}

/**
 * Joins the different texts of several messages.
 * @param {string[]} texts
 */
function joined(texts) {
  const all = [...new Set(texts)].join(", ");
  return texts.length > 1 && all.length > MAX_LENGTH ? `${all.slice(0, MAX_LENGTH - 1)}…` : all;
}

/**
 * Returns the two lines of a label, followed by shorter forms for when there is no room.
 * @param {Route[]} bundle
 * @param {Scene} scene
 */
function textsOf(bundle, scene) {
  const { frame, plan, info } = scene;
  const { message } = bundle[0];
  if (!isFull(scene)) {
    const picked = bundle.find((route) => isPicked(route, scene))?.message;
    const plain = [joined(bundle.map((route) => plainTextOf(route.message, info))), ""];
    return picked ? [[picked.kind, picked.says], [picked.kind, detailOf(picked, info)], plain] : [plain];
  }

  const { kind, reply } = message;
  const short = [[kind, ""], ...(reply ? [["Reply", ""]] : [])];
  if (plan.isCompact) return short;

  const detail = detailOf(message, info);
  const peers = new Set(bundle.map((one) => (reply ? one.message.from : one.message.to))).size;
  // A shared label can't be next to all of its arrows, so it names the server that they have in common.
  const others = peers === frame.nodes.length - 1 ? "all" : `${peers} peers`;
  const who = reply ? `${others} to ${message.to}` : `${message.from} to ${others}`;
  if (peers === 1) return [[kind, joined(bundle.map((route) => detailOf(route.message, info)))], ...short];
  const both = `${detail} · ${who}`;
  return [[kind, detail && both.length <= MAX_LENGTH + 2 ? both : who], ...short];
}

/**
 * Returns the best free position for a label: next to the part of an arrow that has been drawn so far, and
 * covering as little of any arrow as possible.
 * @param {Route[]} bundle
 * @param {{ w: number, h: number }} size
 * @param {Box[]} blocked
 * @param {Route[]} avoided
 * @param {Scene} scene
 */
function bestPlace(bundle, size, blocked, avoided, scene) {
  const { plan, at, still } = scene;
  /** @param {Route} route */
  const reached = ({ message, end }) =>
    Math.max(isFull(scene) ? 0 : MIDWAY, progress(message, at, still)) * end;

  const points = avoided.flatMap((route) => {
    const cost = bundle.includes(route) ? COST.ownLine : COST.line;
    const line = pointsAlong(route.path).filter((_, n, all) => n <= route.end * all.length);
    return [
      { ...pointAt(route.path, reached(route)), cost: COST.head },
      ...line.map((point) => ({ ...point, cost })),
    ];
  });

  let best = null;
  // The messages that arrive last are tried, so that the label doesn't have to move as the others arrive.
  const latest = [...bundle].sort((a, b) => b.message.dueAt - a.message.dueAt).slice(0, MAX_TRIED);
  for (const route of latest)
    for (const t of ALONG.map((along) => along * route.end)) {
      const { x, y } = pointAt(route.path, t);
      const direction = directionAt(route.path, t);
      const offset = (Math.abs(direction.y) * size.w + Math.abs(direction.x) * size.h) / 2 + 9;
      const lead = t - reached(route) * 0.7;
      for (const side of [1, -1, 0]) {
        const spot = { x: x - direction.y * offset * side, y: y + direction.x * offset * side };
        let cost = lead > 0 ? lead * COST.ahead : -lead * COST.behind;
        if ((best && cost >= best.cost) || !isFree(boxAt(size, spot), blocked, plan)) continue;
        if (crosses(plan.border, boxAt(size, spot))) cost += COST.border;
        for (const point of points)
          if (Math.abs(point.x - spot.x) < size.w / 2 + 5 && Math.abs(point.y - spot.y) < size.h / 2 + 5)
            cost += point.cost;
        if (!best || cost < best.cost) best = { id: route.message.id, spot, cost };
      }
    }

  return best;
}
