// Writes short notes next to servers: a fault, what a point of view has heard, the
// state of the server under the pointer, and the time left on its timer.

import { isManual } from "../../engine/manual-mode.js";
import { lastHeardFrom } from "../../engine/point-of-view.js";
import { formatMoment, formatTime } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";
import { distance, overlap, padded, pointsAlong } from "../draw/geometry.js";
import { boxAt, isFree, textWidth } from "../draw/labels.js";
import { falseAnswers } from "./arrows.js";
import { crosses, separates } from "./border.js";
import { hasTag } from "./groups.js";
import { labelShape } from "./labels.js";
import { boxOf, isServer, positionOf } from "./layout.js";
import { lossWords } from "./lost-entries.js";
import { leastCrossed } from "./paths.js";
import { isFull } from "./scene.js";
import { showsMissingData } from "./server-logs.js";

/** @import { Frame, NodeFrame, TimerView } from "../../engine/types" */
/** @import { Box } from "../draw/geometry.js" */
/** @import { Scene, Shape } from "./scene.js" */
/** @import { Layout } from "./layout.js" */

/** The number of directions in which to look for room around a server. */
const DIRECTIONS = 24;
/** A note that is longer than this, in characters, is broken into two lines. */
const ONE_LINE = 14;

/**
 * Places the notes that only change with an event. Their boxes are added to `taken`.
 * @param {Scene} scene
 * @param {import("./routes.js").Route[]} routes
 * @param {Box[]} taken
 * @returns {Shape[]}
 */
export function noteShapes(scene, routes, taken) {
  const { frame, layout } = scene;
  const answers = falseAnswers(scene).map(({ path }) => pointsAlong(path));

  return frame.nodes.flatMap((node) => {
    const note = noteOf(node, scene);
    if (!note?.text) return [];
    const lines = note.more ? [note.text, note.more] : twoLines(note.text);
    const [text, more] = lines.map((line) => withNames(line, scene.info));
    const box = boxNextTo(node.name, text, more, layout, taken, note.isRed, answers);
    if (!box) return [];

    // A background keeps a line from striking the note out.
    const links = frame.nodes.map(({ name }) => [node.name, name].map((end) => positionOf(layout, end)));
    const paths = routes.map(({ path }) => pointsAlong(path));
    const strokes = [...layout.border, ...answers, ...paths, ...(node.fault ? links : [])];
    const className = `${crosses(strokes, padded(box, 4)) ? "backed" : "plain"} remark${note.isRed ? " red" : ""}`;
    return [
      labelShape({ key: `${node.name} note`, class: className, text, more, size: layout.sizes.small }, box),
    ];
  });
}

/**
 * Writes a leader's question for a read, or its lease, next to it if a step is about that and its arrows have no room for
 * a label. They would otherwise look like any heartbeat or reply. The boxes are added to `taken`.
 * @param {Scene} scene
 * @param {import("./routes.js").Route[]} routes
 * @param {import("./message-labels.js").MessageLabel[]} labels
 * @param {Box[]} taken
 * @returns {Shape[]}
 */
export function questionShapes({ frame, layout }, routes, labels, taken) {
  const questions = routes.filter(
    ({ message, emphasis }) =>
      message.forRead && (!message.reply || message.family === "client") && emphasis === "looked",
  );

  return frame.nodes.flatMap(({ name }) => {
    const own = questions.filter(({ message }) => message.from === name);
    if (own.length === 0 || labels.some(({ route }) => own.includes(route))) return [];

    const words = own[0].message.forRead ?? "";
    const paths = routes.map(({ path }) => pointsAlong(path));
    for (const [text, more] of [twoLines(words, 0), [words, ""]]) {
      const box = boxNextTo(name, text, more, layout, taken, true, paths);
      const label = { key: `${name} question`, class: "backed remark question", text, more };
      if (box) return [labelShape({ ...label, size: layout.sizes.small }, box)];
    }
    return [];
  });
}

/**
 * @param {NodeFrame} node
 * @param {Scene} scene
 * @returns {{ text: string, more?: string, isRed?: boolean } | null}
 */
function noteOf(node, scene) {
  const { frame, info, still, layout, pointedAt, pointOfView } = scene;
  if (pointOfView && pointOfView.place !== node.name) {
    /** @param {import("../../engine/types").Heard} heard */
    const when = ({ sentAt, sentIn }) =>
      formatMoment({ position: sentIn, at: Math.floor(sentAt / 1000) * 1000 }, still && info.byHand);
    const { role, note } = lastHeardFrom(pointOfView, node.name, info.protocol.term, when);
    return { text: role, more: layout.isCompact ? "" : note };
  }

  if (hasTag(node.name, frame) && pointedAt !== node.name) return null;
  if (node.fault) return showsMissingData(node, layout) ? null : { text: node.fault.text, isRed: true };
  if (node.twinOf) return { text: `poses as ${node.twinOf}`, isRed: true };
  if (pointedAt === node.name || node.disk?.faulty)
    return { text: lossWords(node, frame) || node.note, isRed: node.lost !== undefined };
  return null;
}

/**
 * Breaks a long note after its first comma, or else at the space nearest its middle.
 * @param {string} text
 * @param {number} [longest] the length up to which it stays on one line
 */
function twoLines(text, longest = ONE_LINE) {
  const spaces = [...text.matchAll(/ /g)].map(({ index }) => index);
  if (text.length <= longest || spaces.length === 0) return [text, ""];
  const off = (/** @type {number} */ at) => Math.abs(at - text.length / 2);
  const at = spaces.find((n) => text[n - 1] === ",") ?? spaces.reduce((a, b) => (off(b) < off(a) ? b : a));
  return [text.slice(0, at), text.slice(at + 1)];
}

