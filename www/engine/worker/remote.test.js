import { expect, test } from "vitest";
import { EngineDied } from "../errors.js";
import { sameThreadWorker } from "../testing/hosts.js";
import { Remote } from "./remote.js";

const adder = async (report = () => {}) => ({
  add: (a, b) => a + b,
  count(to) {
    for (let n = 1; n <= to; n += 1) report(n);
    return "done";
  },
  fail: () => {
    throw new TypeError("it cannot be done");
  },
  crash: () => {
    throw new WebAssembly.RuntimeError("unreachable");
  },
});

/** A worker that never responds on its own. */
function silentWorker() {
  return {
    onmessage: null,
    onerror: null,
    sent: [],
    ended: false,
    postMessage(message) {
      this.sent.push(message);
    },
    terminate() {
      this.ended = true;
    },
  };
}

test("the worker returns results and error messages, and progress arrives before the result", async () => {
  const progress = [];
  const remote = new Remote(() => sameThreadWorker(adder), adder, {
    onprogress: (one) => progress.push(one),
  });
  expect(await remote.call("add", 2, 3)).toBe(5);
  await expect(remote.call("fail")).rejects.toThrow("it cannot be done");
  expect(await remote.call("count", 3)).toBe("done");
  expect(progress).toEqual([1, 2, 3]);
  expect(remote.local).toBe(null);
  remote.close();
});

test("the main thread does the work if workers aren't allowed", async () => {
  const refuse = () => {
    throw new DOMException("no worker here", "SecurityError");
  };
  const remote = new Remote(refuse, adder);
  expect(await remote.call("add", 2, 3)).toBe(5);
  await expect(remote.call("fail")).rejects.toThrow("it cannot be done");
});

test("the main thread takes over pending calls if the worker never starts", async () => {
  const worker = silentWorker();
  const remote = new Remote(() => worker, adder);
  const asked = [remote.call("add", 1, 1), remote.call("add", 2, 2)];
  worker.onerror({ message: "" });
  expect(await Promise.all(asked)).toEqual([2, 4]);
  expect(await remote.call("add", 3, 3)).toBe(6);
  expect(worker.ended).toBe(true);
});

test("pending and later calls fail if a working worker crashes", async () => {
  const worker = silentWorker();
  const remote = new Remote(() => worker, adder);
  const first = remote.call("add", 1, 1);
  worker.onmessage({ data: { id: 1, result: 2 } });
  expect(await first).toBe(2);
  const second = remote.call("add", 2, 2);
  worker.onerror({ message: "out of memory" });
  await expect(second).rejects.toThrow("out of memory");
  await expect(remote.call("add", 3, 3)).rejects.toThrow(EngineDied);
});

test("an engine crash is distinguished from a failed call", async () => {
  const remote = new Remote(() => sameThreadWorker(adder), adder);
  await remote.call("add", 1, 1);
  await expect(remote.call("fail")).rejects.not.toThrow(EngineDied);
  await expect(remote.call("crash")).rejects.toThrow(EngineDied);
  remote.close();
});

test("a crash in a shared worker is reported to all its users, including later callers", async () => {
  const worker = silentWorker();
  const remote = new Remote(() => worker, adder);
  remote.call("add", 1, 1);
  worker.onmessage({ data: { id: 1, result: 2 } });
  const asked = remote.call("add", 2, 2);
  worker.onmessage({ data: { dead: "unreachable" } });
  await expect(asked).rejects.toThrow(EngineDied);
  await expect(remote.call("add", 3, 3)).rejects.toThrow("unreachable");
});

test("a closed connection rejects further calls", async () => {
  const worker = silentWorker();
  const remote = new Remote(() => worker, adder);
  const asked = remote.call("add", 1, 1);
  remote.close();
  await expect(asked).rejects.toThrow("closed");
  expect(worker.ended).toBe(true);
});

test("a first call that crashes the worker's engine isn't retried on the main thread", async () => {
  const remote = new Remote(() => sameThreadWorker(adder), adder);
  await expect(remote.call("crash")).rejects.toThrow(EngineDied);
  expect(remote.local).toBe(null);
  remote.close();
});
