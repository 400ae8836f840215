import { beforeEach, expect, test, vi } from "vitest";
import { Engine } from "../../engine/engine.js";
import { Heartbeat } from "./heartbeat.js";
import { ProgramError } from "./mistake.js";
import { SILENCE_MS, WARM_UP_MS, WatchedWorker } from "./watchdog.js";

beforeEach(() => vi.useFakeTimers());

/** Returns a fake worker. `answer` returns the result of a request, or undefined to stay silent. */
function fakeWorker(answer = () => undefined) {
  const line = {
    terminate: vi.fn(),
    post: (data) => line.onmessage({ data }),
    async postMessage(request) {
      const result = await answer(request, line);
      if (result !== undefined) line.post({ id: request.id, result });
    },
  };
  return line;
}

/** Returns an engine whose workers hang on the calls that `hangs` selects, and the calls that they received. */
function engineThatHangs(hangs) {
  const received = [];
  const answer = ({ args: [, calls] }, line) => {
    line.post({ progress: null });
    received.push(...calls);
    if (calls.some(hangs)) return undefined;
    return calls.map(([method]) => ({ frame: { position: 0, at: 0 }, toText: "saved" })[method] ?? null);
  };
  return { engine: new Engine(() => new WatchedWorker(() => fakeWorker(answer))), received };
}

/** Returns the error that a promise rejects with, once all timers have run. */
async function errorOf(promise) {
  const [error] = await Promise.all([promise.catch((caught) => caught), vi.runAllTimersAsync()]);
  return error;
}

test("a worker is ended after five seconds of silence, but not while it starts or sends heartbeats", async () => {
  const line = fakeWorker();
  const call = new WatchedWorker(() => line).call("batch").catch((error) => error);
  await vi.advanceTimersByTimeAsync(10 * SILENCE_MS);
  for (let n = 0; n < 5; n += 1) {
    line.post({ progress: null });
    await vi.advanceTimersByTimeAsync(SILENCE_MS - 1000);
  }
  expect(line.terminate).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1000);
  expect(line.terminate).toHaveBeenCalled();
  expect((await call).cause).toBeInstanceOf(ProgramError);
  expect(vi.getTimerCount()).toBe(0);
});

test("an idle worker isn't watched", async () => {
  await new WatchedWorker(() => fakeWorker(() => 1)).call("prepare");
  expect(vi.getTimerCount()).toBe(0);
});

test("the watchdog is paused during a download, and resumes afterwards", async () => {
  const line = fakeWorker();
  const call = new WatchedWorker(() => line).call("prepare").catch((error) => error);
  const heartbeat = new Heartbeat((progress) => line.post({ progress }));
  heartbeat.beat();
  heartbeat.unwatched(() => new Promise((resolve) => setTimeout(resolve, 10 * SILENCE_MS)));
  await vi.advanceTimersByTimeAsync(10 * SILENCE_MS);
  expect(line.terminate).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(WARM_UP_MS + SILENCE_MS);
  expect((await call).cause).toBeInstanceOf(ProgramError);
});

test("a program doesn't run if no worker can start", async () => {
  const forbidden = () => {
    throw new DOMException("denied", "SecurityError");
  };
  await expect(new WatchedWorker(forbidden).call("prepare")).rejects.toThrow("Programs run in a worker");
});

test("after a hang, calls fail at once until another run is opened", async () => {
  const program = { source: "slow", stage: "elect" };
  const { engine, received } = engineThatHangs(([method]) => method === "run" || method === "ahead");
  await engine.open({ program, text: "" });
  received.length = 0;
  const calls = [engine.do("run", 1), engine.do("ahead", 2)].map((call) => call.catch((error) => error));
  await vi.runAllTimersAsync();
  for (const error of [...(await Promise.all(calls)), await errorOf(engine.do("ahead", 3))])
    expect(error.message).toContain("more than 5 seconds");
  expect(received.map(([method]) => method)).toEqual(["run", "ahead"]);
  await engine.open({ program, text: "" });
  expect(await engine.do("toText")).toBe("saved");
});

test("a program that hangs while it loads is at fault, and the previous one is restored", async () => {
  const [good, bad] = ["good", "bad"].map((source) => ({ source, stage: "elect" }));
  const { engine, received } = engineThatHangs(([, args]) => args?.[0] === bad);
  await engine.open({ program: good, text: "" });
  expect(await errorOf(engine.open({ program: bad, text: "" }))).toBeInstanceOf(ProgramError);
  await engine.do("toText");
  const opened = received.filter(([method]) => method === "withProgram").map(([, [program]]) => program);
  expect(opened).toEqual([good, bad, good]);
});
