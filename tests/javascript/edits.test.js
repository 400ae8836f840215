// The changes that the engine makes to a scenario for the page.

import { expect, test } from "vitest";
import { Run } from "./engines.js";

const HEADER = "consensus 1\nprotocol raft\nengine 9\n";
const scriptAfter = (script, edits) =>
  Run.edited(HEADER + script, edits)
    .text.replace(HEADER, "")
    .trim();

test.each(["replay", 'replay as "Before" "After"', "replay with option reads read-index"])(
  "a story loses an ending that starts with %s",
  (ending) => {
    const story = `look n1\ncaption "A"\ninvite "Go" crash n1\nrun 1s\ncaption "B"\ninvite "Fix" ${ending}\nreplay\ncaption "C"`;
    const { text } = Run.edited(`${HEADER}without up-to-date-log\n${story}`, ["withoutStory"]);
    expect(text).toBe(`${HEADER}without up-to-date-log\n\ncrash n1\nrun 1s\n`);
  },
);

test("the user leaves the story at the same line once its expectations are gone", () => {
  const script = "run 1s\nexpect leader\ncrash n1\nleave\ncrash n2\nexpect violation election-safety";
  expect(scriptAfter(script, ["withoutExpectations"])).toBe("run 1s\ncrash n1\nleave\ncrash n2");
});

test("only the actions that the run refuses are allowed to fail", () => {
  expect(scriptAfter("crash n1\nrestart n2", ["allowingRefusals"])).toBe("crash n1\ntry restart n2");
});

test("a title and a caption stay text, whatever they contain", () => {
  const words = 'a "b" \\ {leader}\nstop # c';
  const edits = [{ title: words }, { add: [{ pause: { caption: words, looks: [] } }] }];
  const { title, story } = Run.fromText(Run.edited(HEADER, edits).text).info();
  expect([title, ...story.map(({ text }) => text)]).toEqual([
    words.replace("\n", " "),
    words.replace("\n", " "),
    "",
  ]);
});

test("the highlights that drafts have stored keep their meaning", () => {
  const looks = [
    { place: "c1" },
    { entry: [2, "n1"] },
    { message: ["RequestVote", "n1", "*"] },
    { message: null },
  ];
  const { text } = Run.edited(HEADER, [{ add: [{ pause: { caption: "A", looks } }] }]);
  expect(Run.outline(text).looks).toEqual([
    ["look c1", "look entry 2 at n1", "look message RequestVote n1->*", "look no-messages"],
  ]);
});

test("a text that is too large only loses its title and its opening if it's trimmed", () => {
  const script = `caption "${"x".repeat(488)}"\n`.repeat(524);
  const edits = [{ title: "t".repeat(500) }];
  expect(Run.edited(HEADER + script, edits).fits).toBe(false);
  expect(Run.edited(HEADER + script, [...edits, "trimmedToFit"])).toEqual(Run.edited(HEADER + script, []));
  expect(Run.edited(HEADER, [...edits, "trimmedToFit"]).text).toContain("ttt");
});

test.each([
  [{ rule: ["nonsense", false] }, "no rule “nonsense”"],
  [{ option: ["reads", "never"] }, "reads: "],
  [{ add: [{ act: "crash n9" }] }, "crash n9: "],
  ["nonsense", "unknown variant"],
])("the edit %j is refused", (edit, message) => {
  expect(() => Run.edited(HEADER, [edit])).toThrow(message);
});
