// Places a button for each move. A power is attached to its server, and a message's arrow runs through its button, so
// that several messages on one link each have an arrow of their own.

import {
  distance,
  distanceToSegment,
  lerp,
  overlap,
  padded,
  pointsAlong,
} from "../../../views/draw/geometry.js";
import { boxAt, textWidth } from "../../../views/draw/labels.js";
import { headOf, isServer, positionOf } from "../../../views/stage/layout.js";
import { bodiesOf, partsOutside } from "../../../views/stage/paths.js";
import { movedInto } from "../overlay.js";

/** @import { Box, Curve, Point } from "../../../views/draw/geometry.js" */
/** @import { Layout } from "../../../views/stage/layout.js" */
/** @import { Move } from "./network.js" */

/**
 * @typedef {object} Button
 * @property {Move} move
 * @property {string} id the same for as long as the move stays possible, unlike its key
 * @property {Box} box
 * @property {Curve} path a message's arrow, or the line from a power to its server
 */
/**
 * The layout, the area that buttons may use, and the parts of it that are already covered.
 * @typedef {{ layout: Layout, room: Box, taken: Box[] }} Space
 */

/** The minimum space around a button, in pixels. */
const GAP = 3;
/** Where to try a message's button: fractions of the way to its receiver, and distances to the right in pixels. */
const ALONG = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26];
const ASIDE = Array.from({ length: 41 }, (_, n) => (n - 20) * 9);
/** Where to try a power's button: directions from its server, and distances from the server's edge in pixels. */
const ANGLES = Array.from({ length: 24 }, (_, n) => (n * Math.PI) / 12);
const REACHES = [8, 16, 28, 44, 60];
/** What each flaw of a position costs, in pixels of detour. */
const COST = { covering: 5000, cramped: 300, crossesButton: 220, crossesOther: 45, onLink: 160, leftSide: 6 };

/**
 * Returns the moves' buttons. A move that has had a button gets the same position again, unless that has been taken.
 * @param {Move[]} moves
 * @param {Space} space
 * @param {Map<string, Box>} known the positions so far, to which the new ones are added. The latest are last
 * @returns {Button[]}
 */
export function placeButtons(moves, space, known) {
  /** @type {Button[]} */
  const buttons = [];
  const recency = [...known.keys()];
  const ordered = moves.toSorted((a, b) => recency.indexOf(idOf(b)) - recency.indexOf(idOf(a)));

  for (const move of ordered) {
    const kept = known.get(idOf(move));
    const isFree =
      kept && ![...space.taken, ...buttons.map(({ box }) => box)].some((box) => overlap(box, kept));
    buttons.push(isFree ? buttonAt(move, kept, space.layout) : bestButton(move, space, buttons));
  }

  for (const { id, box } of buttons.toReversed()) {
    known.delete(id);
    known.set(id, box);
  }
  return moves.flatMap((move) => buttons.find((one) => one.move === move) ?? []);
}

/** @param {Move} move */
const idOf = ({ key, label, message }) =>
  message ? `${message.id} ${message.from} ${message.to} ${label}` : key;

/** @param {Box} box */
const centreOf = ({ x, y, w, h }) => ({ x: x + w / 2, y: y + h / 2 });

/** @type {(box: Box, point: Point) => boolean} */
const contains = ({ x, y, w, h }, point) => point.x > x && point.x < x + w && point.y > y && point.y < y + h;

/**
 * @param {Move} move
 * @param {Box} box
 * @param {Layout} layout
 * @returns {Button}
 */
function buttonAt(move, box, layout) {
  const { message, server = "" } = move;
  const through = centreOf(box);
  if (!message) {
    const b = positionOf(layout, server);
    const line = { a: through, c: lerp(through, b, 0.5), b };
    const [path = line] = partsOutside(line, bodiesOf(server, { ...layout, halo: layout.radius, log: null }));
    return { move, id: idOf(move), box, path };
  }

  const [a, b] = [message.from, message.to].map((name) => positionOf(layout, name));
  const curve = { a, c: lerp(lerp(a, b, 0.5), through, 2), b };
  const ends = [...bodiesOf(message.from, layout), ...bodiesOf(message.to, layout, GAP)];
  const nearness = (/** @type {Curve} */ part) =>
    Math.min(...pointsAlong(part).map((at) => distance(at, through)));
  const [path = curve] = partsOutside(curve, ends).sort((p, q) => nearness(p) - nearness(q));
  return { move, id: idOf(move), box, path };
}

