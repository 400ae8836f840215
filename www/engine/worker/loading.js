// Tracks an engine's download progress. The loader reports it, a worker forwards it to its pages, and
// views/player/loading-line.js displays it.

/**
 * Progress in kB transferred, or in build steps while the server is still building the engine. A total of 0
 * means unknown.
 * @typedef {{ loaded: number, total: number, isBuilding?: boolean }} Loading
 */
/**
 * A file's size in bytes, uncompressed and as transferred.
 * @typedef {{ bytes: number, sent: number }} Size
 */

/** @type {Set<(loading: Loading | null) => void>} */
export const listeners = new Set();

/** @param {Loading | null} loading null once loading has finished */
export function reportLoading(loading) {
  for (const listener of listeners) listener(loading);
}

/**
 * Reports progress by counting the bytes of a response. The caller reads another copy of the same response.
 * @param {Response} answer
 * @param {Size} [size]
 */
export async function trackDownload({ body }, size) {
  let bytes = 0;
  const counter = new WritableStream({
    write(chunk) {
      bytes += chunk.length;
      const sent = size ? (Math.min(bytes, size.bytes) / size.bytes) * size.sent : bytes;
      reportLoading({ loaded: Math.round(sent / 1000), total: Math.round((size?.sent ?? 0) / 1000) });
    },
  });

  await body?.pipeTo(counter).catch(() => {}); // the consumer of the other copy reports the error
  reportLoading(null);
}
