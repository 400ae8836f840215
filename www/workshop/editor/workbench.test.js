import { beforeEach, expect, test, vi } from "vitest";
import { stubStorage } from "../../engine/testing/fake-storage.js";
import { ProgramError } from "../program/mistake.js";
import { newDraft, passedStages, savedDrafts } from "./drafts.js";
import { RELOAD_MS, Workbench } from "./workbench.js";

const PASSED = { verdict: "passed", seed: 1, schedules: 500, warnings: [] };
const BROKEN = { verdict: "broken", run: "link", failure: { text: "scenario" }, warnings: [] };

beforeEach(() => {
  stubStorage();
  vi.useFakeTimers();
});

/** Opens a program. The words in its source decide whether it has a typo, throws at load or has a bug. */
async function setUp(source, fields = {}) {
  const loaded = [];
  const load = async (program) => {
    if (program.source.includes("throws")) throw new ProgramError({ line: 2, column: 1, message: "thrown" });
    loaded.push(program.source);
    return { violation: program.source.includes("bug") ? {} : null };
  };
  const inspect = async () => ({ warnings: [] });
  const runner = { open: load, replay: load, inspect, pause() {}, close: vi.fn(), isChanged: false };
  const attack = vi.fn(async (program) => (program.source.includes("bug") ? BROKEN : PASSED));
  const checkSyntax = (text) => (text.includes("typo") ? [{ line: 1, column: 1, message: "typo" }] : []);
  const onerror = (_, error) => expect.unreachable(String(error));
  const workbench = new Workbench({ runner, attack, checkSyntax, onchange() {}, onerror });
  await workbench.open(newDraft({ name: "Test", source, stage: "elect", ...fields }));
  const type = async (...versions) => {
    for (const version of versions) workbench.edit(version);
    await vi.advanceTimersByTimeAsync(RELOAD_MS);
  };
  return { workbench, runner, attack, loaded, type };
}

test("every edit is saved at once, but only the last of a burst is loaded", async () => {
  const { workbench, loaded, type } = await setUp("a");
  expect(savedDrafts()).toEqual([]);
  workbench.edit("ab");
  expect(savedDrafts().map(({ source }) => source)).toEqual(["ab"]);
  await type("abc");
  expect(loaded).toEqual(["a", "abc"]);
});

test.each([
  ["typo", 1],
  ["throws", 2],
])("the last good program keeps running after the edit %s", async (source, line) => {
  const { workbench, runner, attack, type } = await setUp("good");
  await type(source);
  await workbench.attack();
  expect([workbench.running.source, workbench.mistakes[0].line]).toEqual(["good", line]);
  expect(runner.close).not.toHaveBeenCalled();
  expect(attack).not.toHaveBeenCalled();
  await type("good");
  expect(workbench.mistakes).toEqual([]);
});

test("attacking or changing stage in a second tab doesn't conflict with edits in the first", async () => {
  const first = await setUp("a");
  await first.type("b");
  const second = await setUp("b", first.workbench.draft);
  await second.workbench.attack();
  await first.type("c");
  await second.workbench.setStage("crashes");
  expect(savedDrafts()).toMatchObject([{ source: "c", stage: "crashes" }]);

  await first.type("d");
  expect([first.workbench.saving, savedDrafts().length]).toEqual(["saved", 1]);
});

test("a program from a link doesn't run until the user agrees, even if they edit it", async () => {
  const { workbench, loaded, type } = await setUp("theirs", { isTrusted: false });
  await type("theirs, edited");
  expect(loaded).toEqual([]);
  await workbench.trust();
  expect(loaded).toEqual(["theirs, edited"]);
});

test("an edit withdraws a pass, and cancels an attack whose result is then ignored", async () => {
  const { workbench, attack, type } = await setUp("a");
  await workbench.attack();
  expect(workbench.passed).toEqual({ seed: 1, schedules: 500 });
  workbench.edit("b");
  expect(workbench.passed).toBeNull();
  attack.mockImplementationOnce(async () => {
    await type("c");
    return PASSED;
  });
  await workbench.attack();
  expect([attack.mock.lastCall[1].signal.aborted, workbench.passed]).toEqual([true, null]);
});

