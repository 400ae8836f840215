// Draws a partition: an island under each side, the red line between the islands, and a label on each side
// that says whether it has a quorum.

import { unseenClass } from "../../engine/point-of-view.js";
import { isQuorum } from "../../engine/quorums.js";
import { distance, distanceOutside, hull, lerp, padded, round } from "../draw/geometry.js";
import { boxAt, isFree, textWidth } from "../draw/labels.js";
import { crosses, isOnSide } from "./border.js";
import { isLabelled } from "./groups.js";
import { labelShape } from "./labels.js";
import { positionOf } from "./layout.js";
import { leastCrossed } from "./paths.js";
import { decorative, group, part } from "./scene.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Box, Point } from "../draw/geometry.js" */
/** @import { Scene, Shape } from "./scene.js" */
/** @import { Layout } from "./layout.js" */

/** The distance between the positions that are tried for a label, as a fraction of the stage's width. */
const STEP = 1 / 52;
/** The space between a label and anything else, in pixels. */
const MARGIN = 4;
/** The maximum distance from an island's server to the centre of its label, beyond the shore, in pixels. */
const MAX_GAP = 80;

/**
 * Counts the voting servers that are running on one side.
 * @param {string[]} side
 * @param {Pick<Frame, "nodes" | "groups" | "meter" | "quorums">} frame
 * @returns {{ count: string, status: "quorum" | "no quorum" | "" }} the status is empty if counting doesn't
 *   settle it, as during a membership change
 */
export function quorumOf(side, { nodes, groups, meter, quorums }) {
  const voters = nodes.filter(({ membership }) => !membership);
  /** @param {string[]} names */
  const running = (names) => voters.filter(({ name, up, paused }) => up && !paused && names.includes(name));
  const isEnough = (/** @type {string[]} */ names) => isQuorum(running(names), { nodes, quorums });
  const count = `${running(side).length} of ${voters.length}`;

  // The engine knows whether any side has a quorum, even if that takes two majorities.
  if (!meter.connected) return { count, status: "no quorum" };
  return { count, status: isEnough(side) ? "quorum" : groups.some(isEnough) ? "no quorum" : "" };
}

/**
 * Whether the sides say which of them has a quorum. While the voters are changing, no single count decides that, and
 * up to a question it could give the answer away.
 * @param {Frame} frame
 */
function showsQuorums({ isChangingMembers, hidesQuorums, off, nodes }) {
  // With a rule off, even a finished change can leave each side with a quorum of its own.
  const mayDisagree =
    off.length > 0 && nodes.some(({ cells }) => cells.some(({ kind }) => kind === "members"));
  return !isChangingMembers && !mayDisagree && !hidesQuorums;
}

/** @param {Point[]} points */
const through = (points) => `M${points.map(({ x, y }) => `${round(x)} ${round(y)}`).join("L")}`;

/**
 * Draws the islands and the line between them.
 * @param {Scene} scene
 * @returns {Shape[]}
 */
export function islandShapes({ frame, layout, pointOfView }) {
  if (layout.sides.length === 0) return [];

  const isEnclosed = layout.sides.some(({ enclosure }) => enclosure);
  const islands = layout.sides.map(({ servers, enclosure }, n) => {
    const hasQuorum = showsQuorums(frame) && quorumOf(servers, frame).status === "quorum";
    const style = { class: hasQuorum ? "island quorum" : "island" };
    if (enclosure) return part(`island ${n}`, "path", { ...style, d: `${through(enclosure)}Z` });

    const points = servers.map((name) => positionOf(layout, name));
    // An island that wraps round a curved border is drawn in towards the centre.
    const isDented = !isEnclosed && layout.border.length > 1 && servers.length * 2 > frame.nodes.length;
    const mouth = lerp(points[0], points[points.length - 1], 0.5);
    const corners = isDented ? [...points, lerp(layout.centre, mouth, 0.2)] : points;
    const d = `${through([...corners, corners[0]])}Z`;
    return part(`island ${n}`, "path", { ...style, d, "stroke-width": 2 * layout.shore });
  });
  // An enclosed island lies on top of the one that it crosses.
  const below = islands.filter((_, n) => !layout.sides[n].enclosure);
  const above = islands.filter((_, n) => layout.sides[n].enclosure);

  const d = layout.border.map(through).join("");
  const shapes = [...below, part("channel", "path", { d }), ...above, part("border", "path", { d })];
  return [group("partition", decorative(`partition${unseenClass(!pointOfView)}`), shapes)];
}

