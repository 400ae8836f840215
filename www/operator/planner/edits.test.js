import { expect, test } from "vitest";
import { customRegion, withRoundTrip, withServers, withSetting, withSystem } from "./edits.js";

/** @import { PlanAnswer as Answer } from "../../engine/types" */

const PAIRS = [
  [0, 1],
  [0, 2],
  [1, 2],
];

/**
 * Returns the parts of an answer that edits depend on.
 * @param {string} words
 * @param {string[]} roundTrips
 */
function answer(words, roundTrips, isCustom = false) {
  const own = words.split("rtt=")[1]?.split(",") ?? [];
  const links = roundTrips.map((roundTrip, index) => ({
    ends: PAIRS[index],
    roundTrip,
    isOwn: own[index] === roundTrip,
  }));
  return /** @type {Answer} */ (/** @type {unknown} */ ({ words, links, places: [{ isCustom }] }));
}

test("a setting replaces its previous value", () => {
  expect(withSetting("etcd/virginia=3/timeout=2s/pause=1s", "timeout=1s")).toBe(
    "etcd/virginia=3/pause=1s/timeout=1s",
  );
});

test("changing the system resets the timeout", () => {
  expect(withSystem("etcd/virginia=3/timeout=2s/pause=1s", "consul")).toBe("consul/virginia=3/pause=1s");
});

test("servers can be added and removed, and a region is removed with its last server", () => {
  const two = answer("etcd/virginia=2,ireland=1/leads=ireland", ["74"]);
  expect(withServers(two, "virginia", 1)).toBe("etcd/virginia=3,ireland=1/leads=ireland");
  expect(withServers(two, "paris", 1)).toBe("etcd/virginia=2,ireland=1,paris=1/leads=ireland");
  expect(withServers(two, "ireland", -1)).toBe("etcd/virginia=2");
});

test("custom round trips stay with their regions", () => {
  const three = answer("etcd/a=1,b=1,c=1/rtt=10,20,30", ["10", "20", "30"]);
  expect(withServers(three, "a", -1)).toBe("etcd/b=1,c=1/rtt=30");
  expect(withServers(three, "d", 1)).toBe("etcd/a=1,b=1,c=1,d=1/rtt=10,20,30,auto,auto,auto");
});

test("a plan gets round trips of its own once it needs one for a custom region", () => {
  const known = answer("etcd/virginia=2,ireland=1", ["74"]);
  expect(withServers(known, customRegion(["my-region"]), 1)).toBe(
    "etcd/virginia=2,ireland=1,my-region-2=1/rtt=auto,auto,auto",
  );
  expect(withServers(answer("etcd/dc=3", [], true), "paris", 1)).toBe("etcd/dc=3,paris=1/rtt=auto");
});

test.each([
  [" 23,5 ", "23.5"],
  ["23,456", "23.456"],
  ["0,400", "0.400"],
  [",5", ".5"],
  ["1,200", "1200"],
  ["1 200 ms", "1200 ms"],
  ["1,200.5", "1200.5"],
  ["1,100/1,200/1,300/0,100", "1.100/1.200/1.300/0.100"],
  ["", "auto"],
])("a round trip typed as “%s” is %s, and the built-in ones stay built in", (typed, expected) => {
  const three = answer("etcd/paris=1,london=1,oslo=1/rtt=10,20,auto", ["10", "20", "30"]);
  expect(withRoundTrip(three, 1, typed)).toBe(`etcd/paris=1,london=1,oslo=1/rtt=10,${expected},auto`);
});
