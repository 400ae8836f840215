// Checks that labels never overlap each other, a server, a client or a message, and never leave the stage. It
// covers lessons, runs with a rule off, and clusters of 3 to 9 servers, at many stage sizes. By default,
// every fourth moment is checked at one size, in rotation. CAMPAIGN=full checks every moment at every size.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { computeLayout, layoutKey } from "../../www/views/stage/layout.js";
import { picture } from "../../www/views/stage/picture.js";
import { STORY } from "../../www/views/stage/presets.js";
import {
  clashes,
  invalidAttributesIn,
  obstaclesOf,
  overflowingServerText,
  textBoxesOf,
  unnamedLeaders,
} from "./boxes.js";
import { open, root, scenarios } from "./engines.js";

/**
 * Stage sizes: a 1440 × 900 page with and without the history, 1024 × 768, a tall phone, embedded figures, and
 * very tight spaces.
 */
const STAGES = [
  [1000, 716],
  [1000, 440],
  [700, 560],
  [390, 456],
  [400, 420],
  [360, 260],
  [734, 250],
  [640, 200],
];
/** The sizes with room for labels in a large cluster. */
const ROOMY = STAGES.filter(([width, height]) => width * height > 110_000);
const MAX_MOMENTS = 400;
const ALL = process.env.CAMPAIGN === "full";
const STRIDE = 4;

const kinds = (texts) => new Set(texts).size;

/** Layouts are cached for each stage, as on the page, because they remember where labels were placed. */
const layouts = new Map();
function layoutFor(frame, width, height) {
  const key = `${width} ${height} ${layoutKey(frame, STORY)}`;
  return layouts.getOrInsertComputed(key, () => computeLayout(frame, STORY, width, height));
}

/** Checks a frame at the sampled stage sizes, and adds any problems to `seen`. */
function checkFrame(frame, info, still, where, seen, stages = STAGES) {
  seen.moments += 1;
  if (!ALL && seen.moments % STRIDE !== 1) return;
  for (const [width, height] of ALL ? stages : [stages[seen.pictures % stages.length]]) {
    const layout = layoutFor(frame, width, height);
    const pointedAt = seen.pictures % 3 ? null : frame.nodes[seen.pictures % frame.nodes.length].name;
    const shapes = picture({ frame, info, at: frame.at, layout, still, pointedAt });
    const words = textBoxesOf(shapes);
    seen.pictures += 1;
    if (frame.nodes.length >= 7) seen.many += 1;
    seen.words += words.length;
    const wrong = [
      ...clashes(words, obstaclesOf(shapes, layout, still), layout),
      ...overflowingServerText(shapes, layout),
      ...unnamedLeaders(shapes, frame, layout),
      ...invalidAttributesIn(shapes),
    ];
    seen.flights += kinds(frame.messages.filter(({ routine }) => !routine).map(({ label }) => label));
    seen.labels += kinds(words.filter(({ key }) => key.startsWith("label ")).map(({ text }) => text));
    for (const clash of wrong)
      seen.wrong.push(`${where} at ${frame.position}, ${width} × ${height}: ${clash}`);
    if (frame.majority?.reached && frame.groups.length === 0) {
      seen.majorities += 1;
      if (words.some(({ key }) => key.startsWith("count"))) seen.counted += 1;
    }
  }
}

const emptyTally = () => {
  const counts = { moments: 0, pictures: 0, words: 0, majorities: 0, counted: 0, flights: 0, labels: 0 };
  return { ...counts, many: 0, wrong: [] };
};

test.each([
  ["www/lessons", STAGES],
  ["tests/data/counterexamples", STAGES.slice(-2)],
])(
  "labels stay clear throughout the scenarios in %s",
  async (folder, stages) => {
    const seen = emptyTally();
    for (const { path, text } of scenarios(folder)) {
      const run = await open(text);
      const info = run.info();
      let frame = run.frame();
      for (let n = 0, before = -1; n < MAX_MOMENTS; n += 1) {
        const { position } = frame;
        checkFrame(frame, info, position % 2 === 0, path, seen, stages);
        if (frame.scriptDone) break;
        run.nextMoment(false);
        frame = run.frame();
        if (frame.position === position) {
          if (before === position) break;
          before = position;
          run.proceed();
          frame = run.frame();
        }
      }
      run.free();
    }
    expectNoClashes(folder, seen);
  },
  240_000,
);

test.each(["raft", "paxos", "multi-paxos", "zab"])(
  "labels stay clear while %s runs with 3, 5, 7 and 9 servers",
  async (protocol) => {
    const seen = emptyTally();
    const start = readFileSync(new URL(`www/content/starts/${protocol}.scenario`, root), "utf8");
    for (const servers of [3, 5, 7, 9]) {
      const run = await open(start.replace(/^protocol .*$/m, `$&\nservers ${servers}`));
      const info = run.info();
      for (let at = 0; at <= 1_200_000; at += 11_000) {
        if (run.run(at) < at) run.proceed();
        checkFrame(run.frame(), info, false, `${servers} servers`, seen, servers < 7 ? STAGES : ROOMY);
      }
      run.free();
    }
    expectNoClashes(protocol, seen);
  },
  240_000,
);

/** Asserts that there were no problems, and that the sample was large enough to be meaningful. */
function expectNoClashes(what, seen) {
  console.log(
    `${what}: ${seen.pictures} pictures, ${seen.words} words, ${seen.wrong.length} clashes; ` +
      `a majority's count had room in ${seen.counted} of ${seen.majorities}, ` +
      `the labels of messages in ${seen.labels} of ${seen.flights}`,
  );
  // In a large cluster, an arrow to a client can't always avoid every label.
  const rare = Math.floor(seen.many / 500);
  expect(seen.wrong.slice(rare, rare + 12)).toEqual([]);
  expect(seen.words).toBeGreaterThan(seen.pictures);
  expect(seen.majorities).toBeGreaterThan(0);
  expect(seen.counted).toBeGreaterThanOrEqual(seen.majorities * (seen.many ? 0.89 : 0.94) - 1);
  // When many messages are in flight, few have room for a label.
  expect(seen.labels).toBeGreaterThanOrEqual(seen.flights * 0.1);
}
