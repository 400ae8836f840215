// Widens a client's card into the free space next to it, so that a long command or reply isn't shortened needlessly.
// Nothing else on the stage moves for it.

import { overlap } from "../draw/geometry.js";
import { boxAt, textWidth } from "../draw/labels.js";
import { crosses } from "./border.js";
import { returnedValue } from "./client-text.js";

/** @import { ClientFrame } from "../../engine/types" */
/** @import { Box, Point } from "../draw/geometry.js" */
/** @import { Layout } from "./layout.js" */

/** The padding inside a card, and the width of the Retry button, in ems. */
export const PADDING = 0.5;
export const RETRY_WIDTH = 3.5;
/** The width of a card's text relative to the estimate. */
export const TEXT_SCALE = 0.95;
/** The width of a client's name, of the word “client” that may replace it, and of a sign, in ems. */
const PARTS = { name: 1.5, loneName: 2.9, sign: 1 };
/** The width of a command or a refusal that any card has room for, and the most that a card grows for, in ems. */
const TEXT = { min: 2.9, max: 14 };
/** The space that a growing card leaves for its arrows, above and below itself, and at the stage's sides. In pixels. */
const CLEARANCE = { x: 22, y: 3, edge: 4 };
/** The value that a client was told matters more than the space for its arrows. */
const TIGHT = { x: 2, y: 0, edge: 2 };
/** The amount by which a card grows at a time, in pixels. */
const STEP = 2;

/**
 * Returns the widths of a client's longest command, refusal and returned value so far, in ems. A card doesn't shrink
 * again for a shorter one.
 * @param {ClientFrame} client
 */
export function textWidthsOf({ ops }) {
  /** @param {string[]} labels */
  const widest = (labels) =>
    Math.min(TEXT.max, Math.max(TEXT.min, ...labels.map((text) => textWidth(text, TEXT_SCALE))));
  const refusals = ops.filter(({ replyKind }) => replyKind === "refused").map(({ reply }) => reply);
  const values = ops.map((op) => textWidth(returnedValue(op) ?? "", TEXT_SCALE));
  return [widest(ops.map(({ chip }) => chip)), widest(refusals), Math.max(0, ...values)];
}

/**
 * Returns the box of each client's card.
 * @param {ClientFrame[]} clients
 * @param {Point[]} places the centres of their cards at the usual size
 * @param {Pick<Layout, "client" | "width" | "taken" | "border" | "preset">} layout without the cards in `taken`
 * @returns {Box[]}
 */
export function cardBoxes(clients, places, layout) {
  const { lines, size } = layout.client;
  const name =
    clients.length === 1 && layout.preset.detail === "plain" && lines > 1 ? PARTS.loneName : PARTS.name;
  const boxes = places.map((place) => boxAt(layout.client, place));

  for (const [n, client] of clients.entries()) {
    const [command, refusal, value] = textWidthsOf(client);
    const ending = value > 0 ? value + 2 * PARTS.sign + PADDING : PARTS.sign;
    const ems =
      lines > 1
        ? Math.max(name + command, Math.max(refusal, value) + 2 * PARTS.sign)
        : name + command + Math.max(client.retry ? RETRY_WIDTH : 0, ending);
    const least = (lines > 1 ? 0 : name) + value + PARTS.sign;

    const obstacles = [...layout.taken, ...boxes.toSpliced(n, 1)];
    const roomy = grown(boxes[n], (ems + 2 * PADDING) * size, obstacles, layout, CLEARANCE);
    boxes[n] = grown(roomy, (least + 2 * PADDING) * size, obstacles, layout, TIGHT);
  }
  return boxes;
}

/**
 * Widens a box towards the middle of the stage, and then away from it, until it is wide enough or has no more room.
 * @param {Box} box
 * @param {number} wanted
 * @param {Box[]} obstacles
 * @param {Pick<Layout, "width" | "border">} layout
 * @param {typeof CLEARANCE} clearance
 */
function grown(box, wanted, obstacles, { width, border }, clearance) {
  let { x, w } = box;
  const [y, h] = [box.y - clearance.y, box.h + 2 * clearance.y];
  const isOnLeft = x + w / 2 < width / 2;

  for (const goesRight of [isOnLeft, !isOnLeft])
    while (w < wanted) {
      const added = { x: goesRight ? x + w : x - STEP, y, w: STEP, h };
      const ahead = { x: goesRight ? added.x : added.x - clearance.x, y, w: STEP + clearance.x, h };
      const isInside = added.x >= clearance.edge && added.x + STEP <= width - clearance.edge;
      if (!isInside || crosses(border, ahead) || obstacles.some((other) => overlap(ahead, other))) break;

      x = Math.min(x, added.x);
      w += STEP;
    }
  return { ...box, x, w };
}
