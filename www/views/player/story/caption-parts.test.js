import { expect, test } from "vitest";
import { captionParts, steadyParts } from "./caption-parts.js";

const ASKING = /** @type {any} */ ({ steps: [{}], answers: [{}] });

test.each([
  ["n1 is down.", "Who leads?", "n1 is down.", "Who leads?"],
  ["", "n1 is down. Who leads?", "n1 is down.", "Who leads?"],
  ["", "Who leads?", "Who leads?", ""],
  ["n1 is down.", "Who leads? Why?", "n1 is down.", "Who leads? Why?"],
  ["n1 is down.", "Can a follower, e.g. n2, lead?", "n1 is down.", "Can a follower, e.g. n2, lead?"],
  ["", "n1崩溃了。谁会当选？", "n1崩溃了。", "谁会当选？"],
  ["", "n1 बंद है। नेता कौन है?", "n1 बंद है।", "नेता कौन है?"],
  ["", "n1 بند ہے۔ رہنما کون ہے؟", "n1 بند ہے۔", "رہنما کون ہے؟"],
])(
  "in a bar with a fixed title, a question goes below its introduction: %s %s",
  (text, headline, title, question) => {
    expect(steadyParts({ ...ASKING, text, headline })).toMatchObject({ above: "", title, question });
  },
);

test("a puzzle's goal stays the title, above the result of the last move", () => {
  const parts = steadyParts({ ...ASKING, answers: [], text: "n1 is down.", headline: "Make n3 lead." });
  expect(parts).toMatchObject({ above: "", title: "Make n3 lead.", below: "n1 is down." });
});

test("a Chinese caption's first sentence is its title", () => {
  const [title, below] = ["n5仍然认为自己是领导者。", "但是它只能联系到五台服务器中的两台，所以无法提交。"];
  expect(captionParts({ text: title + below, headline: "", tone: "" })).toMatchObject({ title, below });
});

test.each([
  ["Drei Server wählen z. B. München zum Anführer.", "Dessen Zeitgeber läuft zuerst ab."],
  ["Нужно большинство, т. е. два сервера из трёх.", "Один сервер ничего не решает."],
  ["A follower (e.g. n2) is asked to read x.", "It forwards the request to the leader."],
])("an abbreviation doesn't end a caption's title: %s", (title, below) => {
  expect(captionParts({ text: `${title} ${below}`, headline: "", tone: "" })).toMatchObject({ title, below });
});
