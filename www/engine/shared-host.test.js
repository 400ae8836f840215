import { expect, test } from "vitest";
import { Engine } from "./engine.js";
import { MainThreadHost } from "./main-thread-host.js";
import { shareHost } from "./shared-host.js";
import { SAMPLE, SampleRun } from "./testing/sample-run.js";

test("figures share one host with a run each, and the last figure closes it", async () => {
  let started = 0;
  let closed = 0;
  const start = () => {
    started += 1;
    const host = new MainThreadHost(SampleRun);
    return { call: (run, calls) => host.call(run, calls), close: () => (closed += 1) };
  };
  const engines = [1, 2, 3].map(() => new Engine((alone) => shareHost(alone, start)));
  for (const [n, engine] of engines.entries()) {
    await engine.open({ text: SAMPLE });
    await engine.do("seekTime", 100_000 * (n + 1));
  }
  expect(await Promise.all(engines.map(async (engine) => (await engine.do("frame")).at))).toEqual([
    100_000, 200_000, 300_000,
  ]);
  expect([started, closed]).toEqual([1, 0]);
  engines[0].close();
  engines[1].close();
  expect(closed).toBe(0);
  expect((await engines[2].do("frame")).at).toBe(300_000);
  engines[2].close();
  expect(closed).toBe(1);
});

test("when one figure crashes the shared engine, the others resume in a new one", async () => {
  let started = 0;
  class Fragile extends SampleRun {
    act() {
      throw new WebAssembly.RuntimeError("unreachable");
    }
  }
  const start = () => {
    started += 1;
    return new MainThreadHost(Fragile);
  };
  const [one, other] = [1, 2].map(() => new Engine((alone) => shareHost(alone, start)));
  for (const engine of [one, other]) {
    await engine.open({ text: SAMPLE });
    await engine.do("seekTime", 500_000);
    await engine.do("frame");
  }
  await expect(one.do("crash", "n1")).rejects.toThrow("so nothing was changed");
  expect((await other.do("frame")).at).toBe(500_000);
  expect((await one.do("frame")).at).toBe(500_000);
  expect(started).toBe(4); // the figure that caused the crash gets its own engine, and crashes that once too
  one.close();
  other.close();
});

test("a run opened while another crashes the shared engine gets a new engine", async () => {
  class Heavy extends SampleRun {
    static fromText(text) {
      if (text.includes("heavy")) throw new RangeError("Out of memory");
      return SampleRun.fromText(text);
    }
  }
  const start = () => new MainThreadHost(Heavy);
  const [heavy, light] = [1, 2].map(() => new Engine((alone) => shareHost(alone, start)));
  const opened = [heavy.open({ text: "protocol heavy" }), light.open({ text: SAMPLE })];
  await expect(opened[0]).rejects.toThrow("ran out of memory");
  await opened[1];
  expect((await light.do("frame")).nodes).toHaveLength(5);
  heavy.close();
  light.close();
});
