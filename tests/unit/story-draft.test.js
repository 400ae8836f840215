// The stories that Share proposes, tried on the real engine.

import { expect, test } from "vitest";
import { PROTOCOLS } from "../../www/content/protocols.js";
import { DirectEngine } from "../../www/engine/direct.js";
import { freshCluster } from "../../www/playground/sandbox/fresh-cluster.js";
import { Draft } from "../../www/playground/share/story/draft.js";
import {
  cutAt,
  isPlainStory,
  renamed,
  settingsOf,
  storyText,
  withoutStory,
} from "../../www/playground/share/story/script.js";
import { storyMoments } from "../../www/views/pictures/story-moments.js";
import { plainText } from "../../www/views/player/commands.js";
import { MAX_STEPS, MIN_STEPS } from "../../www/views/player/story/key-steps.js";
import { Run, scenarios, toScriptEnd } from "./engines.js";

const isFull = process.env.CAMPAIGN === "full";
const RUNS = isFull ? 200 : 12;

const engine = new DirectEngine(Run);
const captionsOf = ({ steps }) => steps.map(({ caption }) => caption);
const propose = (run, earlier) => Draft.propose(engine, run.text(), run.frame(), earlier);

/** Partitions the cluster and writes on both sides. */
function splitRun() {
  const run = Run.fromText(freshCluster("raft"));
  run.run(1_000_000);
  run.act("partition n4 n5 c1 | n1 n2 n3 c2");
  run.act("submit c1 -> n5 set x=1");
  run.run(2_400_000);
  run.act("submit c2 -> n3 set x=2");
  run.run(3_000_000);
  return run;
}

/** Acts two to five times, at seeded moments. */
function seededRun(seed) {
  let state = seed * 7_919 + 1;
  const below = (count) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % count;
  };

  const run = Run.fromText(
    freshCluster(PROTOCOLS[seed % PROTOCOLS.length].key).replace(/seed \d+/, `seed ${seed}`),
  );
  for (let n = 0, count = 2 + below(4); n < count; n += 1) {
    run.run(run.frame().at + (300 + below(900)) * 1_000);
    const { nodes, cuts } = run.frame();
    const { name, up } = nodes[below(nodes.length)];
    const write = `submit c${1 + below(2)} set x=${n + 1}`;
    const fault = [`${up ? "crash" : "restart"} ${name}`, cuts.length > 0 ? "heal" : `partition ${name}`][
      below(2)
    ];
    const isIdle = run.frame().clients.every(({ ops }) => ops.every(({ outcome }) => outcome !== "pending"));
    run.act(isIdle && (n === 0 || below(2) === 0) ? write : fault);
  }
  return run;
}

test("the classic partition becomes a story about two leaders and the write that survived", async () => {
  const run = splitRun();
  run.act("heal");
  const draft = await propose(run);

  expect(draft.title).toBe("Raft: a partition, two leaders and a discarded write");
  expect(captionsOf(draft)).toEqual([
    "n5 is the leader of term 1. n5 won with 3 of 5 votes.",
    expect.stringMatching(/^n4 and n5 were partitioned from the rest\./),
    "n5 can't commit x=1: it reaches only 2 of 5.",
    expect.stringMatching(/^Two leaders, but only n3 can commit\./),
    "n3 committed x=2 at index 3, acknowledged by 3 of 5.",
    expect.stringMatching(/^The partition healed\./),
    "x=2 survived. x=1 was discarded.",
  ]);
  expect(draft.steps.map(({ looks }) => looks)).toEqual([
    [expect.stringMatching(/^look group "3 of 5 votes"( n\d){3}$/)],
    ["look n4", "look n5"],
    ["look n5"],
    [expect.stringMatching(/^look group "3 of 5 votes" n1 n2 n3$/)],
    ["look entry 3"],
    [],
    [expect.stringMatching(/^look n[45]$/)],
  ]);
});

test.each(Array.from({ length: RUNS }, (_, n) => n + 1))(
  "the story of run %i replays its events, in the engine's own words and without repeats",
  async (seed) => {
    const run = seededRun(seed);
    const draft = await propose(run);
    const moments = new Set(draft.events.map(({ position }) => position)).size;
    expect(draft.steps.length).toBeLessThanOrEqual(MAX_STEPS);
    if (moments >= MAX_STEPS) expect(draft.steps.length).toBeGreaterThanOrEqual(MIN_STEPS);
    expect(new Set(captionsOf(draft)).size).toBe(draft.steps.length);

    await engine.open({ text: await draft.text(engine) });
    const steps = await storyMoments(engine);
    expect(steps.map(({ moment }) => moment.frame.position)).toEqual(
      draft.steps.map(({ position }) => position),
    );

    for (const { caption, moment } of steps) {
      run.seek(moment.frame.position);
      const { headline, events } = run.feed(0, 5);
      const moments = run.moments(moment.frame.position - 1, moment.frame.position).map(({ text }) => text);
      const said = [
        ...moments,
        headline.titleParts,
        headline.body,
        ...events.map(({ sentence }) => sentence),
      ].map(plainText);
      for (const sentence of caption.split(/(?<=\.) /).filter((one) => !one.startsWith("The time is ")))
        expect(said.join(" ")).toContain(sentence);
    }
    const end = steps.at(-1).moment.frame.position;
    expect(engine.run.lines(0, end)).toEqual(run.lines(0, end));
  },
);