/**
 * @param {Move} move
 * @param {Space} space
 * @param {Button[]} others
 */
function bestButton(move, space, others) {
  const { layout, room, taken } = space;
  const size = layout.isCompact ? layout.sizes.small : layout.sizes.text;
  const shape = {
    w: textWidth(move.label, size) * 1.08 + size * 1.5 + 2 * GAP,
    h: size * 1.5 + 14 + 2 * GAP,
  };
  const covered = [...taken, ...others.map(({ box }) => box)];

  const spots = (move.message ? spotsBetween(move.message, layout) : spotsAround(move, shape, layout))
    .map(({ at, cost }) => ({ box: movedInto(room, boxAt(shape, at)), cost }))
    .map(({ box, cost }) => ({
      box,
      cost: cost + COST.covering * covered.filter((one) => overlap(one, box)).length,
    }))
    .sort((a, b) => a.cost - b.cost);

  // Tracing an arrow is slow, so the search stops once no remaining spot can be better.
  let best = { button: buttonAt(move, spots[0].box, layout), cost: Infinity };
  for (const spot of spots) {
    if (spot.cost >= best.cost) break;
    const button = buttonAt(move, spot.box, layout);
    const cost = spot.cost + flawsOf(button, space, others);
    if (cost < best.cost) best = { button, cost };
  }
  return best.button;
}

/**
 * Returns the positions for a message's button, and how far each is from the middle of its link.
 * @param {{ from: string, to: string }} message
 * @param {Layout} layout
 */
function spotsBetween({ from, to }, layout) {
  const [a, b] = [from, to].map((name) => positionOf(layout, name));
  const length = distance(a, b);
  const right = { x: (a.y - b.y) / length, y: (b.x - a.x) / length };

  return ALONG.flatMap((t) =>
    ASIDE.map((aside) => {
      const { x, y } = lerp(a, b, t);
      const cost = Math.abs(aside) + Math.abs(t - 0.5) * length * 0.6 + (aside < 0 ? COST.leftSide : 0);
      return { at: { x: x + right.x * aside, y: y + right.y * aside }, cost };
    }),
  );
}

/**
 * Returns the positions for a power's button. The best are away from the links, where it would look like a message.
 * @param {Move} move
 * @param {{ w: number, h: number }} shape
 * @param {Layout} layout
 */
function spotsAround({ server = "" }, { w, h }, layout) {
  const { x, y } = positionOf(layout, server);
  const others = [...layout.positions]
    .filter(([name]) => isServer(name) && name !== server)
    .map(([, point]) => point);

  return ANGLES.flatMap((angle) =>
    REACHES.map((reach) => {
      const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
      const toEdge = Math.min(w / 2 / Math.abs(dx), h / 2 / Math.abs(dy));
      const out = layout.halo + reach + toEdge;
      const at = { x: x + dx * out, y: y + dy * out };
      const toLinks = others.map((other) => distanceToSegment(at, { x, y }, other));
      return {
        at,
        cost: 2 * reach + COST.onLink * Math.max(0, 1 - Math.min(...toLinks) / (layout.halo + h)),
      };
    }),
  );
}

/**
 * Returns the cost of everything that would make a button's line hard to follow.
 * @param {Button} button
 * @param {Space} space
 * @param {Button[]} others
 */
function flawsOf({ move, box, path }, { layout, room, taken }, others) {
  const points = pointsAlong(path);
  const isCrossed = (/** @type {Box} */ area) => points.some((point) => contains(area, point));
  const crossings = others.filter(
    (other) => isCrossed(other.box) || pointsAlong(other.path).some((point) => contains(box, point)),
  );

  // An arrow needs its head, and some line on each side of the button.
  const head = headOf(layout);
  const isCramped =
    move.message && (contains(padded(box, 2 * head), path.b) || contains(padded(box, head / 2), path.a));
  const isCutOff = points.some((point) => !contains(room, point));

  return (
    COST.crossesButton * crossings.length +
    COST.crossesOther * taken.filter((area) => isCrossed(padded(area, -2 * GAP))).length +
    (isCramped || isCutOff ? COST.cramped : 0)
  );
}
