import { expect, test } from "vitest";
import { Run, scenarios } from "../../../tests/javascript/engines.js";
import { DirectEngine } from "../../engine/direct.js";
import { pictureOf, readPicture } from "../../package/cli/picture.js";
import { withDiagram } from "../pictures/diagram.js";
import { storyMoments } from "../pictures/story-moments.js";
import { rowText } from "./labels.js";
import { layoutOf } from "./layout.js";
import { emphasisOf } from "./shapes.js";
import { DiagramSource, storyEndOf } from "./source.js";

const ELECTION = "fire n1 election\nrun 150ms";

/** Plays a script with three Raft servers for some milliseconds. */
function played(script, ms) {
  const run = Run.fromText(`consensus 1\nprotocol raft\nservers 3\nnetwork latency 10ms..10ms\n${script}\n`);
  run.run(ms * 1000);
  return run;
}

const historyOf = (run, limit = 400, token = "") => run.diagramEvents(run.frame().position, limit, token);

function rowsOf(run, { limit, focus } = {}) {
  const info = run.info();
  const { rows } = layoutOf(historyOf(run, limit), info, 640, focus);
  return rows.filter(({ note, arrows }) => note || arrows.length > 0).map((row) => rowText(row, info));
}

test("a broadcast and its replies share rows, under the scenario's names, and heartbeats fold", () => {
  expect(
    rowsOf(played(`names A B C\n${ELECTION}\ncrash n3\nsubmit c1 -> n1 set x=1`, 900)),
  ).toMatchInlineSnapshot(`
    [
      "A: candidate, term 1",
      "A to B, C: RequestVote term 1",
      "B to A: vote",
      "A: leader, term 1",
      "C to A: vote",
      "A to B, C: AppendEntries index 1 no-op",
      "B, C to A: stored index 1",
      "C: crashes",
      "c1 to A: x=1",
      "A to B, C (lost): AppendEntries index 2 x=1",
      "B to A: stored index 2",
      "A: commits x=1",
      "A to c1: saved",
      "7 heartbeats",
    ]
  `);
});

test("a stale leader steps down and discards its entry", () => {
  const script = `auto-retry off\n${ELECTION}\npartition n1 | n2 n3\nsubmit c1 -> n1 set x=1\nrun 2s\nheal`;
  const notes = [
    "partition: n1 | n2 n3",
    "c1: gives up",
    "the network heals",
    "n1: steps down",
    "n1: discards x=1",
  ];
  expect(rowsOf(played(script, 2_600)).filter((row) => notes.includes(row))).toEqual(notes);
});

test("a committed read isn't gold, as a write is", () => {
  const run = played(`${ELECTION}\nsubmit c1 -> n1 set x=1\nrun 100ms\nsubmit c1 -> n1 get x`, 500);
  const chips = layoutOf(historyOf(run), run.info(), 640).rows.flatMap(({ note }) => note?.chips ?? []);
  expect(chips).toMatchObject([
    { text: "x=1", isNeutral: false },
    { text: "get x", isNeutral: true },
  ]);
});

test("a message that the network duplicates is marked as a copy", () => {
  const rows = rowsOf(played("fire n1 election\nduplicate RequestVote n1->n2", 1));
  expect(rows.at(-1)).toBe("n1 to n2 (in flight): RequestVote term 1 (copy)");

  const byLink = rowsOf(played("run 1ms\nnetwork all duplicate 100%\nfire n1 election", 2));
  expect(byLink.slice(1).map((row) => row.split(": ")[1])).toEqual([
    "RequestVote term 1",
    "RequestVote term 1 (copy)",
  ]);
});

test("a disk is marked when it hangs and when it recovers, but not when it's slow", () => {
  const rows = rowsOf(played("disk n1 5ms..9ms\ndisk n2 hangs\nrun 1ms\ndisk n2 sync", 2));
  expect(rows).toEqual(["n2: disk hangs", "n2: disk recovers"]);
});

test("a wiped disk isn't drawn as a plain crash", () => {
  expect(rowsOf(played("wipe n2", 1))).toContain("n2: disk wiped");
});

test.each([
  ["paxos", "two-proposers-can-outbid", /Nack 1\.1, promised \d\.\d/],
  ["multi-paxos", "a-hole-is-filled", /Accept 1\.1 slot 2 y=2/],
  ["zab", "which-transaction-will-be-deleted", /TRUNC to \(1,2\), then add x=4/],
])(
  "a message's label in %s includes the fields that are needed to read it correctly",
  (protocol, lesson, label) => {
    const run = Run.fromText(
      scenarios(`www/lessons/${protocol}`).find(({ path }) => path.includes(lesson)).text,
    );
    run.seekLine(run.info().story.at(-1).line);
    expect(rowsOf(run).join("\n")).toMatch(label);
  },
);

/** Plays an election, a crash and a write, with a caption in place of some of the letters. */
function story(letters, wait = "at") {
  const script = `${ELECTION}\nA\n${wait} 200ms\ncrash n3\nB\n${wait} 400ms\nsubmit c1 -> n1 set x=1\nC\nrun 50ms\nD`;
  return played(
    script.replace(/^[A-D]$/gm, (letter) => (letters.includes(letter) ? `caption "${letter}"` : "")),
    900,
  );
}

