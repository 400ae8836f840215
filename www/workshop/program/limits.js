// The limits on programs, as listed in docs/limits.md. They count work and size rather than time, so a
// program reaches them at the same point on every machine.

export const LIMITS = {
  /** Characters of source code. */
  source: 100_000,
  /** Message kinds, and separately timers. */
  names: 32,
  nameLength: 40,
  servers: 12,
  timerMs: 5_000,
  /** Loop iterations and function calls in one event. */
  fuel: 250_000,
  /** Effects of one event. */
  effects: 2_000,
  /** Characters in all the effects of one event. */
  effectsLength: 2_000_000,
  /** Characters in a server's memory and disk together, and in one message. */
  text: 200_000,
  /** Levels of nesting in a value. */
  depth: 50,
  /** Indexes that one `apply` may skip. */
  skipped: 1_000,
  /** Bytes in a value of the key-value store. */
  value: 4_096,
  /** Lines of console output in one event, and characters in each. */
  outputLines: 200,
  outputLength: 1_000,
  memoryMb: 64,
};

/** @typedef {typeof LIMITS} Limits */
