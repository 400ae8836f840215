// Renders shapes as SVG. Only the elements that have changed are updated, which preserves keyboard focus.

/** @import { Shape } from "./scene.js" */

const SVG = "http://www.w3.org/2000/svg";

/** @typedef {{ element: Element, shape: Shape }} Drawn */

/** @type {WeakMap<Element, Drawn[]>} */
const children = new WeakMap();

/**
 * @param {Element} parent
 * @param {Shape[]} shapes
 */
export function draw(parent, shapes) {
  const before = children.get(parent) ?? [];
  const hasSameKeys = before.length === shapes.length && shapes.every((shape, n) => isKept(before[n], shape));

  // In most frames, no shape is added, removed or reordered.
  if (hasSameKeys) for (const [n, shape] of shapes.entries()) update(before[n], shape);
  else children.set(parent, arrange(parent, before, shapes));
}

/**
 * @param {Drawn | undefined} drawn
 * @param {Shape} shape
 */
function isKept(drawn, { key, tag }) {
  return drawn?.shape.key === key && drawn.shape.tag === tag;
}

/**
 * Renders a list in which shapes have been added, removed or reordered.
 * @param {Element} parent
 * @param {Drawn[]} before
 * @param {Shape[]} shapes
 */
function arrange(parent, before, shapes) {
  const known = new Map(before.map((drawn) => [drawn.shape.key, drawn]));
  const now = shapes.map((shape) => {
    const old = known.get(shape.key);
    return old && isKept(old, shape) ? update(old, shape) : drawNew(shape);
  });

  const kept = new Set(now);
  for (const drawn of before) if (!kept.has(drawn)) drawn.element.remove();
  order(parent, now);
  return now;
}

/**
 * @param {Shape} shape
 * @returns {Drawn}
 */
function drawNew(shape) {
  const element = document.createElementNS(SVG, shape.tag);
  return update({ element, shape: { key: shape.key, tag: shape.tag, attrs: {} } }, shape);
}

/**
 * Updates an element.
 * @param {Drawn} drawn
 * @param {Shape} shape
 */
function update(drawn, shape) {
  const { element, shape: old } = drawn;
  if (old === shape) return drawn;
  drawn.shape = shape;

  const before = old.attrs;
  const now = shape.attrs;
  if (before !== now) {
    for (const name in now) if (before[name] !== now[name]) element.setAttribute(name, String(now[name]));
    for (const name in before) if (now[name] === undefined) element.removeAttribute(name);
  }

  if (old.text !== shape.text) element.textContent = shape.text ?? "";
  if (shape.children && shape.children !== old.children) draw(element, shape.children);
  return drawn;
}

/**
 * Reorders elements with as few moves as possible, because a moved element loses focus.
 * @param {Element} parent
 * @param {Drawn[]} drawn
 */
function order(parent, drawn) {
  let next = parent.firstElementChild;
  for (const { element } of drawn) {
    if (next && next.nextElementSibling === element) {
      // Moving this one element to the end lets the others stay in place.
      parent.append(next);
      next = element;
    }

    if (element === next) next = next.nextElementSibling;
    else parent.insertBefore(element, next);
  }
}
