// Every way to win a game's puzzles. Searching for them takes too long to do between two moves, so the tests do it and
// write the result to each game's ways.txt.

/**
 * The moves after which a puzzle can still be won. It maps a position and a move's key to the next position.
 * @typedef {Map<string, number>} Ways
 */

/**
 * Reads a round's ways. Each line has a round, a position, the next position and the move that leads there.
 * @param {string} text
 * @param {number} round counting from 1
 * @returns {Ways}
 */
export function waysIn(text, round) {
  const rows = [...text.matchAll(/^(\d+) (\d+) (\d+) (.+)$/gm)].filter((row) => Number(row[1]) === round);
  return new Map(rows.map(([, , from, to, key]) => [`${from} ${key}`, Number(to)]));
}

/**
 * Returns the number of the move after which the puzzle couldn't be won any more, or 0 if it still can.
 * @param {Ways} ways
 * @param {string[]} keys the moves so far
 */
export function losingMoveIn(ways, keys) {
  let position = 0;
  for (const [n, key] of keys.entries()) {
    const next = ways.get(`${position} ${key}`);
    if (next === undefined) return n + 1;
    position = next;
  }
  return 0;
}
