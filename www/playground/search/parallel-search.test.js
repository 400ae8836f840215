import { expect, test } from "vitest";
import { ParallelSearch } from "./parallel-search.js";
import { runSearch } from "./search-loop.js";

const ORDER = { protocol: "p", without: ["r"], runs: 10 };

/** @param {Partial<import("../../engine/types").SearchView>} news */
function view(news) {
  const none = { schedules: 0, overridden: 0, seed: 1, tried: "", found: null };
  return { stand: /** @type {const} */ ("searching"), runs: 0, of: 10, events: 0, ...none, ...news };
}

const found = {
  promise: "q",
  words: "It broke",
  instead: "",
  run: 3,
  before: 9,
  after: 4,
  fork: 2,
  text: "",
};

/**
 * Returns a search with fake workers that the test controls.
 * @param {number[]} seeds
 */
function fakeSearch(seeds) {
  const reports = [];
  const workers = [];
  const start = (order, onupdate) => {
    const worker = { order, onupdate, closed: false, close: () => Object.assign(worker, { closed: true }) };
    workers.push(worker);
    return worker;
  };
  let now = 1000;
  const clock = () => now;
  const parallel = new ParallelSearch(ORDER, seeds, (progress) => reports.push(progress), { start, clock });
  const pass = (ms) => {
    now += ms;
  };
  return { parallel, workers, reports, pass };
}

test("each search gets its own seed, and their counts are added up", () => {
  const { workers, reports, pass } = fakeSearch([4, 5]);
  expect(workers.map(({ order }) => order)).toEqual([
    { ...ORDER, seed: 4 },
    { ...ORDER, seed: 5 },
  ]);
  pass(250);
  workers[0].onupdate({ view: view({ runs: 2, events: 100 }) });
  workers[1].onupdate({ view: view({ runs: 3, events: 50 }) });
  expect(reports.at(-1)).toMatchObject({ stand: "searching", runs: 5, of: 20, events: 150, ms: 250 });
});

test.each([
  ["fewer runs", [7, 3], 2],
  ["the earlier seed in a tie", [3, 3], 1],
])("the counterexample with %s wins, whichever worker reports first", (_, runs, seed) => {
  for (const order of [
    [0, 1],
    [1, 0],
  ]) {
    const { workers, reports } = fakeSearch([1, 2]);
    for (const n of order)
      workers[n].onupdate({ view: view({ stand: "found", found, seed: n + 1, runs: runs[n] }) });
    expect(reports.at(-1)).toMatchObject({ stand: "found", finder: { seed } });
  }
});

test("a counterexample stops the other searches once they can no longer beat it", () => {
  const { workers, reports } = fakeSearch([1, 2]);
  workers[1].onupdate({ view: view({ stand: "found", found, seed: 2, runs: 3 }) });
  workers[0].onupdate({ view: view({ runs: 3 }) });
  expect(reports.at(-1)).toMatchObject({ stand: "shrinking", finder: null });
  workers[0].onupdate({ view: view({ runs: 4 }) });
  expect(reports.at(-1)).toMatchObject({ stand: "found", finder: { seed: 2, found } });
  expect(workers.map(({ closed }) => closed)).toEqual([true, true]);
  workers[0].onupdate({ view: view({ stand: "found", found, seed: 1, runs: 5 }) });
  expect(reports).toHaveLength(3);
});

test("reports no result only after every search has finished, with what each one tried", () => {
  const { workers, reports } = fakeSearch([1, 2]);
  workers[0].onupdate({ view: view({ stand: "nothing", tried: "10 runs from seed 1" }) });
  expect(reports.at(-1).stand).toBe("searching");
  workers[1].onupdate({ view: view({ stand: "nothing", tried: "10 runs from seed 2" }) });
  expect(reports.at(-1)).toMatchObject({
    stand: "nothing",
    tried: ["10 runs from seed 1", "10 runs from seed 2"],
  });
});

test("a failed search stops the others and reports its error, and running in the page is reported", () => {
  const { workers, reports } = fakeSearch([1, 2]);
  workers[0].onupdate({ view: view({}), inPage: true });
  expect(reports.at(-1).inPage).toBe(true);
  workers[0].onupdate({ error: "no such rule" });
  expect(reports.at(-1)).toMatchObject({ stand: "failed", error: "no such rule" });
  expect(workers.every(({ closed }) => closed)).toBe(true);
});

test("a cancelled search reports nothing more", () => {
  const { parallel, workers, reports } = fakeSearch([1]);
  parallel.close();
  workers[0].onupdate({ view: view({ stand: "found", found }) });
  expect(reports).toEqual([]);
  expect(workers[0].closed).toBe(true);
});

/**
 * Returns a fake search that processes 100 events per millisecond.
 * @param {number} events
 */
function slowSearch(events) {
  let now = 0;
  let left = events;
  const slices = [];
  const search = {
    freed: false,
    advance(many) {
      slices.push(many);
      now += many / 100;
      left -= many;
      return left > 0;
    },
    view: () => view({ stand: left > 0 ? "searching" : "nothing" }),
    free: () => Object.assign(search, { freed: true }),
  };
  return { search, slices, clock: () => now, maker: { ofProtocol: () => search, ofText: () => search } };
}

test("slices grow to fit their time budget, and progress is reported periodically and at the end", async () => {
  const { search, slices, clock, maker } = slowSearch(200_000);
  const states = [];
  const pace = { sliceMs: 50, rest: async () => {}, isOver: () => false, clock };
  await runSearch(maker, { ...ORDER, seed: 1 }, pace, ({ stand }) => states.push(stand));
  expect(Math.max(...slices)).toBe(4000); // 40 ms; twice as many would be too slow
  expect(states.at(-1)).toBe("nothing");
  expect(states.length).toBeLessThan(slices.length / 2);
  expect(search.freed).toBe(true);
});

test("a cancelled search stops before its next slice", async () => {
  const { search, slices, clock, maker } = slowSearch(1e9);
  const pace = { sliceMs: 8, rest: async () => {}, isOver: () => slices.length === 3, clock };
  await runSearch(maker, { ...ORDER, seed: 1 }, pace, () => {});
  expect(slices).toHaveLength(3);
  expect(search.freed).toBe(true);
});
