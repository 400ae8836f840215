// The connection to a worker that runs a user's program. The interpreter stops endless loops by itself, but
// it can't interrupt some built-in functions, so a watchdog ends the worker if it falls silent during a call.
// A worker that is merely busy keeps sending heartbeats (see heartbeat.js).

import { EngineDied } from "../../engine/errors.js";
import { Remote } from "../../engine/worker/remote.js";
import { LoadFailure } from "../../ui/load-failure.js";
import { PAUSE } from "./heartbeat.js";
import { ProgramError } from "./mistake.js";

/** @import { RemoteArguments } from "../../engine/calls" */
/** @import { WorkerHandle, Message } from "../../engine/worker/remote.js" */
/** @import { ProgramSession } from "./session.js" */
/** @import { BatchView } from "./types" */

/** How long a worker may be silent while a call is pending, in milliseconds. */
export const SILENCE_MS = 5000;
/**
 * Silence is counted in timer ticks rather than read from a clock. A throttled tab, a blocked main thread or
 * a sleeping laptop delays the ticks, so none of them looks like a hang.
 */
const TICK_MS = 500;

/** The extra time allowed after a pause, when the program is compiled by an interpreter that is still cold. */
export const WARM_UP_MS = 10_000;

const HUNG =
  `The program spent more than ${SILENCE_MS / 1000} seconds on one event. Look for a slow built-in call, such ` +
  "as a regular expression or an operation on a huge array.";

/**
 * Replaces the main-thread fallback, because a program there could freeze the page for good.
 * @returns {Promise<never>}
 */
async function refuse() {
  throw new LoadFailure(
    "Programs run in a worker, which couldn't be started. Check your connection, or open this in a tab of " +
      "its own if it's embedded in another page.",
  );
}

/**
 * A `Remote` for a `ProgramSession`. Calls reject with a `ProgramError` if the program doesn't load.
 * @extends {Remote<ProgramSession>}
 */
export class WatchedWorker extends Remote {
  /**
   * @param {() => WorkerHandle} connect starts the worker
   * @param {(view: BatchView) => void} [onBatch] receives the progress of a batch
   */
  constructor(connect, onBatch) {
    super(connect, refuse, { onprogress: (view) => view?.phase && onBatch?.(view) });
    this.silentMs = 0;
    /** True while the worker is starting or loading, which can take any amount of time. */
    this.isPaused = true;
    /** @type {ReturnType<typeof setInterval> | undefined} */
    this.timer = undefined;
  }

  /**
   * @template {keyof ProgramSession | number} Target
   * @param {Target} target
   * @param {RemoteArguments<ProgramSession, Target>} rest
   */
  async call(target, ...rest) {
    this.timer ??= setInterval(() => this.tick(), TICK_MS);
    try {
      const result = await super.call(target, ...rest);
      if (result?.mistake) throw new ProgramError(result.mistake);
      return result;
    } finally {
      if (this.pending.size === 0) {
        clearInterval(this.timer);
        this.timer = undefined;
      }
    }
  }

  /** @param {Message} message */
  receive(message) {
    this.silentMs = this.isPaused ? -WARM_UP_MS : 0;
    if ("progress" in message) this.isPaused = message.progress === PAUSE;
    return super.receive(message);
  }

  tick() {
    if (this.isPaused) return;
    this.silentMs += TICK_MS;
    if (this.silentMs < SILENCE_MS) return;

    const error = new EngineDied(HUNG, true);
    error.cause = new ProgramError({ message: HUNG });
    const [oldest] = this.pending.values();
    oldest?.reject(error);
    this.onWorkerFailure(HUNG);
  }
}
