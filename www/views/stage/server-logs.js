// Lays out the end of each server's log on its lower edge, showing as much as fits.

import { stateOfCopy, stateOfEntry } from "../draw/entry.js";
import { overlap } from "../draw/geometry.js";
import { answerOfEntry, openAnswers } from "../player/story/picture-answers.js";
import { entryHeight } from "./entry-shape.js";
import { boxOf, positionOf } from "./layout.js";
import { isRead, lackOf, logEnd, logEndShape, marksOf } from "./log-end.js";
import { isFull } from "./scene.js";

/** @import { EntryState } from "../draw/entry.js" */
/** @import { Box } from "../draw/geometry.js" */
/** @import { Cell, Frame, NodeFrame } from "../../engine/types" */
/** @import { Attachment, Layout } from "./layout.js" */
/** @import { Extent, LogEnd } from "./log-end.js" */
/** @import { Scene, Shape } from "./scene.js" */

/** The maximum length of a command, from the roomiest layout to the tightest. */
const LONGEST = [24, 11, 6];
/** A log's usual maximum width is the larger of these two, in server radii and in pixels. */
const WIDE = { radii: 2.7, pixels: 112 };
/** The width of two entries with their terms, in ems. A log may always be this wide if nothing is in its way. */
const TWO_ENTRIES = 11.5;
/** The space between two logs, and twice the space between a log and the edge of the stage, in pixels. */
const SPACE = 12;

/**
 * @param {Scene} scene
 * @returns {{ shapes: Shape[], boxes: Box[], isComplete: boolean }} `isComplete` is true if every entry is shown
 *   with its command
 */
export function serverLogs(scene) {
  const { frame, plan } = scene;
  const space = plan.log;
  if (!space)
    return { shapes: [], boxes: [], isComplete: frame.nodes.every(({ cells }) => cells.every(isRead)) };

  const logs = logsOf(scene, space);
  const placed = frame.nodes.flatMap((node) => {
    const log = showsLack(node, plan) ? lackOf(node.fault?.text ?? "", space.size) : logs.get(node.name);
    return log ? [{ node, log, box: boxOfLog(node.name, log, plan) }] : [];
  });

  /**
   * Folding a single entry that all servers share doesn't hide anything of interest.
   * @param {LogEnd} log
   */
  const isWhole = ({ folded, entries }) =>
    (!folded || (folded === "+1" && commonOf(frame.nodes, [1]) === 1)) && entries.every(({ text }) => text);

  return {
    shapes: placed.map(({ node, log, box }) => logEndShape(node, log, box)),
    boxes: placed.map(({ box: { x, y, w, h } }) => ({ x: x - 3, y: y - 3, w: w + 6, h: h + 6 })),
    isComplete: placed.every(({ log }) => isWhole(log)),
  };
}

/**
 * Whether a server's fault is that its empty log lacks some data, which is then written in the log's place.
 * @param {NodeFrame} node
 * @param {Layout} plan
 */
export function showsLack({ fault, cells, lost }, plan) {
  return Boolean(plan.log && fault?.lacks) && [...cells, ...(lost?.cells ?? [])].every(isRead);
}

/**
 * Returns the state in which a server's copy of an entry is drawn.
 * @param {Cell} cell
 * @param {NodeFrame} node
 * @param {Scene} scene
 * @returns {EntryState}
 */
function stateOf(cell, node, scene) {
  // From one server's point of view, only what that server knows to be committed is gold.
  if (scene.pointOfView) return cell.committed ? "committed" : "uncommitted";
  return isFull(scene) ? stateOfCopy(cell, node) : stateOfEntry(cell);
}

/**
 * Lays out all logs with the same folding, showing as much as fits in every one.
 * @param {Scene} scene
 * @param {Attachment} space
 * @returns {Map<string, LogEnd | null>}
 */
function logsOf(scene, space) {
  const { frame, info, plan, pointOfView } = scene;
  const seen = frame.nodes.filter(({ name }) => !pointOfView || pointOfView.place === name);
  const all = seen.flatMap((node) => [...node.cells, ...(node.lost?.cells ?? [])]);
  const cells = all.filter((cell) => !isRead(cell));
  const hasOneTerm = cells.every(({ term }) => term === cells[0].term);
  const marks = marksOf(frame, info, hasOneTerm);

  const widest = Math.max(plan.apart - SPACE, TWO_ENTRIES * plan.sizes.small);
  const usual = Math.min(plan.apart - SPACE, Math.max(WIDE.radii * plan.radius, WIDE.pixels));

  /** @type {Map<string, LogEnd | null>} */
  let logs = new Map();
  for (const extent of extentsOf(seen, cells, space.size, plan, askedFor(cells, frame))) {
    /** @param {NodeFrame} node */
    const logOf = (node) =>
      logEnd(extent.hidesLost ? { cells: node.cells } : node, frame.log.from - 1, extent, marks, (cell) =>
        stateOf(cell, node, scene),
      );
    logs = new Map(seen.map((node) => [node.name, logOf(node)]));
    const room = extent.isWide ? widest : usual;
    if ([...logs.values()].every((log) => !log || log.w <= room) && areClear(logs, plan)) break;
  }
  return logs;
}

