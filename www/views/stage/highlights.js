// Highlights the things that the story points at, and the servers or log entries that can be clicked to
// answer its question.

import { answerOfEntry, openAnswers, targetOfAnswer } from "../player/story/picture-answers.js";

/** @import { Answer, Frame, NodeFrame } from "../../engine/types" */
/** @import { Shape } from "./scene.js" */

/**
 * Adds a class to the shapes that are highlighted.
 * @param {Shape[]} shapes
 * @param {Frame} frame
 */
export function highlighted(shapes, frame) {
  const answers = openAnswers(frame);
  if (answers.length + frame.looks.length === 0) return shapes;

  const logs = new Map(frame.nodes.map((node) => [`${node.name} log`, node]));
  return shapes.map((shape) => {
    const node = logs.get(shape.key);
    if (!node) return markTarget(shape, answers, frame);
    return { ...shape, children: shape.children?.map((entry) => markEntry(entry, node, answers, frame)) };
  });
}

/**
 * Marks a server or a client.
 * @param {Shape} shape
 * @param {Answer[]} answers
 * @param {Frame} frame
 */
function markTarget(shape, answers, { looks }) {
  const { "data-target": target = "", "aria-label": label = "" } = shape.attrs;
  const asAnswer = { "aria-label": String(label).replace(/\. Actions$/, ". An answer") };
  const marked = answers.some(({ place }) => place === target) ? withClass(shape, "answer", asAnswer) : shape;

  const isLookedAt = looks.some((look) => look.kind === "place" && look.place === target);
  return isLookedAt ? withClass(marked, "looked") : marked;
}

/**
 * Marks an entry in a server's log. Entries are only clickable answers if no server is one. A story that asks for an
 * entry gets the log grid, unless its protocol decides one value.
 * @param {Shape} shape
 * @param {NodeFrame} node
 * @param {Answer[]} answers
 * @param {Frame} frame
 */
function markEntry(shape, { name, cells }, answers, frame) {
  const cell = cells.find(({ index }) => shape.key === `entry ${index}`);
  if (!cell) return shape;

  const answer = answers.some(({ place }) => place) ? -1 : answerOfEntry(answers, cell);
  const marked = answer < 0 ? shape : withClass(shape, "answer", { "data-target": targetOfAnswer(answer) });
  return isHighlighted(frame, name, cell.index) ? withClass(marked, "looked") : marked;
}

/**
 * @param {Shape} shape
 * @param {string} className
 * @param {Shape["attrs"]} [more]
 * @returns {Shape}
 */
function withClass(shape, className, more) {
  return { ...shape, attrs: { ...shape.attrs, ...more, class: `${shape.attrs.class} ${className}` } };
}

/**
 * Whether the story highlights an entry in a server's log.
 * @param {Frame} frame
 * @param {string} place
 * @param {number} index
 */
export function isHighlighted({ looks }, place, index) {
  return looks.some(
    (look) => look.kind === "entry" && look.index === index && (look.place === null || look.place === place),
  );
}
