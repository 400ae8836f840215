// Remote procedure calls to an object in a worker. `Remote` sends the calls and `answerCalls` executes them.
// Where workers aren't allowed (in a sandboxed frame or a page opened from a file), both ends run on the main
// thread. Runs, searches and comparisons all reach WebAssembly this way.

import { isLoadFailure, LoadFailure, whyNotLoaded } from "../../ui/load-failure.js";
import { track } from "../../ui/pending.js";
import { EngineDied, isFatal, messageOf } from "../errors.js";
import { awaitEnd } from "./lifetime.js";
import { reportLoading } from "./loading.js";

/** @import { RemoteArguments } from "../calls" */
/** @import { Loading } from "./loading.js" */

/** @typedef {{ id: number, method: string, args: unknown[] }} Request a single method call */
/**
 * @typedef {{ id: number, result?: unknown, error?: { message: string, fatal: boolean,
 *   isCausedByCall: boolean, isLoadFailure?: boolean } }} Reply
 */
/**
 * A message from the worker: a response, progress on a long call, download progress, the name of the lock it
 * holds while alive, or notice that a shared engine has crashed.
 * @typedef {Reply | { progress: unknown } | { loading: Loading | null } | { lock: string } |
 *   { dead: string }} Message
 */

/**
 * @typedef {{ postMessage: (request: Request) => void, terminate: () => void,
 *   onmessage: ((event: MessageEvent) => void) | null, onerror?: ((event: ErrorEvent) => void) | null }} WorkerHandle
 *   the page's view of a worker
 */
/**
 * @typedef {{ postMessage: (message: Message, options?: { transfer: Transferable[] }) => void,
 *   onmessage: ((event: any) => void) | null }} Port the worker's view of a page
 */

/**
 * Creates the service object for each page that connects. `report` reports progress on a long call. If the
 * object has a `close` method, it is called when the page disconnects.
 * @template [Service=any]
 * @typedef {(report: (progress: any) => void) => Promise<Service>} ServiceFactory
 */

const ENDED = "its worker ended";

/**
 * The page's side of the connection.
 * @template Service the object in the worker
 */
export class Remote {
  /**
   * @param {() => WorkerHandle} connect starts the worker
   * @param {ServiceFactory<Service>} fallback creates the same object on the main thread, as a fallback
   * @param {{ onprogress?: (progress: any) => void }} [events] receives the progress of long calls
   */
  constructor(connect, fallback, events = {}) {
    this.fallback = fallback;
    this.events = events;
    this.lastId = 0;
    /** @type {Map<number, Request & { resolve: (result: any) => void, reject: (error: Error) => void }>} */
    this.pending = new Map();
    /** True once the worker has responded. If it fails before that, the main thread takes over. */
    this.hasResponded = false;
    /**
     * The engine's download progress, while it is loading.
     * @type {Loading | null}
     */
    this.loading = null;
    /** @type {EngineDied | null} */
    this.died = null;
    /**
     * The main-thread object, if there is no worker.
     * @type {Promise<any> | null}
     */
    this.local = null;
    /** @type {WorkerHandle | null} */
    this.worker = null;

    try {
      this.worker = connect();
      this.worker.onmessage = ({ data }) => this.receive(data);
      this.worker.onerror = (event) => this.onWorkerFailure(event.message || ENDED, true);
    } catch {
      this.takeOver();
    }
  }

  /**
   * Calls a method by name. If `target` is a run number, the remote object's `call` method handles it
   * instead, which lets a `Remote` serve as a `Host`.
   * @template {(keyof Service & string) | number} Target
   * @param {Target} target
   * @param {RemoteArguments<Service, Target>} rest
   * @returns {Promise<any>}
   */
  call(target, ...rest) {
    if (this.died) return Promise.reject(this.died);

    this.lastId += 1;
    const [method, args] = typeof target === "string" ? [target, rest] : ["call", [target, ...rest]];
    const request = { id: this.lastId, method, args };

    const response = new Promise((resolve, reject) => {
      this.pending.set(request.id, { ...request, resolve, reject });
      if (this.loading) this.followLoading(this.loading);
      this.worker?.postMessage(request);
    });
    return track(response);
  }