test.each([
  ["the election that its first step is about", "ABCD", "at", ["n1: candidate, term 1"]],
  ["its first step, below the state at that time", "BCD", "at", ["n1: leader, term 1", "n3: crashes"]],
  ["a request", "CD", "run", ["n1: leader, term 1", "n3: down", "c1 to n1: x=1"]],
  ["the sequence of actions that its first caption sums up", "BCD", "run", ["n1: candidate, term 1"]],
  ["the beginning if it has a single caption", "D", "at", ["n1: candidate, term 1"]],
])("a story's diagram starts with %s", (_, letters, wait, rows) => {
  expect(rowsOf(story(letters, wait)).slice(0, rows.length)).toEqual(rows);
});

test("a story is fetched in advance, and the user can still go back before its start", async () => {
  const run = story("CD");
  const [info, last] = [run.info(), run.frame()];
  const { storyStart } = historyOf(run);
  const remote = { do: async (method, ...args) => run[method](...args) };
  const player = { info, run: remote, frame: last, visited: { steps: storyStart + 1 } };
  const survey = { steps: [{ frame: last }] };
  const source = Object.assign(new DiagramSource(), { storyEnd: storyEndOf(player, survey) });

  const whole = [storyStart, last.position];
  for (const [position, range] of [
    [storyStart + 1, whole],
    [3, [1, storyStart]],
    [storyStart, whole],
  ]) {
    player.frame = { ...last, position };
    expect(source.isStale(player)).toBe(true);
    await source.fetch(player, false);
    expect(source.isStale(player)).toBe(false);
    expect([0, -1].map((n) => source.history.events.at(n).position)).toEqual(range);
  }
  expect(storyEndOf({ ...player, info: { ...info, story: [{ kind: "ask" }] } }, survey)).toBe(0);
});

test("stepping onto a heartbeat unfolds its round", () => {
  const run = played(ELECTION, 900);
  expect(rowsOf(run, { focus: run.frame().position }).slice(-2)).toEqual([
    "n1 to n2, n3: AppendEntries term 1",
    "n2, n3 to n1: ok",
  ]);
});

test("a long run starts with a row for its earlier events", () => {
  expect(rowsOf(played(ELECTION, 9_000), { limit: 4 })).toContain("earlier events");
});

test("the engine continues from an earlier result, unless the run has since branched before it", () => {
  const run = played(ELECTION, 200);
  const first = historyOf(run);
  run.act("cut n1->n2");
  const second = historyOf(run, 400, first.token);
  run.run(400_000);
  const third = historyOf(run, 400, second.token);
  expect([first, second, third].flatMap(({ events }) => events)).toEqual(historyOf(run).events);

  run.seek(first.events.at(-1).position);
  run.act("cut n1->n3");
  expect(historyOf(run, 400, second.token).isContinuation).toBe(false);
});

test("each half of a story with a restored ending has its own diagram", async () => {
  const { text } = scenarios("www/content/rules/raft").find(({ path }) => path.includes("keep-what-matches"));
  const engine = new DirectEngine(Run, Run.fromText(text));
  const steps = await storyMoments(engine);
  const { diagram } = await withDiagram({ messages: true }, engine, steps);

  const discards = steps.map(({ moment }) =>
    JSON.stringify(diagram(moment, { w: 640, h: 4_000 })).includes("discards"),
  );
  expect(discards).toContain(true);
  expect(discards.at(-1)).toBe(false);
});

test("the picture command saves the whole diagram, with its rows as text", async () => {
  const { where, appearance } = readPicture(["run", "--diagram", "--at", "100ms"]);
  const svg = await pictureOf({ Run }, played(ELECTION, 0), where, appearance);
  expect(svg).toContain("<desc>n1: candidate, term 1\nn1 to n2, n3: RequestVote term 1\n");
  expect(svg).not.toMatch(/var\(|undefined|NaN/);
});

test("at a story's step, the emphasis reaches back to the previous step", () => {
  const run = played(
    `${ELECTION}\ncaption "One."\nstop\nsubmit c1 -> n1 set x=1\nrun 50ms\ncaption "Two."\nstop`,
    0,
  );
  const info = run.info();
  const [first, second] = info.story
    .filter(({ kind }) => kind === "caption")
    .map(({ line }) => {
      run.seekLine(line);
      return run.frame();
    });

  expect(first.position).toBeLessThan(second.position);
  expect(emphasisOf(historyOf(run), second, info)).toMatchObject({
    since: first.position,
    position: second.position,
  });
});

test.each([
  ["local", ["c1 to n1: get x", "n1 to c1: wrong: 1"]],
  ["read-index", ["n1 to n2 (lost), n3 (lost): still leader? AppendEntries", "c1: no answer"]],
])("with reads %s, a stale leader's rows say what became of a read", (reads, rows) => {
  const script = `clients 2\nauto-retry off\noption reads ${reads}\n${ELECTION}\nsubmit c1 -> n1 set x=1\nrun 100ms
    partition n1 c1 | n2 n3 c2\nrun 2s\nsubmit c2 -> leader set x=2\nrun 100ms\nsubmit c1 -> n1 get x`;
  expect(rowsOf(played(script, 3000))).toEqual(expect.arrayContaining(rows));
});
