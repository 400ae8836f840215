// The entry point of a worker. It gives each connected page its own service object and lets the pages detect
// when the worker dies.

import { holdLock } from "./lifetime.js";
import { listeners } from "./loading.js";
import { answerCalls } from "./remote.js";

/** @import { ServiceFactory, Port } from "./remote.js" */

/**
 * Serves the page that started this worker, or every page that connects to it if it is shared.
 * @param {ServiceFactory} createService
 */
export function serve(createService) {
  const holding = holdLock();
  /**
   * Sends a page the lock it can use to watch this worker.
   * @param {Port} port
   */
  const sendLock = (port) => holding.then((lock) => lock && port.postMessage({ lock }));

  /** @type {Set<Port>} */
  const ports = new Set();
  listeners.add((loading) => {
    for (const port of ports) port.postMessage({ loading });
  });

  if (!("onconnect" in globalThis)) {
    const port = /** @type {*} */ (globalThis);
    ports.add(port);
    sendLock(port);
    answerCalls(port, createService);
    return;
  }

  /**
   * Notifies every page that the engine has crashed. The next page to connect starts a new worker.
   * @param {string} why
   */
  const end = (why) => {
    for (const port of ports) port.postMessage({ dead: why });
    globalThis.close();
  };

  /** @type {*} */ (globalThis).onconnect = (/** @type {MessageEvent} */ { ports: [port] }) => {
    ports.add(port);
    sendLock(port);
    answerCalls(port, createService, { onfatal: end, onclose: () => ports.delete(port) });
  };
}
