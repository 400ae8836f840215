import { expect, test, vi } from "vitest";
import { connectTo, openPlayer } from "../../../tests/javascript/player/open-player.js";
import { SAMPLE, SampleRun } from "../../engine/testing/sample-run.js";

function player(run = SampleRun, text = SAMPLE) {
  return openPlayer(connectTo(run), text);
}

async function ticks(one, count, ms = 16) {
  for (let n = 0; n < count; n++) await one.tick(ms);
}

/** Returns the ranges of the run's history that the player requests. */
async function rangesOf(one) {
  const requests = vi.spyOn(one.run, "all");
  await one.run.refresh();
  return requests.mock.lastCall[0].map(([, args]) => args.slice(0, 2));
}

test("time only advances while playing and not held", async () => {
  const one = await player();
  await ticks(one, 3);
  expect(one.at).toBe(0);
  one.play();
  await ticks(one, 10);
  const at = one.at;
  expect(at).toBeGreaterThan(0);
  one.hold("menu");
  await ticks(one, 10);
  expect(one.at).toBe(at);
  one.release("menu");
  await ticks(one, 1);
  expect(one.at).toBeGreaterThan(at);
});

test("the speed setting scales playback", async () => {
  const slow = await player();
  const fast = await player();
  fast.setSpeed(4);
  for (const one of [slow, fast]) {
    await one.move((cursor) => cursor.seekTime(140_000));
    one.play();
    await ticks(one, 10);
  }
  expect(fast.at - 140_000).toBeCloseTo(4 * (slow.at - 140_000), -2);
});

test("next and previous move between moments and stop playback", async () => {
  const one = await player();
  one.play();
  await one.move((cursor) => cursor.next());
  expect(one.isPlaying).toBe(false);
  const first = one.at;
  expect(first).toBeGreaterThan(0);
  await one.move((cursor) => cursor.next());
  const furthest = one.at;
  expect(furthest).toBeGreaterThan(first);
  await one.move((cursor) => cursor.previous());
  expect(one.at).toBe(first);
  await one.seek(0);
  expect(one.at).toBe(0);
  await one.move((cursor) => cursor.last());
  expect(one.at).toBe(furthest);
});

test("playback stops where the run stops", async () => {
  const one = await player(SampleRun, `${SAMPLE}stop\n`);
  one.setSpeed(8);
  one.play();
  await ticks(one, 400, 100);
  expect(one.isPlaying).toBe(false);
  expect(one.at).toBe(2_000_000);
});

test("an action keeps playback running and discards the visited future", async () => {
  const one = await player();
  await one.move((cursor) => cursor.seekTime(900_000));
  await one.move((cursor) => cursor.seekTime(300_000));
  expect(one.visited.time).toBe(900_000);
  one.play();
  await one.move((cursor) => cursor.act(["crash", ["n1"]]));
  expect(one.isPlaying).toBe(true);
  expect(one.visited.time).toBe(300_000);
});

test("pausing during a navigation leaves the run paused at the destination", async () => {
  for (const halts of [false, true]) {
    const one = await player();
    if (one.info) one.info.story = []; // otherwise this run would already be at its end
    const led = one.playFrom((cursor) => cursor.seekTime(300_000));
    if (halts) one.pause();
    await led;
    expect(one.isPlaying).toBe(!halts);
    expect(one.at).toBe(300_000);
  }
});

test("a manual-mode run opens on the step scale", async () => {
  class ByHand extends SampleRun {
    info() {
      return { ...super.info(), byHand: true };
    }
  }
  const one = await player(ByHand);
  expect(one.scale).toBe("steps");
  one.play();
  await ticks(one, 20, 100);
  expect(one.frame?.caption?.moment).toBeGreaterThan(0);
});

test("a link opens at the moment it specifies", async () => {
  class Linked extends SampleRun {
    static fromText(text) {
      const run = SampleRun.fromText(text);
      run.seekTime(330_000); // the engine opens a link at the moment it specifies
      return run;
    }
  }
  expect((await player(Linked)).at).toBe(330_000);
});

test("the story's pending action stays hidden on the timeline", async () => {
  let pause = null;
  class Pausing extends SampleRun {
    frame() {
      return { ...super.frame(), pause };
    }
  }
  const one = await player(Pausing);

  for (const [at, isPaused, shown] of [
    [514_000, true, 513_999],
    [489_000, false, 513_999],
    [514_000, false, 514_000],
  ]) {
    pause = isPaused ? {} : null;
    await one.move((cursor) => cursor.seekTime(at));
    expect(await rangesOf(one)).toEqual([[0, shown]]);
  }
});

test("End goes to the end of a manual-mode run, and otherwise to the last visited moment", async () => {
  class Scripted extends SampleRun {
    info() {
      return { ...super.info(), byHand: true };
    }
    run(until) {
      this.seek(12); // the whole script runs without any time passing
      return until;
    }
  }
  const byHand = await player(Scripted);
  await byHand.move((cursor) => cursor.last());
  expect(byHand.frame?.position).toBe(12);
  const timed = await player();
  await timed.move((cursor) => cursor.seekTime(300_000));
  await timed.seek(0);
  await timed.move((cursor) => cursor.last());
  expect(timed.at).toBe(300_000);
});

test("leaving a branch of a run without a story offers no story to return to", async () => {
  class Narrated extends SampleRun {
    frame() {
      return { ...super.frame(), onStory: false, storyWaits: true };
    }
  }
  class Free extends Narrated {
    info() {
      return { ...super.info(), story: [] };
    }
  }
  expect((await player(Free)).frame?.storyWaits).toBe(false);
  expect((await player(Narrated)).frame?.storyWaits).toBe(true);
});

test("dragging the playhead skips the positions that a later one has overtaken", async () => {
  const one = await player();
  const requests = vi.spyOn(one.run, "request");
  await Promise.all([3_000, 4_000, 5_000].map((at) => one.scrub(at)));
  expect(requests.mock.calls).toEqual([[["seekTime", [5_000]]]]);
});