test("a failure is checked again after each edit, and is replayed by the next attack", async () => {
  const { workbench, attack, type } = await setUp("bug");
  await workbench.attack();
  await type("another bug");
  expect(workbench.failure.violation).not.toBeNull();
  await type("fixed");
  expect(workbench.failure.violation).toBeNull();
  await workbench.attack();
  expect([attack.mock.lastCall[1].earlier, workbench.failure]).toEqual([["scenario"], null]);
});

test("nothing is claimed about a failing run that the user has changed", async () => {
  const { workbench, runner, type } = await setUp("bug");
  await workbench.attack();
  runner.isChanged = true;
  await type("fixed");
  expect(workbench.failure).toBeNull();
});

test("a workshop stage is only ticked for code that the user has edited", async () => {
  const { workbench, type } = await setUp("solution", { isWorkshop: true });
  await workbench.attack();
  expect(passedStages()).toEqual([]);
  await type("mine");
  await workbench.attack();
  expect(passedStages()).toEqual(["elect"]);
});

test("a stage loses its tick when the code fails it, and a link's small budget earns none", async () => {
  const { workbench, type } = await setUp("starter", { isWorkshop: true });
  await type("mine");
  await workbench.attack({ seed: 1, schedules: 1 });
  expect(passedStages()).toEqual([]);
  await workbench.attack();
  expect(passedStages()).toEqual(["elect"]);
  await type("bug");
  await workbench.attack();
  expect(passedStages()).toEqual([]);
});

/** Starts an attack that gets its first result, goes on to the next stage, and edits the code there. */
async function goOnEarly() {
  const { workbench, attack, type } = await setUp("starter", { isWorkshop: true });
  await type("mine");
  let end;
  attack.mockImplementationOnce((_, { onFirstResult }) => {
    onFirstResult(1000);
    return new Promise((resolve) => (end = resolve));
  });
  const attacked = workbench.attack();
  await vi.advanceTimersByTimeAsync(0);
  expect([workbench.attacking.clean, workbench.passed, passedStages()]).toEqual([1000, null, []]);
  await workbench.setStage("replicate");
  await type("mine, with a log");
  const finish = (result) => {
    end(result);
    return attacked;
  };
  return { workbench, attack, type, finish };
}

test("after a first result, the search continues in the background and marks its stage as passed", async () => {
  const { workbench, finish } = await goOnEarly();
  expect([...workbench.background.keys()]).toEqual(["elect"]);
  await finish(PASSED);
  expect([passedStages(), workbench.passed, workbench.background.size]).toEqual([["elect"], null, 0]);
});

test("a failure that overturns a first result leaves the next stage alone until it's revisited", async () => {
  const { workbench, attack, finish } = await goOnEarly();
  await finish(BROKEN);
  expect([passedStages(), workbench.failure, workbench.setback.stage]).toEqual([[], null, "elect"]);
  await workbench.revisitSetback();
  expect(attack.mock.lastCall).toMatchObject([{ stage: "elect" }, { earlier: ["scenario"] }]);
  expect(workbench.setback).toBeNull();
});

test("an earlier stage's search can be cancelled, and then earns no tick", async () => {
  const { workbench, attack, finish } = await goOnEarly();
  workbench.cancelBackground("elect");
  expect([attack.mock.lastCall[1].signal.aborted, workbench.background.size]).toEqual([true, 0]);
  await finish(PASSED);
  expect(passedStages()).toEqual([]);
});

test("going back to a stage returns to its search, but only with the code that it's attacking", async () => {
  const { workbench, type, finish } = await goOnEarly();
  await workbench.setStage("elect");
  expect([workbench.attacking, workbench.background.size]).toEqual([null, 1]);

  await workbench.setStage("replicate");
  await type("mine");
  await workbench.setStage("elect");
  expect([workbench.attacking.clean, workbench.background.size]).toEqual([1000, 0]);
  await finish(PASSED);
  expect([passedStages(), workbench.passed.schedules]).toEqual([["elect"], 500]);
});
