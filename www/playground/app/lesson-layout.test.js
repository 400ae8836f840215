import { expect, test } from "vitest";
import { lessonLayout } from "./lesson-layout.js";

const BOTH = { needsLogs: true, needsRing: true, longest: 4 };

test.each([
  ["a desktop", 5, { width: 970, height: 760 }, "stacked"],
  ["a short laptop", 5, { width: 920, height: 510 }, "beside"],
  ["a phone", 5, { width: 366, height: 370 }, "stacked"],
  ["a phone that has no room for the ring", 9, { width: 366, height: 370 }, "logs"],
])("a lesson that needs the ring and the logs, on %s", (_, servers, box, arrangement) => {
  expect(lessonLayout(BOTH, servers, box).arrangement).toBe(arrangement);
});
