// Tests the pictures of stories with two endings.

import { expect, test } from "vitest";
import { DirectEngine } from "../../www/engine/direct.js";
import { pictureOf } from "../../www/package/cli/picture.js";
import { pairPicture } from "../../www/views/pictures/comparison.js";
import { pictureFile } from "../../www/views/pictures/markup.js";
import { cardsOf } from "../../www/views/pictures/story.js";
import { storyMoments, surveyedMoments } from "../../www/views/pictures/story-moments.js";
import { pairAt, pairedSteps } from "../../www/views/player/story/pair.js";
import { Run, scenarios } from "./engines.js";

const story = (invitation) => `consensus 1
protocol raft
run 1s
caption "One."
stop
crash leader
run 1s
caption "Two."
invite "Again" ${invitation}
replay to step 1
caption "One again."
stop
replay
caption "Two again."
stop
`;
const WITH_OPTION = story("replay with option pre-vote on");

const stepsIn = (text) => storyMoments(new DirectEngine(Run, Run.fromText(text)));
const nameOf = (svg) => /<title>([^<]*)</.exec(svg)[1];

test.each(["raft", "paxos", "multi-paxos", "zab"])(
  "in the rule stories of %s, each step of the second ending has a partner in the first, and no other step does",
  async (protocol) => {
    const stories = scenarios(`www/content/rules/${protocol}`).filter(({ text }) => /" replay$/m.test(text));
    expect(stories.length).toBeGreaterThan(15);

    for (const { path, text } of stories) {
      const moments = (await stepsIn(text)).map(({ moment }) => moment);
      const { info } = moments[0];
      const pairs = moments.map(({ frame }) => pairAt(info, frame, moments));

      const partners = pairs.flatMap((pair, n) => (pair ? [[pair.step, n]] : []));
      expect(partners, path).toEqual(pairedSteps(info));
      expect(pairs.at(-1), path).not.toBeNull();
      for (const pair of pairs.filter(Boolean)) {
        expect(pair.frame.inEnding, path).toBeUndefined();
        expect([pair.label, pair.liveLabel].sort().join(), path).toMatch(
          /^With the rules?,Without the rules?$/,
        );
      }
    }
  },
);

test.each([
  [WITH_OPTION, "pre-vote off: Two. pre-vote on: Two again."],
  [story('replay with option pre-vote on as "Kept" "Lost"'), "Kept: Two. Lost: Two again."],
  [story("replay"), "First ending: Two. Second ending: Two again."],
])("a pair names what its endings differ in, and isn't red without a failure", async (text, name) => {
  const svg = pictureFile(pairPicture(await stepsIn(text), 3, { colours: "auto" }));
  expect(nameOf(svg)).toBe(name);

  const headings = svg.match(/<text[^>]*>(?:<tspan[^>]*>)?(pre-vote off|Kept|First ending)/)[0];
  expect(headings).not.toContain("red");
});

test("a pair strikes out the rule on the side that lacks it", async () => {
  const text = story("replay").replace("run 1s", "without one-vote-per-term\nrun 1s");
  const svg = pictureFile(pairPicture(await stepsIn(text), 3, {}));
  const [without, withRule] = svg.split(">With the rule<");
  expect([without, withRule].map((side) => side.includes("line-through"))).toEqual([true, false]);
});

test("the picture command draws the pair at which a run opens or ends, unless the picture is narrow", async () => {
  const drawn = async (run, where, appearance = {}) =>
    nameOf(await pictureOf({ Run }, run, where, appearance));
  const opened = () => Run.fromText(WITH_OPTION);
  expect(await drawn(opened())).toBe("pre-vote off: Two. pre-vote on: Two again.");
  expect(await drawn(opened(), "2")).toBe("Two.");
  expect(await drawn(opened(), "4", { width: 400 })).toBe("Two again.");

  const run = opened();
  run.seekLine(run.info().struck.pairs[0][1] + 1);
  expect(await drawn(Run.fromLink(run.toLink(true)))).toBe("pre-vote off: One. pre-vote on: One again.");
});

test("every step of a stale read can be printed, and a later caption has its values", async () => {
  const steps = await stepsIn(`consensus 1\nprotocol raft\nclients 2\nauto-retry off\noption reads local
    fire n1 election\nrun 300ms\nsubmit c1 -> n1 set x=1\nrun 300ms\npartition n1 c1 | n2 n3 c2\nrun 2s
    submit c2 -> leader set x=2\nrun 300ms\nsubmit c1 -> n1 get x\nuntil c1.last == ok within 1s
    caption "Stale."\nlook message ClientReply n1->c1\ninvite "Again" replay with option reads read-index
    replay\ncaption "n1 has {n1.last} entries."\nstop\n`);
  const [{ frame, info }] = steps.map(({ moment }) => moment);
  const printed = surveyedMoments({ steps: steps.map(({ moment }) => moment) }, frame, info).steps;

  expect(cardsOf(printed, { colours: "light" })).toHaveLength(2);
  expect(nameOf(pictureFile(pairPicture(printed, 1, {})))).toMatch(/reads read-index: n1 has \d+ entries\.$/);
});

test("a story's long Paxos values get the room to be drawn whole", async () => {
  const steps = await stepsIn(
    `consensus 1\nprotocol paxos\nsubmit c1 set venue=hall\nrun 1s\ncaption "Chosen."\nstop\n`,
  );
  expect(pictureFile(cardsOf(steps)[0]).match(/>venue=hall</g), "accepted and learned by each").toHaveLength(
    6,
  );
});

test("a second ending strikes out what its own run has lost since the first pair began", async () => {
  const steps = await stepsIn(`consensus 1
protocol raft
servers 5
seed 16
auto-retry off
until leader == n5 within 2s
run 300ms
partition n4 n5 c1
submit c1 -> n5 set x=1
run 100ms
caption "Only the minority has x=1."
stop
run 1s
heal
run 1s
caption "It's discarded."
invite "Again" replay with option check-quorum on
replay
caption "It's discarded here too."
stop
`);
  const struck = [...steps.at(-1).moment.losses].map(([name, { cells }]) => `${name} ${cells[0].chip}`);
  expect(struck.sort()).toEqual(["n4 x=1", "n5 x=1"]);
});
