// Checks that stepping through a write in a live figure doesn't change which write survives the partition.

import { expect, test } from "vitest";
import { HeadlessFigure } from "./hosts.js";

/** Presses a button, and then Step a few times before its result has played. */
async function stepThrough(figure, label, steps) {
  figure.isInView = true;
  await figure.press(label);
  for (let n = 0; n < steps; n += 1) await figure.live.step();
  figure.isInView = false;
}

const hasRetries = ({ frame }) => frame.clients.every(({ retriesManually }) => !retriesManually);
const outcomesOf = ({ frame }) =>
  Object.fromEntries(frame.clients.flatMap(({ ops }) => ops.map(({ chip, outcome }) => [chip, outcome])));

async function partitioned(protocol) {
  const figure = await HeadlessFigure.open(`protocol ${protocol}`);
  for (const label of ["Submit", "Partition", "Submit to majority"]) await figure.press(label);
  return figure;
}

test.each(["raft", "multi-paxos"])(
  "in %s, Heal doesn't let the minority's write through",
  async (protocol) => {
    for (const steps of [1, 2, 4]) {
      const figure = await partitioned(protocol);
      await stepThrough(figure, "Submit to minority", steps);
      await figure.press("Heal");

      expect(outcomesOf(figure), `${steps} steps`).toEqual({ "x=1": "ok", "x=2": "ok", "x=3": "unknown" });
      expect(figure.frame.nodes.map(({ state }) => state)).toEqual(["x=2", "x=2", "x=2"]);
      expect(hasRetries(figure)).toBe(true);
    }
  },
);

test.each([3, 5])("%i ZAB servers lose the write that their stranded leader gets first", async (servers) => {
  const figure = await HeadlessFigure.open(`protocol zab\nservers ${servers}`);
  for (const label of ["Submit", "Partition"]) await figure.press(label);
  expect((await figure.moves()).map(({ label }) => label)).not.toContain("Submit to majority");

  for (const label of ["Submit to minority", "Submit to majority", "Heal"]) await figure.press(label);
  expect(outcomesOf(figure)).toEqual({ "x=1": "ok", "x=2": "unknown", "x=3": "ok" });
  expect((await figure.headline()).title).toBe("x=3 survived. x=2 was discarded.");
});

test("in zab, Heal doesn't let the minority's write through either", async () => {
  const figure = await HeadlessFigure.open("protocol zab");
  for (const label of ["Submit", "Partition"]) await figure.press(label);
  await stepThrough(figure, "Submit to minority", 2);
  await figure.press("Heal");

  expect(figure.frame.nodes.map(({ state }) => state)).toEqual(["x=1", "x=1", "x=1"]);
});

test("a partition that ends in another way leaves retries off until the waiting client has given up", async () => {
  const figure = await partitioned("raft");
  await stepThrough(figure, "Submit to minority", 1);
  await figure.act(["partition", [[["n1", "n2", "n3", "c1", "c2"]]]]);
  expect([outcomesOf(figure)["x=3"], hasRetries(figure)]).toEqual(["unknown", false]);

  await figure.press("Submit");
  expect([outcomesOf(figure)["x=3"], hasRetries(figure)]).toEqual(["unknown", true]);
});
