import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { DirectEngine } from "../../engine/direct.js";
import { pictureOf } from "../../package/cli/picture.js";
import { pairPicture } from "./comparison.js";
import { pictureFile } from "./markup.js";
import { cardsOf, stepPicture } from "./story.js";
import { storyMoments } from "./story-moments.js";

const WRITE = `consensus 1
protocol raft
clients 2
fire n1 election
until n1.commit == 1 within 1s
caption "Before."
stop
submit c1 -> n1 set key=value
until n2.commit == 2 and n3.commit == 2 within 1s
caption "After."
stop
`;
const steps = await storyMoments(new DirectEngine(Run, Run.fromText(WRITE)));
const shapesIn = (shape) => [shape, ...(shape.children ?? []).flatMap(shapesIn)];
const keyed = (picture, wanted) => shapesIn(picture).filter(({ key }) => key === wanted);

test("the pictures of a write's steps keep their columns, show the state and leave out the idle client", () => {
  const [before, after] = cardsOf(steps);
  expect(keyed(before, "head 1")[0].attrs.x).toBe(keyed(after, "head 1")[0].attrs.x);
  expect(keyed(after, "value 0").map(({ text }) => text)).toEqual(Array(3).fill("key=value"));
  expect(["c1", "c2"].map((client) => keyed(after, client).length)).toEqual([1, 0]);
});

test("a picture has the parts that were chosen, and no number if it stands alone", () => {
  const partsOf = (appearance) =>
    ["stage", "logs"].filter((part) => keyed(stepPicture(steps, 1, appearance), part).length > 0);
  expect([{}, { logs: false }, { servers: false }].map(partsOf)).toEqual([
    ["stage", "logs"],
    ["stage"],
    ["logs"],
  ]);
  expect(pictureFile(stepPicture(steps, 1))).not.toContain("2 of 2");
});

test("the `picture` command draws a step as Share does", async () => {
  expect(await pictureOf({ Run }, Run.fromText(WRITE), "2", {})).toBe(pictureFile(stepPicture(steps, 1)));
  await expect(pictureOf({ Run }, Run.fromText(WRITE), "3", {})).rejects.toThrow("there are 2");
});

const LONG_WRITES = `consensus 1
protocol raft
fire n1 election
run 100ms
${["name=Alice", "city=Paris", "orders/1042=paid"].map((write) => `submit c1 -> n1 set ${write}\nrun 200ms`).join("\n")}
partition n3 | n1 n2
submit c1 -> n1 set name=Bob
until n2.kv[name] == Bob within 200ms
caption "n3 is behind."
stop
`;
const textsIn = (shape) => shapesIn(shape).flatMap(({ text }) => text ?? []);

test("logs that don't fit beside the ring go below it, with whole writes and one line for the state", async () => {
  const [card] = cardsOf(await storyMoments(new DirectEngine(Run, Run.fromText(LONG_WRITES))));
  const [logs] = keyed(card, "logs");
  expect(textsIn(keyed(logs, "n1")[0]).filter((text) => text && text !== "t1")).toEqual([
    "n1",
    "no-op",
    "name=Alice",
    "city=Paris",
    "orders/1042=paid",
    "name=Bob",
  ]);
  expect(textsIn(keyed(logs, "state")[0]).join(" ")).toBe(
    "state: city=Paris name=Bob orders/1042=paid n3 differs: name=Alice",
  );
});

test("two endings about their logs lose their idle rings, but not the client's answer or the lost write", async () => {
  const text = `consensus 1
protocol raft
auto-retry off
fire n1 election
run 200ms
submit c1 -> n1 set orders/1042=paid
until n1.last == 2 within 1s
drop AppendEntries n1->n3
until n2.last == 2 within 1s
crash n1
caption "n1 crashes."
stop
run 2s
caption "The write survives."
look entry 2
invite "What if it's lost?" replay
replay to step 1
wipe n2
restart n2
run 2s
caption "The write is lost."
look entry 2
stop
`;
  const pair = pairPicture(await storyMoments(new DirectEngine(Run, Run.fromText(text))), 2, { width: 800 });
  expect(keyed(pair, "stage")).toEqual([]);
  expect(keyed(pair, "legend")).toHaveLength(2);
  expect(textsIn(pair)).toEqual(
    expect.arrayContaining([
      "c1 orders/1042=paid: outcome unknown",
      expect.stringMatching(/^was at (index )?2$/),
    ]),
  );
  expect(textsIn(pair).join()).not.toContain("…");
});
