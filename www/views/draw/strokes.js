// The drawing primitives for timelines: lines, text, boxes and dots.

/**
 * @typedef {{ kind: "line", x1: number, y1: number, x2: number, y2: number, colour: string, width: number,
 *   dash?: number[], alpha?: number, round?: boolean }} Line
 * @typedef {{ kind: "text", x: number, y: number, text: string, colour: string, size: number,
 *   align?: CanvasTextAlign, bold?: boolean }} Text
 * @typedef {{ kind: "box", x: number, y: number, w: number, h: number, fill: string, stroke?: string,
 *   dash?: number[], alpha?: number, radius?: number }} Box
 * @typedef {{ kind: "dot", x: number, y: number, r: number, colour: string, hollow?: boolean }} Dot
 * @typedef {Line | Text | Box | Dot} Stroke
 */

/**
 * Creates a line. Every line has the same fields, which makes comparing thousands of them fast.
 * @param {number} x1
 * @param {number} y1
 * @param {number} x2
 * @param {number} y2
 * @param {Pick<Line, "colour" | "width" | "alpha" | "dash">} style
 * @returns {Line}
 */
export function line(x1, y1, x2, y2, { colour, width, alpha, dash }) {
  return { kind: "line", x1, y1, x2, y2, colour, width, alpha, dash };
}

/**
 * A red cross.
 * @param {number} x
 * @param {number} y
 * @param {number} arm
 * @param {number} [alpha]
 * @returns {Stroke[]}
 */
export function cross(x, y, arm, alpha = 1) {
  const style = { colour: "red", width: arm / 2, alpha };
  return [line(x - arm, y - arm, x + arm, y + arm, style), line(x - arm, y + arm, x + arm, y - arm, style)];
}

/**
 * @param {Stroke} a
 * @param {Stroke} b
 */
export function looksLike(a, b) {
  if (a.kind === "line" && b.kind === "line")
    return a.colour === b.colour && a.width === b.width && a.alpha === b.alpha && sameDash(a.dash, b.dash);
  return a.kind === "dot" && b.kind === "dot" && a.colour === b.colour && a.hollow === b.hollow;
}

/** @type {number[]} */
const NONE = [];

/**
 * @param {number[]} [a]
 * @param {number[]} [b]
 */
function sameDash(a = NONE, b = NONE) {
  if (a === b) return true;
  return a.length === b.length && a.every((part, n) => part === b[n]);
}

/**
 * Groups strokes by style to speed up painting: lines first, then dots, then the rest. The styles are sorted
 * so that the picture is stable. Only use this for strokes whose stacking order doesn't matter.
 * @param {Stroke[]} strokes
 */
export function groupedByStyle(strokes) {
  /** @type {Stroke[][]} */
  const groups = [];
  /** @type {Stroke[]} */
  const others = [];
  /** @type {Stroke[] | undefined} */
  let group;

  for (const stroke of strokes) {
    if (stroke.kind !== "line" && stroke.kind !== "dot") {
      others.push(stroke);
      continue;
    }

    if (!group || !looksLike(group[0], stroke)) group = groups.find(([first]) => looksLike(first, stroke));
    if (!group) {
      group = [];
      groups.push(group);
    }
    group.push(stroke);
  }

  const sorted = groups
    .map((list) => ({ style: styleOf(list[0]), list }))
    .sort((a, b) => (a.style < b.style ? -1 : 1));
  return strokesOf([...sorted.map(({ list }) => list), others]);
}

/**
 * Returns the sort key for a line or dot. Lines come first, with lost messages drawn on top of the others.
 * @param {Stroke} stroke
 */
function styleOf(stroke) {
  if (stroke.kind === "line") {
    const { colour, width, alpha, dash } = stroke;
    return `${colour === "red" ? 2 : 1} ${colour} ${width} ${alpha} ${dash}`;
  }
  return stroke.kind === "dot" ? `3 ${stroke.colour} ${stroke.hollow}` : "";
}

/**
 * Moves text to the end and groups it by weight, because changing a canvas's font is slow.
 * @param {Stroke[]} strokes
 */
export function textLast(strokes) {
  /** @type {Stroke[][]} */
  const ranks = [[], [], []];
  for (const stroke of strokes) ranks[stroke.kind !== "text" ? 0 : stroke.bold ? 2 : 1].push(stroke);
  return strokesOf(ranks);
}

/**
 * Joins groups of strokes.
 * @param {Stroke[][]} groups
 * @returns {Stroke[]}
 */
function strokesOf(groups) {
  return /** @type {Stroke[]} */ ([]).concat(...groups);
}
