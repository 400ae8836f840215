// Draws the parts of messages that don't move: the pale route that an arrow fills, and the disc with which a reply
// says yes or no.

import { knowsMessage, unseenClass } from "../../engine/point-of-view.js";
import { curvePath, distance, pointAt, round } from "../draw/geometry.js";
import { hasHead } from "./arrow-progress.js";
import { discRadius } from "./layout.js";
import { decorative, group, part } from "./scene.js";
import { DISC_MARKS } from "./spotlight.js";

/** @import { Curve } from "../draw/geometry.js" */
/** @import { Route } from "./routes.js" */
/** @import { Scene, Shape } from "./scene.js" */

/** The radius of a disc before it is scaled to suit the servers, in pixels. */
const DISC = 10;

/**
 * Draws the routes, as one SVG path per style. A message that will be lost has a dotted line to its cross instead.
 * @param {Route[]} routes
 * @param {Scene} scene
 * @returns {Shape}
 */
export function routesShape(routes, scene) {
  const { pointOfView = null } = scene;
  /** @type {Map<string, Set<Curve>>} */
  const styles = new Map();
  for (const route of routes) {
    const { message, path, tone, emphasis } = route;
    if (message.lost || message.isPast || emphasis === "aside" || !hasHead(route, scene)) continue;

    const weight = message.routine && emphasis !== "looked" ? " routine" : "";
    const className = `route ${tone}${weight}${unseenClass(knowsMessage(pointOfView, message))}`;
    styles.set(className, (styles.get(className) ?? new Set()).add(path));
  }

  const paths = [...styles].map(([className, curves]) =>
    part(className, "path", { d: [...curves].map(curvePath).join("") }),
  );
  return group("routes", decorative("routes"), paths);
}

/**
 * Draws a disc where each reply starts. Unlike a label, it needs no free space. Replies on one link that say the same
 * share a disc, and those that differ stand side by side, the latest next to the sender. A reply outside the spotlight has none.
 * @param {Route[]} routes
 * @param {Scene} scene
 * @returns {Shape[]}
 */
export function discShapes(routes, { layout, pointOfView = null }) {
  const radius = discRadius(layout);
  const replies = routes.filter(({ disc, emphasis }) => disc && emphasis !== "aside").reverse();

  /** @type {Map<Curve, string[]>} */
  const drawn = new Map();
  return replies.flatMap(({ message, path, tone, emphasis, disc }) => {
    const before = drawn.get(path) ?? [];
    if (!disc || before.includes(disc)) return [];
    drawn.set(path, [...before, disc]);

    const { x, y } = pointAt(path, (before.length * 2 * radius) / Math.max(1, distance(path.a, path.b)));
    const transform = `translate(${round(x)} ${round(y)}) scale(${round(radius) / DISC})`;
    const className = `vote ${disc} ${tone} ${emphasis}${unseenClass(knowsMessage(pointOfView, message))}`;
    return group(`disc ${message.from} ${message.to} ${disc}`, { ...decorative(className), transform }, [
      part("disc", "circle", { r: DISC }),
      part("tick", "path", { d: DISC_MARKS[disc] }),
    ]);
  });
}
