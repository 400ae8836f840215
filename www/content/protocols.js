// The protocols, in menu order. The first is the default.

import order from "./starts/order.txt?raw";

/** Each protocol's key (as in scenarios) and name. */
export const PROTOCOLS = order
  .trim()
  .split("\n")
  .map((line) => line.split(" "))
  .map(([key, name]) => ({ key, name }));

/** The key of the default protocol. */
export const FIRST = PROTOCOLS[0].key;
