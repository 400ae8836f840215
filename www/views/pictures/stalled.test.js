// A ZAB message at a cut is waiting, and not lost, in the ring and in the sequence diagram.

import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { DirectEngine } from "../../engine/direct.js";
import { wholeDiagram, withDiagram } from "./diagram.js";
import { cardsOf } from "./story.js";
import { storyMoments } from "./story-moments.js";

/** The proposals for x=1 are sent, wait for a while, and then meet their fate. */
const story = (ending) => `consensus 1
protocol zab
client-retries 0
at 600ms submit c1 -> n3 set x=1
until n3.last == 1 within 1s
partition n3 c1 | n1 n2
caption "Sent."
look entry 1 at n3
stop
run 100ms
caption "Waiting."
look entry 1 at n3
stop
${ending}
caption "Over."
look message PROPOSAL n3->*
stop
`;

const shapesIn = (shape) => [shape, ...(shape.children ?? []).flatMap(shapesIn)];
const marksIn = (shape) =>
  ["stop", "cross"].filter((mark) => shapesIn(shape).some(({ key }) => key === mark)).join();

test.each([
  ["brief", "heal\nuntil n3.commit == 1 within 1s", "", "n3 to n1, n2: PROPOSAL"],
  ["lasting", "run 500ms", "cross", "n3 to n1 (lost), n2 (lost): PROPOSAL"],
])("at a %s cut, proposals end in a bar until their fate is settled", async (_, ending, mark, row) => {
  const run = Run.fromText(story(ending));
  const engine = new DirectEngine(Run, run);
  const steps = await storyMoments(engine);
  expect(cardsOf(steps).map(marksIn)).toEqual(["stop", "stop", mark]);

  const diagrams = cardsOf(steps, await withDiagram({ messages: true }, engine, steps));
  expect(diagrams.slice(0, 2).map(marksIn)).toEqual(["stop", "stop"]);
  expect(marksIn(diagrams[2])).toBe(mark);

  /** @param {number} n */
  const description = async (n) =>
    shapesIn(await wholeDiagram(engine, steps[n].moment, {})).find(({ tag }) => tag === "desc").text;
  expect(await description(1)).toContain("n3 to n1 (waiting at the cut), n2 (waiting at the cut): PROPOSAL");
  expect(await description(2)).toContain(row);
});
