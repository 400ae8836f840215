// Loads the example logs.

/** The example logs, from a real etcd cluster. */
const SAMPLE = import.meta.glob("./quorum-lost/*.log", {
  query: "?raw",
  import: "default",
});

/**
 * Loads the logs of a cluster that has lost its quorum: one server was shut down, and then the leader was killed.
 * @returns {Promise<File[]>}
 */
export function readSample() {
  const read = async (/** @type {[string, () => Promise<unknown>]} */ [path, load]) =>
    new File([String(await load())], path.slice(path.lastIndexOf("/") + 1));
  return Promise.all(Object.entries(SAMPLE).map(read));
}
