import { expect, test } from "vitest";
import { momentsOf, positionOf, timeAt } from "./moments.js";

/** [lane, from, to, term, role, flags, owner, colour] */
const lanes = Float64Array.from(
  [
    [0, 0, 100, 1, 0, 0, 0, 1],
    [0, 100, 500, 1, 2, 0, 0, 1],
    [0, 500, 900, 1, 0, 1, 0, 1],
    [1, 0, 800, 1, 0, 0, 0, 1],
    [1, 800, 900, 2, 2, 0, 0, 2],
  ].flat(),
);
const ops = [
  {
    client: 1,
    seq: 1,
    kind: "set",
    replyKind: "done",
    chip: "x=1",
    text: "set x=1",
    outcome: "ok",
    reply: "stored",
    from: 200,
    to: 300,
  },
  { client: 1, seq: 2, kind: "get", text: "get x", outcome: "ok", reply: "1", from: 850, to: 880 },
];
const player = {
  window: { from: 0, to: 900, lanes, ops },
  frame: { checks: { broken: [] }, clients: [] },
  info: { protocol: { leads: "leads" } },
};

test("leaders, saved writes and crashes are listed in order", () => {
  expect(momentsOf(player).map(({ text }) => text)).toEqual([
    "n1 leads",
    "x=1 is saved",
    "n1 crashes",
    "n2 leads",
  ]);
});

test("a server in a real cluster is labelled as stopping, since it may have been shut down", () => {
  expect(momentsOf({ ...player, info: { ...player.info, seed: "" } })[2].text).toBe("n1 stops");
});

test("a log that just ends isn't called a stop", () => {
  const lanes = Float64Array.from([0, 300, 300, 0, 0, 8, 0, 0, 1, 400, 900, 1, 0, 1, 0, 1]);
  const logs = { ...player, window: { to: 900, lanes, ops: [] }, info: { ...player.info, seed: "" } };
  expect(momentsOf(logs)).toEqual([
    { at: 300, lane: 0, text: "n1 log ends", isFailure: false },
    { at: 400, lane: 1, text: "n2 stops", isFailure: true },
  ]);
});

test("moments are evenly spaced, and a position maps back to its time", () => {
  const moments = [100, 110, 5_000].map((at) => ({ at, text: "", isFailure: false }));
  const [a, b, c] = moments.map(({ at }) => positionOf(moments, at, 300, 6_000));
  expect(b - a).toBeCloseTo(c - b);
  for (const at of [50, 105, 2_000, 5_200])
    expect(timeAt(moments, positionOf(moments, at, 300, 6_000), 300, 6_000)).toBeCloseTo(at, 0);
  expect(positionOf(moments, 9_999_999, 300, 9_999_999)).toBeLessThan(1);
});

test("a leader's bar stops short of the playhead long after it stepped down", () => {
  const moments = [{ at: 1_000_000, text: "n3 leads", isFailure: false }];
  const steppedDown = 4_000_000;
  const now = 13_000_000;
  const [start, barEnd, playhead] = [moments[0].at, steppedDown, now].map((at) =>
    positionOf(moments, at, 300_000, now),
  );
  expect((barEnd - start) / (playhead - start)).toBeCloseTo(3 / 12);
});

test("a reply is not listed before playback has reached it", () => {
  const texts = (to) => momentsOf({ ...player, window: { to, lanes: new Float64Array(), ops } });
  expect([texts(299).length, texts(300).length]).toEqual([0, 1]);
});
