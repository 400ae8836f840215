import { expect, test } from "vitest";
import { LEADERS, listedLeaders } from "./verdict.js";

test("of thousands of leaders, only the first and those involved in a violation are listed", () => {
  const leaders = Array.from({ length: 60_000 }, (_, n) => ({ term: n, position: n * 3 }));
  const broken = [{ witnesses: [{ position: 3 }, { position: 30_001 }] }, { witnesses: [{ position: 0 }] }];
  const listed = listedLeaders({ leaders, broken }, LEADERS);
  expect(listed).toEqual([...leaders.slice(0, LEADERS), leaders[10_000]]);
  expect(listedLeaders({ leaders: [], broken }, LEADERS)).toEqual([]);
});
