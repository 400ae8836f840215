// Extracts the variables with which a leader tracks the other servers' logs.

/** @import { Inside } from "../../engine/types" */

/**
 * An index that the leader has recorded for a server: the next entry to send, or the last one that matches.
 * @typedef {{ node: number, key: string, kind: "next" | "match", index: number }} Pointer
 */

/**
 * Returns the keys of the variables that are log positions, or the first key if there are none.
 * @param {Inside | undefined} leader
 */
export function progressKeys(leader) {
  const keys = leader?.peers[0]?.facts.map(([key]) => key) ?? [];
  const positions = keys.filter((key) => pointerKind(key) || key === "acked");
  return positions.length ? positions : keys.slice(0, 1);
}

/**
 * Returns the kind of pointer that a variable is drawn as, or null if it isn't an index.
 * @param {string} key
 * @returns {Pointer["kind"] | null}
 */
export function pointerKind(key) {
  if (!key.endsWith("_index")) return null;
  return key.startsWith("next") ? "next" : "match";
}

/**
 * Returns the indexes as pointers to cells, and any other variable as a column with a value for each server.
 * @param {Inside | undefined} leader
 */
export function progressOf(leader) {
  /** @type {Pointer[]} */
  const pointers = [];
  /** @type {{ title: string, values: Map<number, string> }[]} */
  const columns = [];

  for (const key of progressKeys(leader)) {
    const values = new Map();
    for (const { node, facts } of leader?.peers ?? []) {
      const [, value] = facts.find(([name]) => name === key) ?? [];
      values.set(node, value);
    }

    const kind = pointerKind(key);
    if (!kind) columns.push({ title: key.replace(/^slots_/, "").replaceAll("_", " "), values });
    else for (const [node, value] of values) pointers.push({ node, key, kind, index: Number(value) });
  }

  return { pointers: pointers.filter(({ index }) => Number.isInteger(index)), columns };
}

/**
 * Formats a variable's key as the papers do: `next_index` becomes `nextIndex`. Longer keys are phrases.
 * @param {string} key
 */
export function variableName(key) {
  const [first, second, ...rest] = key.split("_");
  if (!second || rest.length > 0) return key.replaceAll("_", " ");
  return first + second[0].toUpperCase() + second.slice(1);
}