/**
 * Draws each side's quorum status. Servers can't know it, so it is left out from a point of view.
 * @param {Scene} scene
 * @param {Box[]} taken the labels' boxes are added to it
 * @returns {Shape[]}
 */
export function islandLabels(scene, taken) {
  const { frame, layout, pointOfView } = scene;
  if (layout.sides.length === 0 || pointOfView || !showsQuorums(frame)) return [];

  const boxes = labelBoxes.get(layout) ?? placeLabels(layout);
  labelBoxes.set(layout, boxes);

  return layout.sides.flatMap(({ servers: side }, n) => {
    const box = boxes[n];
    if (!box || isLabelled(side, scene) || !isFree(box, taken, layout)) return [];

    taken.push(box);
    const { count: text, status } = quorumOf(side, frame);
    const { small } = layout.sizes;
    const more = box.h > 2 * small ? status : "";
    const size = layout.isCompact ? small : layout.sizes.text;
    const label = { key: `side ${n}`, class: "plain side", text, more, size, small };
    return [labelShape(label, box)];
  });
}

/**
 * Returns the distance from a point to the nearest of some servers.
 * @param {Point} point
 * @param {Point[]} servers
 */
const nearest = (point, servers) =>
  servers.reduce((min, server) => Math.min(min, distance(point, server)), Infinity);

/** @type {WeakMap<Layout, (Box | undefined)[]>} */
const labelBoxes = new WeakMap();

/**
 * Finds a free place for each side's label: near its own servers, and away from their messages.
 * @param {Layout} layout
 */
function placeLabels(layout) {
  const { small, text } = layout.sizes;
  const full = {
    w: textWidth("no quorum", small),
    h: (layout.isCompact ? small : text) * 1.25 + small * 1.2,
  };
  // A phone may only have room for the count.
  const sizes = layout.isCompact ? [full, { w: textWidth("2 of 5", small), h: small }] : [full];
  const taken = layout.taken.map((box) => padded(box, MARGIN));
  const isEnclosed = layout.sides.some(({ enclosure }) => enclosure);

  const step = layout.width * STEP;
  /** @type {Point[]} */
  const spots = [];
  for (let x = step; x < layout.width; x += step)
    for (let y = step; y < layout.height; y += step) spots.push({ x, y });

  const everyone = layout.sides.flatMap(({ servers }) => servers.map((name) => positionOf(layout, name)));
  const open = layout.sides.flatMap(({ servers, enclosure }) => (enclosure ? [] : servers));
  const mainland = hull(open.map((name) => positionOf(layout, name)));

  return layout.sides.map((side) => {
    const servers = side.servers.map((name) => positionOf(layout, name));
    const others = everyone.filter((server) => !servers.includes(server));

    /**
     * An enclosure rarely has room inside, so the nearest server shows which side a label is about.
     * @param {Point} spot
     */
    const isOwn = (spot) => {
      if (!isEnclosed) return isOnSide(layout.border, spot, servers);

      const isNearest = nearest(spot, servers) * 1.15 < nearest(spot, others);
      const isOffshore = isNearest && distanceOutside(spot, mainland) > layout.radius;
      if (side.enclosure) return isOffshore || isOnSide(layout.border, spot, servers);
      return isNearest && isOnSide(layout.border, spot, servers);
    };

    // A label that is far from its servers wouldn't seem to be about them, and the lower corners have the most room.
    const own = spots
      .filter((spot) => nearest(spot, servers) < layout.shore + MAX_GAP && isOwn(spot))
      .sort((a, b) => nearest(a, servers) - nearest(b, servers) + (b.y - a.y) * 0.15);
    const boxes = sizes
      .flatMap((size) => own.map((spot) => boxAt(size, spot)))
      .filter((box) => isFree(box, taken, layout) && !crosses(layout.border, padded(box, MARGIN)));

    const best = leastCrossed(boxes, side.servers, layout);
    if (best) taken.push(best);
    return best;
  });
}