test("an author's words stay text, and a shared story can be edited again", async () => {
  const draft = await propose(splitRun());
  const words = 'A "quote", a \\ and {leader}.\nstop $& # not a comment';
  draft.rename(words);
  draft.reword(1, words);
  draft.remove(0);
  await draft.add(engine, draft.events[0]);

  const shared = Run.fromLink(Run.fromText(await draft.text(engine)).link(false));
  expect(isPlainStory(shared.info().story, shared.text())).toBe(true);
  const reopened = await Draft.reopen(engine, shared.text());
  const oneLine = words.replace("\n", " ");
  expect(reopened.title).toBe(oneLine);
  expect(reopened.steps).toEqual(draft.steps.with(1, { ...draft.steps[1], caption: oneLine }));

  reopened.reword(1, "Better.");
  await engine.open({ text: await reopened.text(engine) });
  expect(captionsOf({ steps: await storyMoments(engine) })).toEqual(captionsOf(draft).with(1, "Better."));
});

test("edits are kept when the run goes on, and steps are proposed for what is new", async () => {
  const run = splitRun();
  const first = await propose(run);
  first.reword(0, "Mine.");
  run.run(5_000_000);
  run.act("heal");

  const captions = captionsOf(await propose(run, first));
  expect(captions.slice(0, first.steps.length)).toEqual(captionsOf(first));
  expect(captions.at(-1)).toBe("x=2 survived. x=1 was discarded.");
});

test("edits before an action in the past are kept, unless the runs have nothing in common", async () => {
  const run = splitRun();
  const first = await propose(run);
  first.reword(1, "Mine.");
  run.seek(first.steps[2].position);
  run.act("crash n5");

  const captions = captionsOf(await propose(run, first));
  expect(captions.slice(0, 4)).toEqual([
    ...captionsOf(first).slice(0, 3),
    expect.stringMatching(/^n5 crashed/),
  ]);

  const other = Run.fromText(freshCluster("raft"));
  other.run(1_500_000);
  other.act("crash n1");
  expect((await propose(other, first)).title).not.toBe(first.title);
});

test.each([2, 4])("acting at step %i of a shared story keeps its steps so far", async (count) => {
  const draft = await propose(splitRun());
  draft.rename("My title");
  draft.reword(count - 1, "Mine.");
  const run = Run.fromText(await draft.text(engine));
  run.seekLine(run.info().story[2 * count - 1].line);
  run.act("crash n1");

  const resumed = await Draft.resume(engine, run.text(), run.frame());
  expect(resumed.title).toBe("My title");
  expect(resumed.steps.slice(0, count)).toEqual(draft.steps.slice(0, count));
  expect(resumed.steps[count].caption).toMatch(/^n1 crashed/);
});

test("a story can stop after every event, even within one wait or one `deliver all`", async () => {
  const script =
    "fire n1 election\ndeliver all\nrun 40ms\nsubmit c1 set x=1\nuntil n1.commit >= 2 within 1s\n";
  const run = Run.fromText(`consensus 1\nprotocol raft\nservers 3\n${script}`);
  const cursors = [];
  const fingerprints = [];
  while (cursors.length < 30 && run.step()) {
    const { at, position } = run.frame();
    cursors.push({ at, position });
    fingerprints.push(run.fingerprint());
  }

  const pieces = await cutAt(engine, run.text(), cursors);
  const steps = cursors.map(() => ({ caption: "A step.", looks: [] }));
  const story = Run.fromText(storyText(pieces, "Every event", steps));
  const stops = story.info().story.filter(({ kind }) => kind === "stop");

  const fingerprintAt = ({ line }) => {
    story.seekLine(line);
    return story.fingerprint();
  };
  expect(stops.map(fingerprintAt)).toEqual(fingerprints);
});

