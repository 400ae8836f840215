// Computes bounding boxes for the stage's shapes without a browser, to check that labels don't overlap
// anything.

import { textWidth } from "../../www/views/draw/labels.js";
import { RADIUS } from "../../www/views/stage/ring-fit.js";

const SHIFT = { start: 0, middle: 0.5, end: 1 };

/** Returns the bounding box of a text shape. */
function boxOfText({ attrs, text }, [left, top] = [0, 0]) {
  const size = attrs["font-size"];
  const w = textWidth(text.trim(), size);
  const x = left + (attrs.x ?? 0) - w * SHIFT[attrs["text-anchor"] ?? "start"];
  return { x, y: top + attrs.y - size * 0.78, w, h: size };
}

const positionOf = ({ transform }) => /translate\((\S+) (\S+)\)/.exec(transform).slice(1, 3).map(Number);
/**
 * Returns a message's position: a third of the way from the tip of its arrowhead to the middle of the base.
 */
const positionOfHead = ({ points }) => {
  const [x1, y1, tipX, tipY, x2, y2] = points.split(" ").map(Number);
  return [(x1 + x2) / 6 + (2 * tipX) / 3, (y1 + y2) / 6 + (2 * tipY) / 3];
};
const around = (x, y, r) => ({ x: x - r, y: y - r, w: 2 * r, h: 2 * r });

/** Returns the boxes of all separately positioned text: server, message and majority labels, and logs. */
export function textBoxesOf(shapes) {
  return shapes.flatMap((shape) => {
    const { key, tag, attrs, children } = shape;
    if (tag === "text") return [{ key, text: shape.text, ...boxOfText(shape) }];
    if (!/^(label|log)\b/.test(attrs.class)) return [];
    const { x: left = 0, y: top = 0, width: w, height: h } = children[0].attrs;
    const [x, y] = positionOf(attrs);
    const text =
      children
        .map(({ text }) => text ?? "")
        .join(" ")
        .trim() || key;
    return [{ key, text, x: x + left, y: y + top, w, h }];
  });
}

/**
 * Returns the boxes of servers and clients, plus arrowheads in a static image. A server's log and tag sit
 * on its edge.
 */
export function obstaclesOf(shapes, layout, still) {
  return shapes.flatMap(({ key, attrs, children = [] }) => {
    const kind = /^(server|client|flight)\b/.exec(attrs.class)?.[1];
    if (kind === "server") return [{ key, round: true, ...around(...positionOf(attrs), layout.radius) }];
    if (kind === "client") {
      const [left, top] = positionOf(attrs);
      const { x, y, width: w, height: h } = children.find(({ key }) => key === "box").attrs;
      return [{ key, x: left + x, y: top + y, w, h }];
    }
    const head = children.find((child) => child.key === "head");
    if (kind !== "flight" || !still || /routine|wrong/.test(attrs.class)) return [];
    return [{ key: `${key} head`, isHead: true, ...around(...positionOfHead(head.attrs), 4) }];
  });
}

/** Lists attributes that contain NaN, Infinity or undefined. */
export function invalidAttributesIn(shapes, path = "") {
  return shapes.flatMap(({ key, attrs, children = [] }) => [
    ...Object.entries(attrs)
      .filter(([, value]) => /NaN|Infinity|undefined/.test(String(value)))
      .map(([name, value]) => `${path}${key}: ${name} is ${value}`),
    ...invalidAttributesIn(children, `${path}${key} > `),
  ]);
}

/** Lists text that overflows a server's circle or touches its log. */
export function overflowingServerText(shapes, layout) {
  return shapes.flatMap(({ key, attrs, children = [] }) => {
    if (!/^server\b/.test(attrs.class)) return [];
    const log = textBoxesOf(shapes.filter((shape) => shape.key === `${key} log`));
    const spot = positionOf(attrs);
    const texts = children.filter(({ tag }) => tag === "text");
    return texts.flatMap((text) => {
      const box = boxOfText({ ...text, attrs: { ...text.attrs, "text-anchor": "middle" } }, spot);
      const far = Math.hypot(Math.min(box.w * 0.94, text.attrs.textLength ?? box.w) / 2, text.attrs.y * 0.8);
      if (far > layout.radius) return [`“${text.text}” leaves ${key}`];
      return log.some((tray) => touch(tray, { ...box, h: box.h * 0.78 }))
        ? [`“${text.text}” touches its log`]
        : [];
    });
  });
}

/**
 * Describes each label that overlaps something or leaves the stage. Arrowheads only need to avoid message
 * labels.
 */
export function clashes(words, things, { width, height }) {
  const found = [];
  words.forEach((word, n) => {
    if (word.x < 0 || word.y < 0 || word.x + word.w > width || word.y + word.h > height)
      found.push(`“${word.text}” leaves the stage`);
    for (const other of [...words.slice(n + 1), ...things])
      if (
        touch(word, other) &&
        word.key !== `${other.key} log` &&
        !word.key.startsWith(`${other.key} tag`) &&
        (!other.isHead || word.key.startsWith("label "))
      )
        found.push(`“${word.text}” touches ${other.text ? `“${other.text}”` : other.key}`);
  });
  return found;
}

function touch(a, b) {
  if (b.round) return gap(b.x + b.w / 2, b.y + b.h / 2, a) < b.w / 2 - 0.2;
  const w = Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x);
  const h = Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y);
  return w > 0.2 && h > 0.2;
}

function gap(x, y, box) {
  return Math.hypot(Math.max(box.x - x, 0, x - box.x - box.w), Math.max(box.y - y, 0, y - box.y - box.h));
}

/** Lists leaders that aren't labelled as such even though there is room. */
export function unnamedLeaders(shapes, { nodes }, { radius }) {
  return nodes.flatMap(({ name, up, kind }) => {
    if (!up || kind !== "leading" || radius < RADIUS.role) return [];
    const { children } = shapes.find(({ key }) => key === name);
    return children.some(({ key }) => key === "word") ? [] : [`${name} lacks its role`];
  });
}
