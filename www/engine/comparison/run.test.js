import { describe, expect, test } from "vitest";
import { comparison, info, script, window } from "../testing/fake-comparison.js";
import { ComparisonRun } from "./run.js";

/** Two runs with a story. `said` is the current caption or question. */
function begun(more = {}, sides = {}) {
  const compared = { ...comparison, until: 2_000, faults: [], sides: [{ gaps: [] }], difference: null };
  const frame = () => ({ nodes: [], nextAt: null, checks: { broken: [] } });
  const run = new ComparisonRun(
    /** @type {any} */ ({
      comparison: () => ({ ...compared, story: script, ...more }),
      ...{ info: () => info, window: () => window, frame, toText: () => "", toLink: (...args) => args },
      ...sides,
    }),
  );
  const said = () => {
    const { pause, caption } = run.frame();
    return pause?.kind === "ask" ? pause.text : caption?.text;
  };
  return { run, said, place: () => [run.at, run.frame().pause?.line] };
}

describe("a side-by-side comparison", () => {
  test("asks for its repeats, unless it has a story, and shows the headline once they have finished", () => {
    expect(begun({ isRepeating: true }).run.frame().isRepeating).toBe(false);

    const story = { steps: [], lines: 0, endsAt: 0 };
    const results = { story, isRepeating: true, difference: { at: 0, text: "Repeating…" } };
    let seeds = 2;
    const { run, said } = begun(results, { repeat: () => --seeds > 0 });
    expect([run.repeat(), said(), run.frame().isRepeating]).toEqual([null, "Repeating…", true]);

    Object.assign(results, { isRepeating: false, difference: { at: 700, text: "It holds." } });
    expect(run.repeat()).toMatchObject(results);
    expect([said(), run.frame().isRepeating]).toEqual(["It holds.", false]);
    expect(run.milestones).toContain(700);
  });

  test("shows each step at its time and stops at story pauses", () => {
    const { run, said, place } = begun();
    expect([said(), ...place()]).toEqual(["caption 0", 0, undefined]);
    expect(run.run(1_000)).toBe(300);
    expect([said(), ...place()]).toEqual(["caption 2", 300, 3]);
    run.proceed();
    expect([said(), ...place()], "the question waits at the same instant").toEqual(["ask 4", 300, 4]);
    expect(() => run.proceed(2)).toThrow("expected an answer from 0 to 1, got 2");
    run.proceed(1);
    expect([run.run(1_000), said()]).toEqual([800, "caption 6"]);
  });

  test("moves between milestones without skipping a story pause", () => {
    const { run, place } = begun();
    const places = ["nextMoment", "nextMoment", "nextMoment", "previousMoment"].map((move) => {
      run[move]();
      return place();
    });
    expect(places).toEqual([
      [300, 3],
      [300, 4],
      [800, 7],
      [300, 3],
    ]);
    run.seekLine(9);
    expect([run.nextMoment(), run.at, run.nextMoment()]).toEqual([true, 2_000, false]);
  });

  test("doesn't reveal an answer before the runs have decided it", () => {
    const { run } = begun({ openAt: 300, passed: 2 });
    run.run(799);
    expect(run.frame().question).toMatchObject({ line: 4, right: null });
    run.run(800);
    expect(run.frame().question).toMatchObject({ line: 4, right: 1 });
  });

  test("opens a link after the pauses the user had passed, and creates such links", () => {
    expect(begun({ openAt: 300 }).place()).toEqual([300, 3]);
    const { run, place } = begun({ openAt: 300, passed: 1 });
    expect(place()).toEqual([300, 4]);
    expect([run.toLink(true), run.toLink()]).toEqual([[300, 1], []]);
  });

  test("counts events in manual mode and summarises the result in a caption", () => {
    const story = { steps: [], lines: 0, endsAt: 0 };
    const { run, said } = begun(
      { story, until: 9, openAt: 2, sentence: "Both lead." },
      { scale: "steps", turns: [3, 4] },
    );
    const places = ["nextMoment", "nextMoment", "step", "previousMoment"].map((move) => {
      run[move]();
      return run.at;
    });
    expect([...places, said(), run.info().byHand]).toEqual([3, 4, 5, 4, "Both lead.", true]);
  });
});
