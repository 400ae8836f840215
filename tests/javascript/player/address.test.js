import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Address } from "../../../www/playground/app/address.js";

let written = [];

beforeEach(() => {
  vi.useFakeTimers();
  written = [];
  const replaceState = (_, __, address) => written.push(address.split("#")[1]);
  vi.stubGlobal("location", new URL("https://playground.example/"));
  vi.stubGlobal("history", { replaceState });
  vi.stubGlobal("addEventListener", () => {});
});
afterEach(() => vi.useRealTimers());

/** Returns a function that resolves to the link after a delay. */
const slowly = (link, ms) => () => new Promise((resolve) => setTimeout(resolve, ms, link));

test("the URL keeps updating during playback, even if links are slow to create", async () => {
  const address = new Address(() => {});
  address.enter("current", {});
  for (let n = 0; n < 100; n += 1) {
    address.writeSoon(slowly(`moment-${n}`, 500), true); // called on every frame
    await vi.advanceTimersByTimeAsync(100);
  }
  expect(written.length).toBeGreaterThan(2);
});

test("the previous run's link isn't written while another run is opening", async () => {
  const address = new Address(() => {});
  address.enter("current", {});
  address.writeSoon(slowly("before", 1_000));
  await vi.advanceTimersByTimeAsync(600); // its link is still being created
  address.release();
  address.writeSoon(slowly("before", 0));
  await vi.advanceTimersByTimeAsync(5_000);
  expect(written).toEqual([]);
  address.enter("current", {});
  address.writeSoon(slowly("after", 0));
  await vi.advanceTimersByTimeAsync(5_000);
  expect(written).toEqual(["after"]);
});
