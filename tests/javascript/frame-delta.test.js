// Checks that frames rebuilt from deltas match the engine's own frames.

import { expect, test } from "vitest";
import { Engine } from "../../www/engine/engine.js";
import { RunTable } from "../../www/engine/run-table.js";
import { Run, scenarios } from "./engines.js";

/** Returns a function that calls the engine as the page does, plus direct access to the underlying run. */
async function connected(text) {
  const table = new RunTable(Run);
  const engine = new Engine(() => table);
  const ask = (...calls) => engine.all(calls);
  await engine.open({ text });
  return { ask, run: () => [...table.runs.values()][0] };
}

const stories = scenarios("www/lessons/one-log-for-all").concat(
  scenarios("www/lessons/a-cluster-that-changes"),
);

test.each(stories)(
  "frames match when moving forward, moving back and after a failed call: $path",
  async ({ text }) => {
    const { ask, run } = await connected(text);
    for (let n = 0; n < 120; n += 1) {
      if (n % 7 === 3) await expect(ask(["step"], ["frame"], ["crash", ["n99"]])).rejects.toThrow("n99");
      const move = n % 11 === 5 ? ["seek", [n]] : ["nextMoment", [false]];
      const [, frame, again] = await ask(move, ["frame"], ["frame"]);
      expect(frame).toEqual(run().frame());
      expect(again).toEqual(frame);
      if (frame.pause) await ask(["proceed"]);
    }
  },
);

test("unchanged parts aren't resent and keep their identity", async () => {
  const { ask } = await connected("consensus 1\nprotocol raft\nservers 5\nfire n1 election\n");
  const [, before] = await ask(["run", [30_000]], ["frame"]);
  const [, after] = await ask(["step"], ["frame"]);
  const known = (list) => after[list].filter((one) => before[list].includes(one));
  expect(known("nodes").length).toBeGreaterThan(2);
  expect(known("messages").length).toBeGreaterThan(0);
});
