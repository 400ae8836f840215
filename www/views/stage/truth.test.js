// A property test: in seeded random runs, the picture never claims more than the run shows. The oracle for
// commands is the log that the cluster ends up with.

import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { momentOf } from "../../package/cli/picture.js";
import { PALETTE } from "../../ui/colour.js";
import { momentPicture } from "../pictures/moment.js";
import { computeLayout, layoutKey } from "./layout.js";
import { picture } from "./picture.js";
import { SANDBOX, STORY } from "./presets.js";

const END_MS = 4_000;
const STRIDE_MS = 13;

/** Returns a run with writes, a partition and a crash at seeded times. Each command is written once. */
function scenarioOf(protocol, seed) {
  let state = seed;
  const random = (limit) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };
  const server = () => `n${1 + random(5)}`;

  const victim = server();
  const actions = [
    ...Array.from({ length: 6 }, (_, n) => [
      600 + random(1400),
      `submit c${1 + (n % 2)} -> ${server()} set x=${n}`,
    ]),
    [800 + random(600), "partition n1 n2 c1"],
    [900 + random(900), `crash ${victim}`],
    [2_200, `restart ${victim}`],
    [2_300, "heal"],
  ].sort(([a], [b]) => a - b);

  const lines = actions.map(([ms, action]) => `at ${ms}ms ${action}\n`).join("");
  return `consensus 1\nprotocol ${protocol}\nservers 5\nclients 2\nseed ${seed}\n${lines}run 3s\n`;
}

const shapesIn = (shape) => [shape, ...(shape.children ?? []).flatMap(shapesIn)];
const textsIn = (shape) => shapesIn(shape).flatMap(({ text }) => text?.trim() ?? []);

/** Returns the commands that are drawn in gold. */
const goldIn = (shapes) =>
  shapes
    .flatMap(shapesIn)
    .filter(({ attrs }) => /^entry (committed|unlearned)\b/.test(attrs.class))
    .flatMap(({ children }) => children.find(({ key }) => key === "command")?.text.match(/^x=\d$/) ?? []);

/** Returns the fraction of a circle that an arc covers. */
function shareOf({ attrs: { d } }) {
  const [x, y] = d.split(" ").slice(-2).map(Number);
  const share = (Math.atan2(x, -y) / (2 * Math.PI) + 1) % 1;
  return d.split("A").length > 2 && share < 0.25 ? 1 + share : share;
}

function expectArcsToShowTimeLeft(shapes, frame, at) {
  for (const { name, timers } of frame.nodes) {
    const arc = shapes.find((shape) => shape.key === `${name} timer`);
    const { setAt, dueAt } = timers.find(({ ring }) => ring) ?? {};
    if (arc && dueAt) expect(shareOf(arc), `${name} at ${at}`).toBeCloseTo((dueAt - at) / (dueAt - setAt), 2);
  }
}

test.each([
  ["raft", 1],
  ["raft", 2],
  ["multi-paxos", 3],
  ["zab", 4],
])("in %s with seed %i, gold commands are committed and each arc shows the time left", (protocol, seed) => {
  const run = Run.fromText(scenarioOf(protocol, seed));
  const info = run.info();
  const layouts = new Map();
  const everGold = new Set();

  for (let at = 0; at < END_MS * 1000; at += STRIDE_MS * 1000) {
    run.seekTime(at);
    const frame = run.frame();
    const key = layoutKey(frame, STORY);
    if (!layouts.has(key)) layouts.set(key, computeLayout(frame, STORY, 1400, 900));
    const shapes = picture({ frame, info, at, layout: layouts.get(key), still: true, pointedAt: null });

    const holders = (chip) => frame.nodes.filter(({ cells }) => cells.some((cell) => cell.chip === chip));
    for (const chip of goldIn(shapes)) {
      expect(holders(chip).length, `${chip} at ${at}`).toBeGreaterThanOrEqual(3);
      everGold.add(chip);
    }
    expectArcsToShowTimeLeft(shapes, frame, at);
  }

  expect(everGold.size).toBeGreaterThan(0);
  for (const { cells } of run.frame().nodes)
    expect(cells.map(({ chip }) => chip)).toEqual(expect.arrayContaining([...everGold]));
});

/** Checks that a picture has the headline's title, and that only its committed commands are gold. */
function expectHeadline(exported, { title, titleParts, body }) {
  expect(textsIn(exported).join("").replaceAll(" ", "")).toContain(title.replaceAll(" ", ""));

  const chips = shapesIn(exported).filter(({ key }) => key.startsWith("chip "));
  for (const { text, state } of [...titleParts, ...body].filter(({ kind }) => kind === "entry")) {
    const [{ attrs }] = chips.find((chip) => textsIn(chip).includes(text)).children;
    expect(attrs.fill === PALETTE.light.data, `${text} is ${state}`).toBe(state === "committed");
  }
}

/** Checks that each server has the same text in a picture as in the sandbox. */
function expectSameServers(exported, { frame, info }) {
  const onScreen = picture({
    frame,
    info,
    at: frame.at,
    layout: computeLayout(frame, SANDBOX, 900, 320),
    still: true,
  });
  const { children } = exported.children.find(({ key }) => key === "stage");

  for (const { name } of frame.nodes) {
    const [drawn, shown] = [children, onScreen].map((shapes) =>
      textsIn(shapes.find(({ key }) => key === name)),
    );
    expect(drawn).toEqual(shown);
  }
}

test.each(["raft", "multi-paxos", "zab"])(
  "an exported picture of %s shows what the sandbox shows",
  (protocol) => {
    const run = Run.fromText(scenarioOf(protocol, 5));
    for (const time of ["1.5s", "2.25s", "2.6s"]) {
      const moment = momentOf(run, time);
      const exported = momentPicture(moment, { width: 900 });
      expectHeadline(exported, run.feed(moment.frame.position, 30).headline);
      expectSameServers(exported, moment);
    }
  },
);
