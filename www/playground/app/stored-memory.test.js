import { expect, test, vi } from "vitest";
import { stubStorage } from "../../engine/testing/fake-storage.js";
import { fromStored, ScreenCopy, toStored } from "./stored-memory.js";

const read = (state) => fromStored(JSON.stringify(state));

test("a memory comes back whole, unless a newer version stored it", () => {
  const memory = { tab: "rules", returnTo: { edits: { isUnshared: true } } };
  expect(fromStored(toStored(memory))).toEqual(memory);
  expect([read({ ...memory, version: 2 }), read(null)]).toEqual([{}, {}]);
});

test("the page's entries without a version are unchanged", () => {
  const run = { source: { link: "1abc" }, branches: "150 1600000 0 false 1abc", state: "paused" };
  const sandbox = { run, tab: "diagram", edits: { draft: { title: "Mine" } } };
  const logs = { isExample: true, position: 25, showsAll: true, seenAs: "" };
  expect([read(sandbox), read(logs)]).toEqual([sandbox, logs]);
});

test("Share's captions in an entry without a version all count as the author's", () => {
  const edits = { draft: { steps: [{ position: 4, caption: "Mine." }] } };
  const [step] = read({ returnTo: { edits } }).returnTo.edits.draft.steps;
  expect(step).toEqual({ position: 4, caption: "Mine.", proposed: "Mine." });
});

test("the workshop's entry without a version keeps its program, its run and its result", () => {
  const result = { passed: { seed: 1, schedules: 500 }, reported: null, failure: null };
  const view = { pane: "code", tab: "task", visited: null };
  const workshop = { draft: { id: "", source: "mine" }, run: "1abc", claim: null, result, view };
  expect(read(workshop)).toEqual({ workshop });
});

test.each([
  [{ keys: ["restart n2"], hints: 1 }, true],
  [{ delivered: [0, 3, 7], held: [], failures: 0 }, false],
])(
  "a game's entry without a version keeps its place, and the attempt %j if it's playable",
  (attempt, isKept) => {
    const position = { game: { round: 12, state: "network", card: 0 }, at: 0, hinted: [3] };
    const rest = { continued: "2.1.", votes: { hands: [4, 0, 9], counted: "3" }, signature: "Ada" };

    expect(read({ tab: "logs", position: { ...position, attempt }, ...rest })).toEqual({
      game: { position: isKept ? { ...position, attempt } : position, ...rest },
    });
  },
);

test("a full storage doesn't leave an older copy for the next page to find", () => {
  const storage = stubStorage();
  vi.stubGlobal("sessionStorage", storage);
  const copy = new ScreenCopy("copy");
  copy.write("older", { tab: "rules" });

  storage.isFull = true;
  copy.write("newer", { tab: "step" });
  expect([copy.link, copy.memory, storage.length]).toEqual(["newer", { tab: "step" }, 0]);
});