  /** @param {Message} message */
  receive(message) {
    if ("dead" in message) return this.onWorkerFailure(message.dead);
    if ("lock" in message) return this.watch(message.lock);
    if ("loading" in message) return this.followLoading(message.loading);

    this.hasResponded = true;
    if ("progress" in message) return this.events.onprogress?.(message.progress);

    const { id, result, error } = message;
    // Browsers retain an event's data for a long time, along with everything it references.
    delete message.result;

    const call = this.pending.get(id);
    this.pending.delete(id);
    if (!error) call?.resolve(result);
    else if (error.fatal) call?.reject(new EngineDied(error.message, error.isCausedByCall));
    else call?.reject(error.isLoadFailure ? new LoadFailure(error.message) : new Error(error.message));
  }

  /**
   * Reports download progress if any call is waiting for the engine.
   * @param {Loading | null} loading
   */
  followLoading(loading) {
    this.loading = loading;
    if (!loading || this.pending.size > 0) reportLoading(loading);
  }

  /**
   * Watches for the worker dying silently.
   * @param {string} lock
   */
  watch(lock) {
    const { worker } = this;
    awaitEnd(lock, () => worker === this.worker && this.onWorkerFailure(ENDED, true));
  }

  /**
   * Handles a worker failure. If the worker never responded, the main thread takes over its calls.
   * @param {string} why
   * @param {boolean} [isCausedByCall] true if this page's oldest pending call caused the failure
   */
  onWorkerFailure(why, isCausedByCall = false) {
    this.disconnect();

    if (!this.hasResponded) return this.takeOver();
    const [first] = this.pending.values();
    if (isCausedByCall) first?.reject(new EngineDied(why, true));
    this.fail(new EngineDied(why));
  }

  /** Executes calls on the main thread from now on, starting with the pending ones. */
  takeOver() {
    /** @type {Port} */
    const port = { onmessage: null, postMessage: (message) => this.receive(message) };
    const postMessage = (/** @type {Request} */ data) => port.onmessage?.({ data });

    this.local = answerCalls(port, this.fallback);
    this.worker = { onmessage: null, postMessage, terminate() {} };
    for (const request of this.pending.values()) postMessage(request);
  }

  /** @param {EngineDied} error */
  fail(error) {
    this.died = error;
    for (const { reject } of this.pending.values()) reject(error);
    this.pending.clear();
  }

  disconnect() {
    this.worker?.terminate();
    this.worker = null;
    if (this.loading) this.followLoading(null);
  }

  close() {
    this.disconnect();
    this.local?.then((service) => service.close?.()).catch(() => {});
    this.fail(new EngineDied("The engine was closed."));
  }
}

/**
 * The worker's side of the connection. Executes a page's calls one at a time.
 * @param {Port} port
 * @param {ServiceFactory} createService
 * @param {{ onfatal?: (why: string) => void, onclose?: () => void }} [events]
 * @returns {Promise<any>} the service object
 */
export function answerCalls(port, createService, { onfatal, onclose } = {}) {
  const service = createService((progress) => port.postMessage({ progress }));
  service.catch(() => {}); // each call reports the error

  /** @param {Request} request */
  const answer = async ({ id, method, args }) => {
    try {
      const result = await (await service)[method](...args);
      port.postMessage({ id, result }, { transfer: buffersIn(result) });
    } catch (error) {
      const fatal = isFatal(error) || error instanceof EngineDied;
      const isCausedByCall = !(error instanceof EngineDied) || error.isCausedByCall;
      const isUnloaded = isLoadFailure(error);
      const message = isUnloaded ? whyNotLoaded(error) : messageOf(error);
      port.postMessage({ id, error: { message, fatal, isCausedByCall, isLoadFailure: isUnloaded } });
      if (fatal) onfatal?.(message);
    }
  };

  const close = async () => {
    (await service).close?.();
    onclose?.();
  };

  /** @type {Promise<void>} */
  let queue = Promise.resolve();
  port.onmessage = (/** @type {{ data: Request | "close" }} */ { data }) => {
    queue = queue.then(() => (data === "close" ? close() : answer(data))).catch(() => {});
  };
  return service;
}

/**
 * Returns the buffers of the typed arrays in the results, so they can be transferred instead of copied.
 * @param {unknown} results
 */
function buffersIn(results) {
  const values = [results]
    .flat()
    .flatMap((result) => (result && typeof result === "object" ? Object.values(result) : []));
  return values.flatMap((value) => (value instanceof Float64Array && value.length > 0 ? [value.buffer] : []));
}
