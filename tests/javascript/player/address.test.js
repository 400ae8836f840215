import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Address } from "../../../www/playground/app/address.js";
import { MODES } from "../../../www/playground/modes/registry.js";
import { pageAddress } from "../../../www/playground/share/site-address.js";

let written = [];

beforeEach(() => {
  vi.useFakeTimers();
  written = [];
  const replaceState = (_, __, address) => written.push(address.split("#")[1]);
  vi.stubGlobal("location", new URL("https://playground.example/"));
  vi.stubGlobal("history", { state: {}, replaceState });
  vi.stubGlobal("addEventListener", () => {});
});
afterEach(() => vi.runAllTimersAsync()); // a write that never ended would keep the page unsettled in the next file

/** Returns an address for a screen whose `link` takes some time to make. */
function addressOf(screen, ms = 0) {
  const describe = () => new Promise((resolve) => setTimeout(resolve, ms, { link: screen.link, memory: {} }));
  const address = new Address(describe, () => {});
  address.entry = "own";
  return address;
}

test("a move is written at once, and the last of several is never lost", async () => {
  const screen = { link: "first" };
  const address = addressOf(screen, 5);
  address.onChange();
  await vi.advanceTimersByTimeAsync(1);
  for (screen.link of ["second", "third"]) address.onChange();

  await vi.advanceTimersByTimeAsync(10);
  expect(written).toEqual(["first", "third"]);
});

test.each([33, 150])("moves %i ms apart stay within Safari's limit, and the last is written", async (ms) => {
  const screen = {};
  const address = addressOf(screen);
  for (let at = 0; at < 30_000; at += ms) {
    screen.link = `step-${at}`;
    address.onChange();
    await vi.advanceTimersByTimeAsync(ms);
  }

  await vi.advanceTimersByTimeAsync(500);
  expect(written.length).toBeLessThan(100);
  expect(written.at(-1)).toBe(screen.link);
});

/** Writes a screen's entry, and then loads the page again without the entry's state. Returns the new page's address. */
async function arriveWithoutState(type, leave = () => {}) {
  const before = new Address(
    async () => ({ link: "late", memory: { tab: "rules" } }),
    () => {},
  );
  before.entry = "own";
  await before.save();
  leave(before);

  const replaceState = (state, _, url) => {
    history.state = state;
    location.href = url;
  };
  vi.stubGlobal("history", { state: null, replaceState });
  vi.stubGlobal("performance", { now: () => 0, getEntriesByType: () => [{ type }] });
  for (const name of ["window", "parent"]) vi.stubGlobal(name, globalThis);
  return addressOf({});
}

test("a reload that has lost the entry's state gets the latest link and memory", async () => {
  expect(await arriveWithoutState("reload")).toMatchObject({ fragment: "late", memory: { tab: "rules" } });
});

test.each([
  ["a new visit", "navigate", undefined],
  ["a reload of a link that couldn't be opened", "reload", (address) => address.release()],
])("%s doesn't get another entry's memory", async (_, type, leave) => {
  const { fragment, memory } = await arriveWithoutState(type, leave);
  expect([fragment, memory]).toEqual(["", {}]);
});

test("playback is written now and then, even if links are slow to make", async () => {
  const screen = {};
  const address = addressOf(screen, 500);
  for (let n = 0; n < 100; n += 1) {
    screen.link = `moment-${n}`;
    address.onChange(true);
    await vi.advanceTimersByTimeAsync(100);
  }
  expect(written.length).toBe(4);
});

test("nothing is written from the time another screen starts to open until it has arrived", async () => {
  const screen = { link: "before" };
  const address = addressOf(screen, 1_000);
  address.onChange();
  await vi.advanceTimersByTimeAsync(600); // its link is still being made
  address.release();
  address.onChange();
  address.enter("current");
  address.onChange();
  await vi.advanceTimersByTimeAsync(5_000);
  expect(written).toEqual([]);

  screen.link = "after";
  address.arrive();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(written).toEqual(["after"]);
});

test.each([
  ["?utm_source=mail&mc_eid=0a1b&0a1b2c#3", "#3"],
  ["?fbclid=x&lessons=a-b%2Cc-d&sandbox=1&late#a-b/3", "?lessons=a-b,c-d&sandbox&late#a-b/3"],
  ["?play=rule/raft/up-to-date-log?mc_eid=0a1b", "?play=rule/raft/up-to-date-log"],
  ["?page=write&course&licences#3?mc_eid=0a1b", "?page=write&course&licences#3"],
])("only our own parameters in %s are passed on", (given, own) => {
  vi.stubGlobal("location", new URL(`https://playground.example/${given}`));
  expect(pageAddress()).toBe(`https://playground.example/${own}`);
});

test("a run's link keeps every mode's option except presentation, and nobody else's", () => {
  const options = Object.keys(MODES).filter((name) => MODES[name].option);
  location.search = ["subscriber", ...options, "play=free"].join("&");
  const kept = options.filter((name) => name !== "present").join("&");
  expect(addressOf({}).withLink("1abc")).toBe(`https://playground.example/?${kept}#1abc`);
});

test("a route opens despite the punctuation after it", () => {
  location.search = "?play=sandbox).";
  expect(addressOf({}).route).toBe("sandbox");
});