/**
 * Returns the timer that will expire first, among those drawn as arcs.
 * @param {Pick<Frame, "nodes">} frame
 * @returns {{ node: NodeFrame, timer: TimerView } | undefined}
 */
export function nextTimer({ nodes }) {
  const running = nodes.flatMap((node) => {
    const timer = node.timers.find(({ ring, dueAt, setAt }) => ring && dueAt > setAt);
    return timer && !timer.held ? [{ node, timer }] : [];
  });
  return running.sort((a, b) => a.timer.dueAt - b.timer.dueAt)[0];
}

/**
 * Returns the timer to count down: that of the server that the user points at or, while they step through a run,
 * the one that will expire in the next step.
 * @param {Scene} scene
 */
function countedTimer({ frame, pointedAt }) {
  const underPointer = frame.nodes.filter(({ name }) => name === pointedAt);
  if (underPointer.length > 0) return nextTimer({ nodes: underPointer });
  if (!frame.looks.some(({ kind }) => kind === "place")) return undefined;

  const next = nextTimer(frame);
  // A story's step isn't about the timer of a server that it doesn't look at.
  const isSubject = frame.looks.some((look) => look.kind === "place" && look.place === next?.node.name);
  return next?.timer.dueAt === frame.nextAt && (isSubject || !frame.pause) ? next : undefined;
}

/**
 * Reserves room for a timer's countdown, and adds it to `taken`.
 * @param {Scene} scene
 * @param {Box[]} taken
 * @returns {(at: number) => Shape[]} draws the label at a given time
 */
export function timerLabel(scene, taken) {
  const { frame, info, layout, pointOfView } = scene;
  const next = isFull(scene) ? countedTimer(scene) : undefined;
  if (!next || pointOfView || info.byHand || isManual(frame)) return () => [];

  const { node, timer } = next;
  /** @param {number} at */
  const remaining = (at) => formatTime(Math.ceil(Math.max(0, timer.dueAt - at) / 1000) * 1000);
  const longest = `in ${remaining(timer.setAt)}`;

  // The short form is for stages that have little room between the servers.
  for (const text of [timer.name.replace(/timer$/, "timeout"), "timeout"]) {
    const box = boxNextTo(node.name, text, longest, layout, taken, true);
    if (!box) continue;
    const className = `${crosses(layout.border, box) ? "backed" : "plain"} remark`;
    const label = { key: "timeout", class: className, text, size: layout.sizes.small };
    return (at) => [labelShape({ ...label, more: `in ${remaining(at)}` }, box)];
  }
  return () => [];
}

/**
 * Finds room for one or two lines of text next to a server, preferably outside the ring, and adds it to
 * `taken`.
 * @param {string} name
 * @param {string} text
 * @param {string} more
 * @param {Layout} layout
 * @param {Box[]} taken
 * @param {boolean} [isUrgent] true if it may cover the border
 * @param {Layout["border"]} [lines] lines to keep clear of, if possible
 */
function boxNextTo(name, text, more, layout, taken, isUrgent = false, lines = []) {
  const { small } = layout.sizes;
  const size = { w: Math.max(textWidth(text, small), textWidth(more, small)), h: small * (more ? 2.5 : 1.3) };
  const centre = positionOf(layout, name);

  const spots = Array.from({ length: DIRECTIONS }, (_, n) => {
    const angle = (2 * Math.PI * n) / DIRECTIONS;
    const x = Math.cos(angle);
    const y = Math.sin(angle);
    const offset =
      layout.halo * (1 + 0.2 * Math.abs(2 * x * y)) + 5 + (Math.abs(x) * size.w + Math.abs(y) * size.h) / 2;
    return { x: centre.x + x * offset, y: centre.y + y * offset };
  });

  // A note can also go beyond the server's log or term.
  for (const { y, h } of [layout.log, layout.term].flatMap((space) => space ?? []))
    spots.push({ x: centre.x, y: centre.y + y + Math.sign(y) * (h / 2 + size.h / 2 + 5) });

  const others = [...layout.positions].filter(([other]) => other !== name && isServer(other));
  const isEnclosed = layout.sides.some(({ enclosure }) => enclosure);
  const boxes = spots
    // A note that is nearer to another server would seem to be about that one.
    .filter((spot) => others.every(([, other]) => distance(spot, other) > distance(spot, centre) * 1.15))
    // So would one across a partition's line, except around an enclosure, which has no room inside.
    .filter((spot) => isEnclosed || !separates(layout.border, centre, spot))
    .sort((a, b) => distance(b, layout.centre) - distance(a, layout.centre))
    .map((spot) => boxAt(size, spot))
    .filter((one) => isFree(one, taken, layout) && (isUrgent || !crosses(layout.border, one)));

  // A note that almost touches a client's card would seem to be about the client.
  const cards = [...layout.positions.keys()].flatMap((other) =>
    isServer(other) ? [] : boxOf(layout, other),
  );
  const clear = boxes.filter((one) => !crosses(lines, one));
  const usable = clear.length > 0 ? clear : boxes;
  const apart = usable.filter((one) => !cards.some((card) => overlap(card, padded(one, 2 * small))));
  const box = leastCrossed(apart.length > 0 ? apart : usable, [name], layout);
  if (box) taken.push(box);
  return box;
}
