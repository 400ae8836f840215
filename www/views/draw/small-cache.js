// A cache for a few values, since what one frame needs is rarely needed after the next. Unlike a Map, it
// creates no garbage that survives long enough to need a slow major collection.

/**
 * @template {object} K
 * @template V
 */
export class SmallCache {
  /** @param {number} capacity the maximum number of entries */
  constructor(capacity) {
    this.capacity = capacity;
    /** @type {K[]} */
    this.keys = [];
    /** @type {V[]} */
    this.values = [];
    /** The index for the next value, which replaces the oldest. */
    this.next = 0;
  }

  /**
   * @param {K} key
   * @param {() => V} make
   * @returns {V}
   */
  get(key, make) {
    const at = this.keys.indexOf(key);
    if (at >= 0) return this.values[at];

    const value = make();
    this.keys[this.next] = key;
    this.values[this.next] = value;
    this.next = (this.next + 1) % this.capacity;
    return value;
  }
}
