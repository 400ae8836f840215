import { expect, test } from "vitest";
import { sampleRun } from "../../engine/testing/sample-run.js";
import { eventStrokes, timelineStrokes } from "./diagram.js";

const run = sampleRun();
run.seekTime(600_000);
const none = new Float64Array();
const EMPTY = { lanes: none, marks: none, comb: none, messages: none, beats: none };

/** Returns a default chart with the given overrides. */
const chart = (more) => ({
  ...{ info: run.info(), width: 1000, top: 30, row: 30 },
  ...{ from: 0, to: 1_000_000, at: 900_000, scale: "time", ...more },
});
const textsOf = (strokes) => strokes.flatMap((stroke) => (stroke.kind === "text" ? [stroke.text] : []));

test("a lost message ends short of its recipient's lane, and future actions aren't shown", () => {
  const drawn = (at) => timelineStrokes(chart({ window: run.window(0, at, 800, "time"), to: 1_500_000, at }));
  const strokes = drawn(600_000);
  expect(textsOf(strokes)).toEqual(
    expect.arrayContaining(["t1 leads", "2 committed", "partition n4 n5", "x=1 is saved ✓"]),
  );
  expect(textsOf(drawn(450_000)).some((text) => text.startsWith("partition"))).toBe(false);
  const crosses = strokes.filter(
    (stroke) => stroke.kind === "line" && stroke.colour === "red" && stroke.x1 !== stroke.x2,
  );
  const lanes = [45, 75, 105, 135, 165];
  for (const { y1, y2 } of crosses)
    for (const lane of lanes) expect(Math.abs((y1 + y2) / 2 - lane)).toBeGreaterThan(4);
});

test("with thousands of terms, only as many as fit are drawn, always including the last", () => {
  const terms = Array.from({ length: 20_000 }, (_, n) => [0, n, n + 1, n + 1, 2, 0, 0, 1]);
  const to = terms.length;
  const window = { ...run.window(0, to, 800, "time"), ...EMPTY, lanes: Float64Array.from(terms.flat()) };
  const strokes = eventStrokes(chart({ window, width: 800, to, at: to }));
  const lanes = strokes.filter(({ kind }) => kind === "line");
  expect(lanes.length).toBeGreaterThan(800);
  expect(lanes.length).toBeLessThan(4_000);
  expect(lanes.at(-1).x2).toBe(800);
});

test("a message in flight is drawn up to the playhead", () => {
  const messages = Float64Array.from([1, 0, 1, 100_000, 200_000, 0, 2, 0]);
  const window = { ...run.window(0, 150_000, 800, "time"), ...EMPTY, ops: [], messages };
  const [line, ...more] = eventStrokes(chart({ window, at: 150_000 }));
  expect([line.x1, line.y1, line.x2, line.y2, more.length]).toEqual([100, 45, 150, 60, 0]);
  const [arrived, head] = eventStrokes(chart({ window, at: 200_000 }));
  expect([arrived.x2, arrived.y2, head.kind]).toEqual([200, 75, "dot"]);
  const open = { ...window, from: 0, to: 3, messages: Float64Array.from([1, 0, 1, 1, 1, 8, 2, 0]) };
  const steps = chart({ window: open, scale: "steps", to: 10, at: 3 });
  const [half, ...rest] = eventStrokes(steps);
  // The arrival time is unknown, so the message is drawn as if it arrived next.
  const length = 200 / 236;
  expect([half.x1, half.y1, half.x2, half.y2, rest.length]).toEqual([100, 45, 300, 45 + 30 * length, 0]);
  const [way, end] = timelineStrokes(steps)
    .filter(({ colour }) => colour === half.colour)
    .slice(1);
  expect([way.x2, way.y2], "a dotted line continues from there").toEqual([half.x2, half.y2]);
  expect([way.x1, way.y1, end.x, end.y], "to the recipient").toEqual([336, 75, 336, 75]);
});

