// Finds whatever a sequence diagram's layout gets wrong about the order of its events, or about its labels.

const laneOf = (place) => (place?.startsWith("c") ? "clients" : place);

/** Lists what is drawn on the columns. Within one event, a message arrives, then come the notes, then the sending. */
function marksOf({ arrows, rows }) {
  const arrivals = arrows
    .filter(({ end, isLost }) => Number.isFinite(end) && !isLost)
    .map(({ message, end, y, row }) => ({
      lane: laneOf(message.to),
      at: end,
      y,
      sharedEnd: `head of ${row.key}`,
    }));
  const notes = rows
    .filter(({ note }) => note && note.style !== "fold")
    .map(({ note, position, y }) => ({ lane: laneOf(note.place), at: position + 0.1, y, isNote: true }));
  // Whatever is in flight at the start was sent before the notes about the state at that time.
  const opening = rows.find(({ note }) => note?.text === "earlier events")?.position;
  const sendings = arrows.map(({ message, start, row }) => ({
    lane: laneOf(message.from),
    at: start === opening ? start : start + 0.2,
    y: row.y,
    sharedEnd: `tail of ${row.key}`,
  }));
  return [...arrivals, ...notes, ...sendings].sort((a, b) => a.at - b.at);
}

function isInOrder(earlier, later) {
  const sharesColumn = !earlier.lane || !later.lane || earlier.lane === later.lane;
  const sharesEnd = earlier.sharedEnd && earlier.sharedEnd === later.sharedEnd;
  if (sharesColumn && !sharesEnd) return earlier.y < later.y;

  const isGlobal = ({ isNote, lane }) => isNote || lane === "clients";
  return earlier.y <= later.y || !(sharesColumn || (isGlobal(earlier) && isGlobal(later)));
}

const overlap = (a, b) =>
  a.top < b.bottom &&
  b.top < a.bottom &&
  a.box.left < b.box.left + b.box.width &&
  b.box.left < a.box.left + a.box.width;

/** Returns a sentence for each fault. */
export function layoutErrorsOf(layout) {
  const faults = [];
  const marks = marksOf(layout);
  for (const [n, later] of marks.entries()) {
    const earlier = marks.find((mark, m) => m < n && mark.at < later.at && !isInOrder(mark, later));
    if (earlier) faults.push(`${later.at} on ${later.lane} isn't below ${earlier.at} on ${earlier.lane}`);
  }

  for (const { message, end, y, row } of layout.arrows)
    if (Number.isFinite(end) && !(y >= row.y)) faults.push(`message ${message.id} rises or never ends`);

  const labelled = layout.rows.filter(({ box }) => box);
  for (const [n, row] of labelled.entries()) {
    if (labelled.slice(0, n).some((other) => overlap(row, other))) faults.push(`${row.key} overlaps a label`);
    if (row.box.left < 0 || row.box.left + row.box.width > layout.width) faults.push(`${row.key} is clipped`);
  }
  return faults;
}

/** Returns the finished rows of a layout that a later layout has dropped, or moved above an earlier row. */
export function movedRows(before, after) {
  // A heartbeat that turns out to matter is unfolded, and what came before it on each column has to move above it.
  const known = new Set(before.arrows.map(({ message }) => message.id));
  if (after.arrows.some(({ message, end }) => Number.isFinite(end) && !known.has(message.id))) return [];

  const indexes = new Map();
  for (const [n, { key, arrows }] of after.rows.entries())
    for (const name of [key, ...arrows.map(({ message }) => `message ${message.id}`)]) indexes.set(name, n);

  // A fold and a repeated candidacy are still counting.
  const isFinished = ({ note, arrows }) =>
    note
      ? !["fold", "seeking"].includes(note.style)
      : arrows.length > 0 && arrows.every(({ end }) => Number.isFinite(end));
  const keys = before.rows.filter(isFinished).map(({ key }) => key);
  return keys.filter((key, n) => !(indexes.get(key) >= (indexes.get(keys[n - 1]) ?? 0)));
}
