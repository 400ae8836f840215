import { expect, test } from "vitest";
import { Engine } from "./engine.js";
import { Superseded } from "./errors.js";
import { MainThreadHost } from "./main-thread-host.js";
import { transports } from "./testing/hosts.js";
import { SAMPLE, SampleRun } from "./testing/sample-run.js";

/** A run whose engine crashes on demand. */
class FragileRun extends SampleRun {
  static broken = 0;
  act(line) {
    if (FragileRun.broken-- > 0) throw new WebAssembly.RuntimeError("unreachable");
    super.act(line);
  }
  explain(position) {
    if (FragileRun.broken-- > 0) throw new WebAssembly.RuntimeError("unreachable");
    return super.explain(position);
  }
}

for (const [name, start] of Object.entries(transports(FragileRun))) {
  test(`${name}: a run can be opened, moved and read`, async () => {
    const engine = new Engine(start);
    await engine.open({ text: SAMPLE });
    await engine.do("seekTime", 700_000);
    const frame = await engine.do("frame");
    expect(frame.at).toBe(700_000);
    expect(frame.nodes).toHaveLength(5);
    expect((await engine.do("window", 0, 700_000, 100, "time")).lanes).toBeInstanceOf(Float64Array);
    engine.close();
  });

  test(`${name}: a run advances in slices to the target time`, async () => {
    const engine = new Engine(start);
    await engine.open({ text: SAMPLE });
    expect(await engine.do("run", 1_234_567)).toBe(1_234_567);
    expect((await engine.do("frame")).at).toBe(1_234_567);
    engine.close();
  });

  test(`${name}: errors are Error objects with the engine's message`, async () => {
    const engine = new Engine(start);
    await expect(engine.open({ text: "nonsense" })).rejects.toThrow("line 1, column 1");
    await engine.open({ text: SAMPLE });
    await expect(engine.do("crash", "n9")).rejects.toThrow("n9");
    engine.close();
  });

  test(`${name}: an invalid link leaves the previous run open`, async () => {
    const engine = new Engine(start);
    await engine.open({ text: SAMPLE });
    await engine.do("seekTime", 500_000);
    await expect(engine.open({ link: "9zzz" })).rejects.toThrow("link");
    expect((await engine.do("frame")).at).toBe(500_000);
    engine.close();
  });

  test(`${name}: a crashed engine restarts at the run's position`, async () => {
    const engine = new Engine(start);
    await engine.open({ text: SAMPLE });
    await engine.all([["seek", [42]], ["frame"]]);
    FragileRun.broken = 2;
    await expect(engine.do("crash", "n1")).rejects.toThrow("nothing was changed");
    expect((await engine.do("frame")).position).toBe(42);
    FragileRun.broken = 1; // a single crash may not be the call's fault
    await engine.do("crash", "n1");
    FragileRun.broken = 2;
    await expect(engine.do("explain", 1)).rejects.toThrow();
    expect((await engine.do("frame")).position).toBe(42);
    engine.close();
  });
}

test("an engine that fails to load is requested again by the next call", async () => {
  let attempts = 0;
  const host = new MainThreadHost(undefined, async () => {
    attempts += 1;
    if (attempts === 1) throw new Error("offline");
    return SampleRun;
  });
  const open = () => host.call(0, [["fromText", [SAMPLE]]]);
  await expect(open()).rejects.toThrow("offline");
  await open();
  await open();
  expect(attempts).toBe(2);
});

test("on the main thread, the engine rejects a non-numeric target and later calls still work", async () => {
  const host = new MainThreadHost(SampleRun);
  const [one, other] = [1, 2].map((run) => ({ call: (_, calls) => host.call(run, calls), close: () => {} }));
  const asking = new Engine(() => one);
  const playing = new Engine(() => other);
  for (const engine of [asking, playing]) await engine.open({ text: SAMPLE });
  for (const goal of [undefined, "leader", {}]) await asking.do("run", goal).catch(() => {});
  expect(await playing.do("run", 500_000)).toBe(500_000);
});

test("a slow open is cancelled for a newer one, and the previous run is restored if that one fails", async () => {
  const never = new Promise(() => {});
  const start = () => {
    const host = new MainThreadHost(SampleRun);
    const isLong = ([[, args]]) => args?.[0] === "protocol with a long way to go";
    return {
      call: (run, calls) => (isLong(calls) ? never : host.call(run, calls)),
      close: () => host.close(),
    };
  };
  const engine = new Engine(start);
  await engine.open({ text: SAMPLE });
  await engine.all([["seekTime", [400_000]], ["frame"]]);
  const long = engine.open({ text: "protocol with a long way to go" });
  engine.cancelSlowOpenings();
  await expect(long).rejects.toThrow(Superseded);
  await expect(engine.open({ text: "nonsense" })).rejects.toThrow("line 1, column 1");
  expect((await engine.do("frame")).at).toBe(400_000);
});

test("a run keeps its position if the engine dies once while restoring it", async () => {
  let crashes = 1;
  class CrashesOnce extends SampleRun {
    seekBookmark(...args) {
      if (crashes-- > 0) throw new WebAssembly.RuntimeError("unreachable");
      super.seekBookmark(...args);
    }
  }
  const engine = new Engine(() => new MainThreadHost(CrashesOnce));
  await engine.open({ text: SAMPLE });
  await engine.all([["run", [200_000]], ["frame"]]);
  engine.close();
  expect([(await engine.do("frame")).at, crashes]).toEqual([200_000, -1]);
});

test("a run whose replay crashes the engine is restored at its start", async () => {
  class CrashesOnSeek extends SampleRun {
    seekBookmark(at, ...rest) {
      if (at > 100_000) throw new WebAssembly.RuntimeError("unreachable");
      super.seekBookmark(at, ...rest);
    }
  }
  const engine = new Engine(() => new MainThreadHost(CrashesOnSeek));
  await engine.open({ text: SAMPLE });
  await engine.all([["run", [200_000]], ["frame"]]);
  await expect(engine.do("seekBookmark", 300_000, 99, 0, false)).rejects.toThrow("ran out of memory");
  expect((await engine.do("frame")).at).toBe(0);
});
