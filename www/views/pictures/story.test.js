import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { DirectEngine } from "../../engine/direct.js";
import { pictureOf } from "../../package/cli/picture.js";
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
