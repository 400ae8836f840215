import { describe, expect, test } from "vitest";
import {
  distance,
  distanceToLines,
  distanceToSegment,
  overlap,
  pointAt,
  segmentsCross,
} from "../draw/geometry.js";
import { boxAt, textWidth } from "../draw/labels.js";
import { separates } from "./border.js";
import { computeLayout, discRadius } from "./layout.js";
import { linkOf } from "./paths.js";
import { SANDBOX, STORY, WITHOUT_TERMS } from "./presets.js";
import { RADIUS } from "./ring-fit.js";

const SIZES = [
  [879, 375],
  [489, 366],
  [382, 310],
  [366, 209],
  [299, 218],
];
const named = (letter, count) => Array.from({ length: count }, (_, n) => `${letter}${n + 1}`);

/** Builds a cluster in which c1 is on the first side and c2 on the second. */
function cluster(servers, groups = [], clients = 2) {
  const cuts = groups.flatMap((group, side) =>
    group.flatMap((to) => ["c1", "c2"].filter((_, n) => n !== side).map((from) => ({ from, to }))),
  );
  const list = (names) => names.map((name) => ({ name, ops: [] }));
  return { nodes: list(named("n", servers)), clients: list(named("c", clients)), groups, cuts };
}

/** Returns every way to split a cluster in two. */
function splitsOf(count) {
  const names = named("n", count);
  return Array.from({ length: 2 ** (count - 1) - 1 }, (_, n) =>
    [1, 0].map((bit) => names.filter((_, seat) => (((n + 1) >> seat) & 1) === bit)),
  );
}

/** Counts how often the border crosses the straight line between two points. */
function crossings(border, a, b) {
  // A line that went exactly through a joint of the border wouldn't count as crossing it.
  const nudged = { x: b.x + 0.013, y: b.y + 0.007 };
  return border.flatMap((line) =>
    line.filter((point, n) => n > 0 && segmentsCross(a, nudged, line[n - 1], point)),
  ).length;
}

describe.each(SIZES)("at %i × %i", (width, height) => {
  test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])("%i servers and their clients fit without touching", (count) => {
    for (const clients of [0, 1, 2, 3, 4]) {
      const layout = computeLayout(cluster(count, [], clients), SANDBOX, width, height);
      const servers = named("n", count).map((name) => layout.positions.get(name));
      for (const [n, a] of servers.entries())
        for (const b of servers.slice(n + 1)) expect(distance(a, b)).toBeGreaterThan(2 * layout.halo);
      const inside = ({ x, y, w, h }) => x >= 0 && y >= 0 && x + w <= width && y + h <= height;
      expect(layout.taken.filter((box) => !inside(box))).toEqual([]);
      for (const name of named("c", clients)) {
        const { x, y, w, h } = layout.cards.get(name);
        const card = { x, y: y - 2, w, h: h + 4 };
        expect(
          layout.taken.filter((box) => overlap(card, box)),
          "only its own area",
        ).toHaveLength(1);
      }
    }
  });

  test.each([2, 3, 4, 5, 7, 9])(
    "the border separates any two sides of %i servers, and moves no server",
    (count) => {
      const whole = computeLayout(cluster(count), SANDBOX, width, height);
      // A sample of the larger clusters' splits keeps the test quick.
      const splits = splitsOf(count).filter((_, n, all) => all.length < 20 || n % 7 === 4);

      for (const groups of splits) {
        const { positions, border, radius } = computeLayout(cluster(count, groups), SANDBOX, width, height);
        const what = groups.join(" | ");
        expect(radius, what).toBe(whole.radius);

        for (const name of groups.flat()) {
          const point = positions.get(name);
          expect(point, `${name} in ${what}`).toEqual(whole.positions.get(name));
          const isAcross = crossings(border, positions.get(groups[0][0]), point) % 2 === 1;
          expect(isAcross, `${name} in ${what}`).toBe(groups[1].includes(name));
          // With nine servers on a phone, the line may touch a server's outline.
          expect(distanceToLines(border, point), `${name} in ${what}`).toBeGreaterThan(radius - 1.5);
        }
      }
    },
  );

  test.each([3, 5, 9])(
    "a message to or from one of %i servers that is cut off ends on the border",
    (count) => {
      for (const alone of named("n", count)) {
        const others = named("n", count).filter((name) => name !== alone);
        const layout = computeLayout(cluster(count, [[alone], others]), SANDBOX, width, height);

        for (const ends of others.flatMap((other) => [
          [alone, other],
          [other, alone],
        ])) {
          const { path, end } = linkOf(...ends, layout).toBorder;
          expect(distanceToLines(layout.border, pointAt(path, end)), ends.join(" to ")).toBeLessThan(2);
        }
      }
    },
  );

  test.each([2, 3, 4, 5])("with %i servers, every arrow is readable and has its own lane", (count) => {
    for (const preset of [SANDBOX, STORY]) {
      const layout = computeLayout(cluster(count), preset, width, height);
      const { positions, term } = layout;

      for (const [from, p] of positions)
        for (const [to, q] of positions) {
          if (from === to || (from[0] === "c" && to[0] === "c")) continue;
          const { path } = linkOf(from, to, layout);
          const { a, b } = path;
          const what = `${from} to ${to}`;
          expect(distance(a, b), what).toBeGreaterThan(24);
          expect(
            (b.x - a.x) * (q.x - p.x) + (b.y - a.y) * (q.y - p.y),
            `${what} points forwards`,
          ).toBeGreaterThan(0);

          const gaps = linkOf(to, from, layout).points.map((point) => distance(point, pointAt(path, 0.5)));
          expect(Math.min(...gaps), `${what} and its reply`).toBeGreaterThan(12);

          if (from[0] === "c") continue;
          const w = Math.min(term.w, textWidth("ballot 2.3", term.size) + term.size * 0.9);
          const pill = [-1, 1].map((side) => ({ x: p.x + (side * (w - term.h)) / 2, y: p.y + term.y }));
          expect(distanceToSegment(a, ...pill) - term.h / 2, `the disc of ${what}`).toBeGreaterThanOrEqual(
            discRadius(layout),
          );
        }
    }
  });

  test("neighbours are cut off by one line, and other sides are enclosed", () => {
    const layoutOf = (...groups) =>
      computeLayout(
        cluster(
          5,
          groups.map((group) => group.split(" ")),
        ),
        SANDBOX,
        width,
        height,
      );
    const enclosed = (...groups) => layoutOf(...groups).sides.map(({ enclosure }) => enclosure !== null);

    expect(layoutOf("n4 n5", "n1 n2 n3").border).toHaveLength(1);
    expect(enclosed("n1 n3", "n2 n4 n5")).toEqual([true, false]);
    expect(enclosed("n1", "n2 n4 n5", "n3")).toEqual([true, false, true]);
  });

  test("servers don't move when a story introduces terms", () => {
    for (const count of [3, 4, 5]) {
      const [before, after] = [WITHOUT_TERMS, STORY].map((preset) =>
        computeLayout(cluster(count), preset, width, height),
      );
      expect([after.positions, after.radius]).toEqual([before.positions, before.radius]);
    }
  });
});