test("a server's point of view doesn't show messages still in flight to it", () => {
  const drawnFor = (place, flags) => {
    const window = { ...run.window(0, 3, 800, "steps"), ...EMPTY, ops: [] };
    window.messages = Float64Array.from([1, 0, 1, 1, 1, flags, 2, 0]);
    const pointOfView = { place, heard: new Map() };
    const strokes = eventStrokes(chart({ window, scale: "steps", to: 10, at: 3.5, pointOfView }));
    const covered = strokes.findLastIndex(({ kind }) => kind === "box");
    return strokes.slice(covered).filter(({ kind }) => kind === "line").length;
  };
  const arrived = 0;
  const inFlight = 8;
  expect([drawnFor("n2", arrived), drawnFor("n2", inFlight), drawnFor("n1", inFlight)]).toEqual([1, 0, 1]);
});

test("on the step scale, an action is drawn at the same position as its effect", () => {
  const actions = [{ at: 0, position: 10, text: "crash n1", refused: "" }];
  const window = { ...run.window(0, 60, 800, "steps"), actions };
  const strokes = timelineStrokes(chart({ window, width: 800, to: 100, at: 60.5, scale: "steps" }));
  const crash = strokes.find(({ kind, text }) => kind === "text" && text === "crash n1");
  expect(crash?.x, "the tenth event, a little to the right").toBe(84);
});

test("an operation's label avoids the client's other operations, or is omitted", () => {
  const op = (from, to) => ({ client: 1, from, to, text: "set x=1", outcome: "ok" });
  const wordsAt = (...ops) =>
    eventStrokes(chart({ window: { ...run.window(0, 900_000, 1000, "time"), ...EMPTY, ops } }))
      .filter(({ kind }) => kind === "text")
      .map(({ x, align }) => [x, align].join(" ").trim());
  const short = op(300_000, 320_000);
  expect(wordsAt(short)).toEqual(["324"]);
  expect(wordsAt(short, op(600_000, 800_000))).toEqual(["324", "605"]);
  expect(wordsAt(short, op(350_000, 800_000))).toEqual(["296 right", "355"]);
  expect(wordsAt(op(100_000, 290_000), short, op(330_000, 800_000))).toEqual(["105", "335"]);
  expect(wordsAt(op(880_000, null))).toEqual(["876 right"]);
  expect(wordsAt(op(100_000, 870_000), op(880_000, null))).toEqual(["105"]);
});

test("a false reply is red", () => {
  const read = { text: "get x", kind: "get", key: "x", outcome: "ok", reply: "1", replyKind: "value" };
  const op = { client: 1, seq: 2, from: 100_000, to: 300_000, ...read };
  const window = { ...run.window(0, 900_000, 1000, "time"), ops: [op] };
  const saysOf = (wrong) =>
    eventStrokes(chart({ window, wrong })).find(({ text }) => text?.startsWith("x is 1"));
  expect(saysOf([])).toMatchObject({ text: "x is 1 ✓", colour: "ink" });
  expect(saysOf([{ client: "c1", seq: 2 }])).toMatchObject({ text: "x is 1 ✕", colour: "red" });
});

test("a client's operations appear in its lane on both scales", () => {
  const texts = (scale, to, at) =>
    textsOf(timelineStrokes(chart({ window: run.window(0, at, 800, scale), to, at, scale })));
  expect(texts("time", 1_500_000, 600_000)).toContain("x=1 is saved ✓");
  expect(texts("steps", 150, 60)).toContain("x=1 is saved ✓");
});

test("a refusal isn't drawn in its term's colour", () => {
  const reply = 1;
  const refusal = 1 + 16;
  const messages = Float64Array.from(
    [reply, refusal].flatMap((flags, id) => [id, 0, 1, 100_000, 200_000, flags, 2, 0]),
  );
  const window = { ...run.window(0, 300_000, 800, "time"), messages, marks: none };
  const strokes = timelineStrokes(chart({ window, at: 300_000 }));
  const dashed = strokes.filter((stroke) => stroke.kind === "line" && stroke.dash && stroke.y1 !== stroke.y2);
  expect(dashed.map(({ colour }) => colour)).toEqual(["dim", "t2"]);
});
