import { beforeEach, expect, test, vi } from "vitest";
// The query gives this file its own copy of the module, without the work that other files have left pending.
import { delay, settled, track } from "./pending.js?alone";

const HOUR_MS = 3_600_000;

beforeEach(() => {
  vi.stubGlobal("requestAnimationFrame", (draw) => setTimeout(draw));
  vi.stubGlobal("document", { fonts: { status: "loaded" } });
});

const nextTask = () => new Promise((resolve) => setTimeout(resolve));

test("the page settles only after a chain of tasks and delayed work has finished", async () => {
  const done = [];
  track(nextTask())
    .then(() => track(nextTask()))
    .then(() => delay(() => nextTask().then(() => done.push("address")), HOUR_MS));
  await settled();
  expect(done).toEqual(["address"]);
});

test("the page settles only after its font has loaded", async () => {
  const fonts = { status: "loading" };
  fonts.ready = new Promise((resolve) => setTimeout(resolve, 20)).then(() => {
    fonts.status = "loaded";
  });
  vi.stubGlobal("document", { fonts });

  await settled();
  expect(fonts.status).toBe("loaded");
});

test("cancelled work never runs", async () => {
  const work = vi.fn();
  delay(work, HOUR_MS).cancel();
  await settled();
  expect(work).not.toHaveBeenCalled();
});

test("a failed task reaches its caller and doesn't keep the page unsettled", async () => {
  await expect(track(Promise.reject(new Error("offline")))).rejects.toThrow("offline");
  await expect(settled()).resolves.toBeUndefined();
});