test("on a wide stage, the border turns to keep a client with its servers", () => {
  const groups = [
    ["n1", "n2"],
    ["n3", "n4", "n5"],
  ];
  const { border, positions } = computeLayout(cluster(5, groups, 1), STORY, 1300, 590);
  expect(["n1", "n5"].map((name) => separates(border, positions.get("c1"), positions.get(name)))).toEqual([
    false,
    true,
  ]);
});

test("nine servers on a phone keep their roles and terms", () => {
  const { radius, term } = computeLayout(cluster(9), SANDBOX, 390, 236);
  expect(radius).toBeGreaterThanOrEqual(RADIUS.role);
  expect(term).not.toBeNull();
});

test("a stage that is too small for the logs leaves them out, and still fits its servers", () => {
  const layout = computeLayout(cluster(9), STORY, 240, 140);
  expect(layout.log).toBeNull();
  expect(layout.apart).toBeGreaterThan(2 * layout.radius);
});

test("servers grow with the stage, and a ring of three fills it", () => {
  for (const [width, height] of [
    [1000, 716],
    [700, 560],
    [390, 456],
  ]) {
    const { positions, radius } = computeLayout(cluster(3, [], 1), STORY, width, height);
    expect(positions.get("n2").y - positions.get("n1").y + 2 * radius).toBeGreaterThan(height * 0.8);
    expect(2 * radius).toBeGreaterThan(height * 0.18);
  }
});

test.each(SIZES)("at %i × %i, clients keep their corners, and one may stay empty", (width, height) => {
  const seats = { servers: named("n", 3), clients: ["c3", "", "c1", "c2"] };
  const { positions } = computeLayout(cluster(3, [], 3), SANDBOX, width, height, { seats });
  const cornerOf = ({ x, y }) => `${y < height / 2 ? "top" : "bottom"} ${x < width / 2 ? "left" : "right"}`;
  expect(named("c", 3).map((name) => cornerOf(positions.get(name)))).toEqual([
    "bottom left",
    "bottom right",
    "top left",
  ]);
});

test("four servers are placed in reading order", () => {
  const [n1, n2, n3, n4] = named("n", 4).map((name) =>
    computeLayout(cluster(4), STORY, 700, 560).positions.get(name),
  );
  expect([n1.y, n3.y, n1.x, n2.x]).toEqual([n2.y, n4.y, n3.x, n4.x]);
  expect([n1.x < n2.x, n1.y < n3.y]).toEqual([true, true]);
});

test.each([2, 3, 5, 9])("with %i servers, each client is on its own side of any straight line", (count) => {
  const twice = [...named("n", count), ...named("n", count)];

  for (let first = 0; first < count; first += 1)
    for (let size = 1; size <= count / 2; size += 1) {
      const groups = [twice.slice(first, first + size), twice.slice(first + size, first + count)];
      const { positions, border, client, taken } = computeLayout(cluster(count, groups), SANDBOX, 550, 470);

      for (const [side, name] of ["c1", "c2"].entries()) {
        const what = `${name} in ${groups.join(" | ")}`;
        const place = positions.get(name);
        expect(crossings(border, place, positions.get(groups[side][0])) % 2, what).toBe(0);
        expect(
          taken.filter((box) => overlap(boxAt(client, place), box)),
          what,
        ).toHaveLength(1);
      }
    }
});

test.each([200, 210, 220])(
  "on a phone's stage of %i pixels, the clients' cards keep clear of the terms",
  (height) => {
    const { cards, positions, term } = computeLayout(
      cluster(5, [], 2),
      { ...SANDBOX, favoursRoles: true },
      390,
      height,
    );
    for (const [client, server] of [
      ["c1", "n5"],
      ["c2", "n2"],
    ]) {
      const { y, h } = cards.get(client);
      expect(positions.get(server).y + term.y - term.h / 2 - (y + h)).toBeGreaterThan(6);
    }
  },
);