/**
 * Returns the box for a server's log: on the server's lower edge, but kept within the stage. It moves aside
 * for a neighbour, by up to the server's radius.
 * @param {string} name
 * @param {Pick<LogEnd, "w" | "size">} log
 * @param {Layout} plan
 * @returns {Box}
 */
function boxOfLog(name, { w, size }, plan) {
  const { x, y } = positionOf(plan, name);
  const h = entryHeight(size);
  const centred = { x: x - w / 2, y: y + (plan.log?.y ?? 0) - h / 2, w, h };

  const others = [...plan.positions.keys()].filter((other) => other !== name);
  const obstacle = others.map((other) => boxOf(plan, other)).find((box) => overlap(box, centred));
  let left = centred.x;
  if (obstacle) {
    const clear = obstacle.x < x ? obstacle.x + obstacle.w + 1 : obstacle.x - w - 1;
    if (Math.abs(clear - left) <= plan.radius) left = clear;
  }

  return { ...centred, x: Math.max(SPACE / 2, Math.min(plan.width - w - SPACE / 2, left)) };
}

/**
 * Whether no log overlaps another log, another server or a client.
 * @param {Map<string, LogEnd | null>} logs
 * @param {Layout} plan
 */
function areClear(logs, plan) {
  const boxes = [...logs].flatMap(([name, log]) => (log ? [{ name, box: boxOfLog(name, log, plan) }] : []));
  const places = [...plan.positions.keys()].map((name) => ({ name, box: boxOf(plan, name) }));
  return boxes.every(({ name, box }) =>
    [...boxes, ...places].every((other) => other.name === name || !overlap(box, other.box)),
  );
}

/**
 * Returns the log indexes that the story highlights or offers as answers. These are the last to be merged
 * or folded away.
 * @param {Cell[]} cells
 * @param {Frame} frame
 */
function askedFor(cells, frame) {
  const answers = openAnswers(frame);
  const asked = cells.filter((cell) => answerOfEntry(answers, cell) >= 0).map(({ index }) => index);
  return [...asked, ...frame.looks.flatMap((look) => (look.kind === "entry" ? look.index : []))];
}

/**
 * Returns the last index up to which all logs are identical.
 * @param {NodeFrame[]} nodes
 * @param {number[]} indexes
 */
function commonOf(nodes, indexes) {
  /** @type {(node: NodeFrame, wanted: number) => string | undefined} */
  const holds = ({ cells }, wanted) => {
    const cell = cells.find(({ index }) => index === wanted);
    return cell && `${cell.term} ${cell.text}`;
  };
  /** @param {number} index */
  const isSame = (index) =>
    nodes.every((node) => holds(node, index) !== undefined && holds(node, index) === holds(nodes[0], index));
  const other = indexes.findIndex((index) => !isSame(index));
  return (other < 0 ? indexes.at(-1) : indexes[other - 1]) ?? 0;
}

/**
 * Yields the levels of detail to try for the logs, most detailed first. Differences between logs are the last
 * thing to be hidden.
 * @param {NodeFrame[]} nodes
 * @param {Cell[]} cells the cells of all servers
 * @param {number} size the largest font size
 * @param {Layout} plan
 * @param {number[]} alone the indexes that are only folded away as a last resort
 * @returns {Generator<Extent & { isWide?: boolean, hidesLost?: boolean }>}
 */
function* extentsOf(nodes, cells, size, plan, alone) {
  const { small, text } = plan.sizes;
  const indexes = [...new Set(cells.map(({ index }) => index))].sort((a, b) => a - b);
  /** @param {number} kept */
  const foldKeeping = (kept) => Math.min(indexes.at(-1 - kept) ?? 0, ...alone.map((index) => index - 1));
  const common = Math.min(commonOf(nodes, indexes), foldKeeping(2));

  // A scenario that presets a log of no-ops only cares about the terms.
  const saysNothing = indexes.length > 1 && cells.every(({ kind }) => kind === "noop");
  const [whole, ...shorter] = saysNothing ? [0] : LONGEST;
  for (const smaller of new Set([size, Math.min(size, text), small]))
    yield { folds: 0, longest: whole, size: smaller };

  const less = { size: small, alone };
  // Fold the shared prefix before hiding any commands.
  const all = Math.min(commonOf(nodes, indexes), foldKeeping(1));
  const attempts = [...[whole, ...shorter].map((longest) => [common, longest]), [all, whole], [common, 0]];
  for (const [folds, longest] of attempts)
    for (const isWide of [false, true]) yield { ...less, folds, longest, isWide };

  for (const kept of [3, 2, 1])
    for (const longest of [whole, ...shorter]) yield { ...less, folds: foldKeeping(kept), longest };
  yield { ...less, folds: foldKeeping(1), longest: 0 };

  // Even a highlighted or lost entry is better folded away than drawn over something else.
  yield { size: small, alone: [], folds: indexes.at(-1) ?? 0, longest: 0, hidesLost: true };
}
