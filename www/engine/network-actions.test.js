import { expect, test } from "vitest";
import { cutCalls, networkLine, presets, toggleLinkCalls } from "./network-actions.js";
import { sampleRun } from "./testing/sample-run.js";

const cut = (from, to) => ({ from, to });

test("toggling a matrix cell changes one direction and leaves the other unchanged", () => {
  expect(toggleLinkCalls({ cuts: [] }, "n1", "n2")).toEqual([["cut", ["n1", "n2", false]]]);
  expect(toggleLinkCalls({ cuts: [cut("n1", "n2")] }, "n1", "n2")).toEqual([["restoreLink", ["n1", "n2"]]]);
  expect(toggleLinkCalls({ cuts: [cut("n1", "n2"), cut("n2", "n1")] }, "n1", "n2")).toEqual([
    ["restoreLink", ["n1", "n2"]],
    ["cut", ["n2", "n1", false]],
  ]);
});

test("a chain keeps neighbours connected, and a half-deaf leader receives nothing", () => {
  const run = sampleRun();
  run.seekTime(300_000);
  const list = presets(run.frame());
  const chain = list.find(({ name }) => name === "Chain");
  expect(chain.calls.map(([, [a, b]]) => `${a} ${b}`)).toEqual(
    "n1 n3,n1 n4,n1 n5,n2 n4,n2 n5,n3 n5".split(","),
  );
  const deaf = list.find(({ name }) => name === "Half-deaf n1");
  expect(deaf.calls).toEqual(["n2", "n3", "n4", "n5"].map((name) => ["cut", [name, "n1", false]]));
});

test("a preset replaces the cuts that are already there", () => {
  const { nodes } = sampleRun().frame();
  const chain = presets({ nodes, cuts: [cut("n1", "n2")] }).find(({ name }) => name === "Chain");
  expect(chain.calls[0]).toEqual(["partition", [[["n1", "n2", "n3", "n4", "n5"]]]]);
});

test("settings become one line of scenario text", () => {
  const link = { least: 1500, most: 40_000, jitter: 0, loss: 12_500, duplicate: 0, reorder: 0 };
  expect(networkLine("all", link)).toBe(
    "network all latency 1500us..40000us jitter 0us loss 1.25% duplicate 0% reorder 0%",
  );
});

test("a cut that separates two sides is a partition; otherwise it cuts individual links", () => {
  const frame = { nodes: ["n1", "n2", "n3", "n4"].map((name) => ({ name })), cuts: [] };
  const across = [
    ["n1", "n3"],
    ["n1", "n4"],
    ["n2", "n3"],
    ["n2", "n4"],
  ];
  expect(cutCalls(frame, across)).toEqual([
    [
      "partition",
      [
        [
          ["n1", "n2"],
          ["n3", "n4"],
        ],
      ],
    ],
  ]);
  expect(cutCalls(frame, [["n1", "n3"]])).toEqual([["cut", ["n1", "n3", true]]]);
});
