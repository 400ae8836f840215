// Seeded pseudo-random numbers and shuffling. The same seed always gives the same result.

/**
 * @template T
 * @param {T[]} list
 * @param {number} seed
 * @returns {T[]}
 */
export function shuffled(list, seed) {
  const mixed = [...list];
  for (let n = mixed.length - 1; n > 0; n -= 1) {
    const other = hash32(seed, n) % (n + 1);
    [mixed[n], mixed[other]] = [mixed[other], mixed[n]];
  }
  return mixed;
}

/**
 * Hashes two numbers to an unsigned 32-bit integer.
 * @param {number} seed
 * @param {number} n
 */
export function hash32(seed, n) {
  let bits = Math.imul((seed >>> 0) ^ Math.imul(n, 0x9e3779b1), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return (bits ^ (bits >>> 16)) >>> 0;
}
