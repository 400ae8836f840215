// The sandbox's picture of a cluster. Unlike the picture for stories, it always shows everything: each
// server's role, term and timer, each message's name, and the sides of a partition. The logs are left to the
// log grid.
//
// Only arrows and timers move between two events, so everything else is built once per frame.

import { termsOf } from "../../engine/terms.js";
import { arrowOf } from "../arrow-paths.js";
import { arrowShapes } from "../arrows.js";
import { highlighted } from "../highlights.js";
import { linkShapes } from "../links.js";
import { sameButClock } from "../scene.js";
import { strokeShapes } from "../scissors.js";
import { ringShapes } from "../servers.js";
import { clientShape } from "./clients.js";
import { namedGroups } from "./groups.js";
import { islandLabels, islandShapes } from "./islands.js";
import { messageLabelShapes } from "./message-labels.js";
import { noteShapes, timerLabel } from "./notes.js";
import { routesOf } from "./routes.js";
import { serverShape } from "./servers.js";

export { layout, layoutKey } from "./layout.js";
export { detailedStyles } from "./styles.js";

/** @import { Shape } from "../scene.js" */
/** @import { DetailedScene } from "./layout.js" */

/** @type {ReturnType<typeof fixedParts> | null} */
let fixed = null;

/**
 * @param {DetailedScene} scene
 * @returns {Shape[]}
 */
export function picture(scene) {
  if (!fixed || !sameButClock(fixed.scene, scene) || fixed.scene.held !== scene.held)
    fixed = fixedParts(scene);
  const { below, servers, routes, labels, timeout } = fixed;
  const queues = new Map();
  const arrows = routes.map(({ message, path, end, tone }) =>
    Object.assign(arrowOf(message, path, end, scene, queues), { tone, hasHead: true }),
  );
  const timed = servers.map((shape, n) => {
    const [halo, ...rest] = shape.children ?? [];
    return { ...shape, children: [halo, ...ringShapes(scene.frame.nodes[n], scene), ...rest] };
  });
  const shapes = [
    ...below,
    ...timed,
    ...arrowShapes(scene, arrows),
    ...labels,
    ...timeout(scene.at),
    ...strokeShapes(scene),
  ];
  return highlighted(shapes, scene.frame);
}

/**
 * Builds everything that doesn't depend on the time.
 * @param {DetailedScene} scene
 */
function fixedParts(scene) {
  const { frame, plan } = scene;
  const terms = termsOf(frame);
  const routes = routesOf(scene, terms);
  const sides = islandLabels(scene);
  const taken = [...plan.taken, ...sides.map(({ box }) => box)];
  const groups = namedGroups(scene, taken);
  const notes = noteShapes(scene, taken);
  const names = messageLabelShapes(routes, scene, taken);
  return {
    scene,
    routes,
    below: [
      ...islandShapes(scene),
      ...groups.outlines,
      ...links(scene),
      ...frame.clients.map((one) => clientShape(one, scene)),
    ],
    servers: frame.nodes.map((node) => serverShape(node, scene, terms)),
    labels: [...sides.map(({ shape }) => shape), ...groups.labels, ...notes, ...names],
    timeout: timerLabel(scene, taken),
  };
}

/**
 * Draws the links. The red line stands for all those that a partition cuts, so they only appear on hover or
 * focus.
 * @param {DetailedScene} scene
 * @returns {Shape[]}
 */
function links(scene) {
  const { frame, plan } = scene;
  const look = `links${plan.sides.length ? " parted" : ""}${frame.nodes.length > 6 ? " dense" : ""}`;
  return [{ key: "links", tag: "g", attrs: { class: look }, children: linkShapes(scene) }];
}
