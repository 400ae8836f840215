// Checks the rules for messages in seeded runs of every protocol.

import { describe, expect, test } from "vitest";
import { textBoxesOf } from "../../../tests/javascript/boxes.js";
import { Run } from "../../../tests/javascript/engines.js";
import { withEventMarked } from "../../playground/sandbox/step-event.js";
import { distance, pointAt } from "../draw/geometry.js";
import { asOnStage } from "../pictures/stage.js";
import { computeLayout, layoutKey } from "./layout.js";
import { fixedParts, picture } from "./picture.js";
import { SANDBOX } from "./presets.js";
import { CROWD } from "./routes.js";

const SIZE = [790, 610];
/** The number of events that are drawn in each run. */
const EVENTS = 120;

/** Two servers compete for the first election and the first write, so that some requests are refused. */
function openRun(protocol, servers) {
  const rivals = ["raft", "multi-paxos"].includes(protocol) ? "fire n1 election\nfire n2 election\n" : "";
  return Run.fromText(`consensus 1\nprotocol ${protocol}\nservers ${servers}\nclients 2\nseed 3\n${rivals}
submit c1 -> n1 set x=1\nsubmit c2 -> n2 set x=2\nrun 150ms\ncrash n3\n`);
}

/** Steps through a run, and yields a scene after each event. */
function* scenesOf(run) {
  const info = run.info();
  const layouts = new Map();
  for (let n = 0; n < EVENTS && run.step(); n += 1) {
    const frame = run.frame();
    const key = layoutKey(frame, SANDBOX);
    if (!layouts.has(key)) layouts.set(key, computeLayout(frame, SANDBOX, ...SIZE));
    yield { frame, info, at: frame.at, layout: layouts.get(key), still: false, pointedAt: null };
  }
}

const isAside = ({ attrs }) => attrs.class.split(" ").includes("aside");

/** Returns a point's distance from the nearest of many points on a route. */
function distanceFrom({ path, end }, point) {
  const points = Array.from({ length: Math.floor(end * 100) + 1 }, (_, n) => pointAt(path, n / 100));
  return Math.min(...points.map((other) => distance(point, other)));
}

describe.each(["raft", "paxos", "multi-paxos", "zab"])("in %s", (protocol) => {
  test.each([3, 5, 9])(
    "with %i servers, a label stays on its route and a reply's disc shows whether it's a refusal",
    (servers) => {
      const places = new Map();
      let refusals = 0;

      for (const scene of scenesOf(openRun(protocol, servers))) {
        const shapes = picture({ ...scene, isMoving: true });
        const { routes } = fixedParts(scene);

        for (const { key, x, y, w, h } of textBoxesOf(shapes).filter(({ key }) =>
          key.startsWith("label m"),
        )) {
          const route = routes.find(({ message }) => key === `label m${message.id}`);
          expect(distanceFrom(route, { x: x + w / 2, y: y + h / 2 })).toBeLessThan(1);
          expect([x, y], key).toEqual(places.get(key) ?? [x, y]);
          places.set(key, [x, y]);
        }

        const discs = new Set(shapes.map(({ key }) => key).filter((key) => key.startsWith("disc ")));
        const replies = scene.frame.messages.filter(({ reply }) => reply);
        const truths = replies.map(({ from, to, refusal }) => `disc ${from} ${to} ${refusal ? "no" : "yes"}`);
        const refused = truths.filter((key) => key.endsWith("no"));
        expect([...discs].filter((key) => !truths.includes(key))).toEqual([]);
        expect(refused.filter((key) => !discs.has(key))).toEqual(routes.length > CROWD ? refused : []);
        refusals += refused.length;
      }

      expect(places.size).toBeGreaterThan(2);
      // ZAB has no message that refuses.
      expect(refusals > 0).toBe(protocol !== "zab");
    },
  );

  test.each([3, 5, 9])("with %i servers, a step draws its card's messages and thins the rest", (servers) => {
    const run = openRun(protocol, servers);
    let deliveries = 0;

    for (const scene of scenesOf(run)) {
      const card = run.stepCard(scene.frame.position);
      const own = [...(card.message ? [card.message.id] : []), ...card.sentIds].map((id) => `m${id}`);
      if (/ receives /.test(card.title)) expect(card.title).toContain(`${card.message.to} receives`);
      if (own.length === 0) continue;

      const shapes = picture({ ...scene, frame: withEventMarked(scene.frame, card) });
      const lit = shapes.filter((shape) => /^m\d+$/.test(shape.key) && !isAside(shape));
      expect(lit.map(({ key }) => key).sort(), card.title).toEqual(own.sort());
      deliveries += Number(card.message !== undefined);
    }

    expect(deliveries).toBeGreaterThan(10);
  });
});

test("a step that highlights a server thins the other servers' messages and hides their labels", () => {
  const run = Run.fromText("consensus 1\nprotocol raft\nfire n1 election\nfire n2 election\nlook n1\nstop\n");
  run.seekLine(3);
  const frame = run.frame();
  const shapes = picture({
    frame,
    info: run.info(),
    at: 0,
    layout: computeLayout(frame, SANDBOX, ...SIZE),
    still: true,
  });
  const senderOf = ({ key }) => frame.messages.find(({ id }) => key.endsWith(`m${id}`)).from;

  expect(shapes.filter(isAside).map(senderOf)).toEqual(["n2", "n2"]);
  expect(shapes.filter(({ key }) => key.startsWith("label m")).map(senderOf)).toEqual(["n1"]);
  expect(asOnStage(shapes).filter(({ attrs }) => "opacity" in attrs)).toEqual([]);
});
