import { beforeEach, expect, test, vi } from "vitest";
import { BusyIndicator } from "./busy-indicator.js";

beforeEach(() => vi.useFakeTimers());

test("shows the bar until every slow task finishes, and never for fast tasks", async () => {
  const seen = [];
  const busyIndicator = new BusyIndicator({ toggleAttribute: (name, isOn) => seen.push(`${name} ${isOn}`) });
  const after = (ms) => busyIndicator.during(new Promise((done) => setTimeout(done, ms)));
  const all = [after(100), after(500), after(900)];
  await vi.advanceTimersByTimeAsync(140);
  expect(seen).toEqual([]);
  await vi.advanceTimersByTimeAsync(400);
  expect(seen.at(-1)).toBe("works true");
  await vi.advanceTimersByTimeAsync(400);
  await Promise.all(all);
  expect(seen.at(-1)).toBe("works false");
});
