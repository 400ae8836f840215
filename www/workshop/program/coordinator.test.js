import { beforeEach, expect, test, vi } from "vitest";
import { attackWith } from "./coordinator.js";

const PROGRAM = { source: "", stage: "retries" };
const BATCH = 100;

beforeEach(() => vi.useFakeTimers());

/**
 * Returns a pool of fake workers, with the batches that they started and the workers that are still alive.
 * `outcomes` maps a batch to "fails" or "hangs", and `duration` returns the time that its search takes.
 */
function fakePool(size, outcomes = {}, duration = () => 10) {
  const pool = { size, batches: [], alive: new Set() };
  const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  pool.connect = () => {
    const post = (data) => pool.alive.has(line) && line.onmessage({ data });
    const methods = {
      prepare: ({ source }) => (source ? { mistake: { line: 2, column: 3, message: source } } : BATCH),
      replay: (text) => (text === "still fails" ? { text } : null),
      inspect: () => ({ warnings: [], obstacle: null }),
      checkActivity: () => null,
      review: ({ text }) => ({ run: `link to ${text}`, warnings: [] }),
      async batch(_seed, number, schedules) {
        pool.batches.push([number, schedules]);
        post({ progress: null });
        await sleep(duration(number));
        if (outcomes[number] === "hangs") await new Promise(() => {});
        if (outcomes[number] !== "fails") return { phase: "done", schedules, failure: null };
        post({ progress: { phase: "shrinking", schedules: 7, failure: null } });
        await sleep(50);
        return { phase: "done", schedules: 7, failure: { text: `batch ${number}` } };
      },
    };
    const line = {
      postMessage: async ({ id, method, args }) => post({ id, result: await methods[method](...args) }),
      terminate: () => pool.alive.delete(line),
    };
    pool.alive.add(line);
    return line;
  };
  return pool;
}

/** Runs an attack to its end, and checks that it leaves no worker behind. */
async function attacked(pool, options, program = PROGRAM) {
  const [result] = await Promise.all([attackWith(pool, program, options), vi.runAllTimersAsync()]);
  expect(pool.alive.size).toBe(0);
  return result;
}

test("a pass plays every batch once, and the last one is shorter", async () => {
  const pool = fakePool(3);
  const onProgress = vi.fn();
  const result = await attacked(pool, { schedules: 450, seed: 9, onProgress });
  expect(result).toEqual({ verdict: "passed", seed: 9, schedules: 450, warnings: [] });
  expect(pool.batches.join(" ")).toBe("0,100 1,100 2,100 3,100 4,50");
  expect(onProgress).toHaveBeenLastCalledWith({ phase: "searching", schedules: 450, of: 450 });
});

test("the lowest failing batch decides, whatever the number and speed of the workers", async () => {
  const durations = [() => 10, (n) => 1000 - 90 * n, (n) => (n === 3 ? 4000 : 1), (n) => (n * 37) % 101];
  for (const size of [1, 2, 3, 8])
    for (const duration of durations)
      expect(await attacked(fakePool(size, { 3: "fails", 4: "hangs", 5: "fails" }, duration))).toEqual({
        verdict: "broken",
        seed: 1,
        schedules: 307,
        failure: { text: "batch 3" },
        run: "link to batch 3",
        warnings: [],
      });
});

test("later batches are abandoned as soon as one starts shrinking", async () => {
  const pool = fakePool(4, { 1: "fails" }, (n) => (n === 1 ? 10 : 1000));
  const onProgress = vi.fn();
  const result = attackWith(pool, PROGRAM, { onProgress });
  await vi.advanceTimersByTimeAsync(20);
  expect(pool.alive.size).toBe(2);
  expect(onProgress).toHaveBeenLastCalledWith({ phase: "shrinking", schedules: 7, of: 20_000 });
  await vi.runAllTimersAsync();
  expect(await result).toMatchObject({ schedules: 107 });
  expect(pool.batches).toHaveLength(4);
});

test.each([
  ["nothing is found", {}, 2000, [[1000]]],
  ["the failure comes later", { 15: "fails" }, 2000, [[1000]]],
  ["the failure comes early", { 9: "fails" }, 2000, []],
  ["the final result is ready", {}, 1000, []],
])(
  "a first result is only reported if 1,000 schedules have passed and more remain: %s",
  async (_, outcomes, schedules, calls) => {
    const onFirstResult = vi.fn();
    await attacked(fakePool(3, outcomes), { schedules, onFirstResult });
    expect(onFirstResult.mock.calls).toEqual(calls);
  },
);

test("a hang in the lowest failing batch makes the program invalid", async () => {
  const result = await attacked(fakePool(3, { 1: "hangs", 2: "fails" }));
  expect(result).toMatchObject({
    verdict: "invalid",
    mistake: { message: expect.stringContaining("5 seconds") },
  });
});

test("an earlier failure that still fails is reported without a search", async () => {
  const pool = fakePool(2);
  const result = await attacked(pool, { earlier: ["fixed", "still fails"] });
  expect(result).toMatchObject({ verdict: "broken", schedules: 0, run: "link to still fails" });
  expect(pool.batches).toEqual([]);
});

test("a program that doesn't load is invalid", async () => {
  const result = await attacked(fakePool(2), {}, { ...PROGRAM, source: "oops" });
  expect(result).toEqual({ verdict: "invalid", mistake: { line: 2, column: 3, message: "oops" } });
});

test("cancelling rejects with the signal's reason and ends every worker", async () => {
  const pool = fakePool(4);
  const controller = new AbortController();
  setTimeout(() => controller.abort(new Error("enough")), 25);
  await expect(attacked(pool, { signal: controller.signal })).rejects.toThrow("enough");
  expect(pool.alive.size).toBe(0);
});

test("the attack goes on if only some of the workers start", async () => {
  const pool = fakePool(4);
  const { connect } = pool;
  pool.connect = () => {
    if (pool.alive.size > 1) throw new Error("out of threads");
    return connect();
  };
  expect(await attacked(pool, { schedules: 1000 })).toMatchObject({ verdict: "passed" });
  expect(pool.batches).toHaveLength(10);
});