test("a setting or the commit of a no-op is never a step", async () => {
  const run = Run.fromText("consensus 1\nprotocol raft\noption snapshot-after 3\n");
  run.run(1_000_000);
  run.act(`crash ${run.frame().nodes.find(({ kind }) => kind === "leading").name}`);

  const { steps } = await propose(run);
  expect(captionsOf({ steps }).join(" ")).not.toMatch(/option|no-op/);
  expect([steps[0], steps.at(-1)].map(({ looks }) => looks[0])).toEqual(
    Array(2).fill(expect.stringMatching(/^look group "2 of 3 votes"/)),
  );
});

test("an election explains itself, from the opening state to the deciding vote", async () => {
  const run = Run.fromText(freshCluster("raft", 3));
  run.run(1_500_000);
  expect(captionsOf(await propose(run))).toEqual([
    expect.stringMatching(/^3 servers start/),
    expect.stringMatching(/^n2 timed out/),
    expect.stringMatching(/n3 votes for n2/),
    expect.stringMatching(/^n2 is the leader of term 1/),
  ]);
});

test("a single write explains itself, up to the followers learning of its commit", async () => {
  const run = Run.fromText(freshCluster("raft", 3));
  run.run(1_500_000);
  run.act("submit c1 -> n2 set key=value");
  const draft = await propose(run);

  expect(draft.title).toBe("Raft: a committed write");
  expect(captionsOf(draft).slice(1)).toEqual([
    "c1 submitted key=value to n2.",
    expect.stringMatching(/^n2 stores c1's command/),
    expect.stringMatching(/^n[13] stores n2's entries/),
    expect.stringMatching(/^n2 committed key=value/),
    expect.stringMatching(/^n2 tells c1/),
    expect.stringMatching(/^n2 tells n[13] that entries up to 2 are committed/),
  ]);
});

test("simultaneous faults share a step, and a re-elected server isn't a new leader", async () => {
  const run = Run.fromText(freshCluster("raft", 3));
  run.run(1_628_269);
  run.act("cut n3<->n1");
  run.act("cut n3<->n2");
  run.run(2_831_570);
  run.act("submit c2 -> n2 set x=1");
  run.run(3_228_230);
  run.act("heal");
  const draft = await propose(run);

  expect(captionsOf(draft).filter((caption) => /\bcut\./.test(caption))).toEqual(["2 links were cut."]);
  expect(captionsOf(draft)).toContainEqual(expect.stringMatching(/^n2 is the leader of term [2-9]\. n2 won/));
  expect(draft.title).toBe("Raft: a cut link, an election and a committed write");
});

test("a crowded story keeps the steps that its title names", async () => {
  const run = splitRun();
  run.act("heal");
  for (let n = 0; n < 8; n += 1) {
    run.run(3_500_000 + n * 200_000);
    run.act(n % 2 === 0 ? "crash n1" : "restart n1");
  }
  const draft = await propose(run);

  expect(draft.title).toBe("Raft: a partition, two leaders and a discarded write");
  expect(captionsOf(draft).join(" ")).toMatch(/were partitioned.*Two leaders.*x=1 was discarded/);
});

test("a pasted direction mark doesn't stop a story from opening", async () => {
  const draft = await propose(splitRun());
  draft.reword(0, "המנהיג n5\u200f מנותק");
  expect(Run.fromText(await draft.text(engine)).info().story[0].text).toBe("המנהיג n5 מנותק");
});

test("a lesson has the same events without its story", () => {
  const lessons = scenarios("www/lessons").filter(
    ({ text }, n) => !/^compare /m.test(text) && (isFull || n % 12 === 0),
  );
  for (const { path, text } of lessons) {
    const lesson = Run.fromText(text);
    const bare = Run.fromText(withoutStory(lesson.text()));
    const count = Math.min(toScriptEnd(lesson), toScriptEnd(bare));
    expect(bare.info().story, path).toEqual([]);
    expect(toScriptEnd(lesson) - count, path).toBeLessThanOrEqual(1);
    expect(bare.lines(0, count), path).toEqual(lesson.lines(0, count));
  }
});

test("naming the servers changes neither a run's settings nor the moment that its link opens at", async () => {
  const run = splitRun();
  const shared = await renamed(engine, run.shared("Split", "n5 is cut off."), ["A", "B", "C", "D", "E"]);
  expect(settingsOf(shared.text)).toBe(settingsOf(run.text()));

  const opened = Run.fromLink(shared.here);
  const { at, position } = run.frame();
  expect(opened.info()).toMatchObject({ title: "Split", labels: ["A", "B", "C", "D", "E"] });
  expect(opened.frame()).toMatchObject({ at, position, caption: { text: "n5 is cut off." } });
  expect(Run.fromLink(shared.whole).info().openAt).toBeFalsy();
});
